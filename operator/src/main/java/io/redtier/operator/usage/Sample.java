package io.redtier.operator.usage;

import io.redtier.operator.usage.Owner.PolicyName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The totals of the keys that were measured in a part of a scan, by owner and size. Not thread-safe. */
final class Sample {

    private static final int BIGGEST_KEYS = 5;

    private final Map<Group, Tally> groups = new HashMap<>();
    private final Map<PolicyName, List<SizedKey>> biggest = new HashMap<>();
    private long longNames;

    /**
     * Keys of one owner whose sizes differ by less than a factor of two.
     *
     * @param colocated whether the keys share a hash tag with many others. A scan in Cluster mode may return such keys
     *     together, so a part of the scan says nothing about how many there are
     */
    record Group(Owner owner, int sizeClass, boolean colocated) {

        static Group of(Owner owner, long bytes, boolean colocated) {
            return new Group(owner, Long.SIZE - Long.numberOfLeadingZeros(bytes), colocated);
        }
    }

    /**
     * The measured keys of a group.
     *
     * @param checked how many of them had their TTL read
     * @param withoutTtl how many of the checked keys have no TTL
     */
    record Tally(long keys, long bytes, long checked, long withoutTtl) {

        static final Tally NONE = new Tally(0, 0, 0, 0);

        Tally plus(Tally other) {
            return new Tally(
                    keys + other.keys, bytes + other.bytes, checked + other.checked, withoutTtl + other.withoutTtl);
        }
    }

    void addKey(Group group, byte[] key, long bytes) {
        groups.merge(group, new Tally(1, bytes, 0, 0), Tally::plus);
        PolicyName policy = group.owner().policy();
        if (policy == null || bytes == 0) {
            return;
        }
        List<SizedKey> known = biggest(policy);
        if (known.size() < BIGGEST_KEYS || bytes > known.get(BIGGEST_KEYS - 1).bytes()) {
            biggest.put(policy, biggestOf(known, List.of(new SizedKey(KeyNames.printable(key), bytes))));
        }
    }

    /** Adds a key whose name is too long to measure the key. Only the name counts. */
    void addLongName(Group group, byte[] start, long length) {
        longNames++;
        addKey(group, start, length);
    }

    long longNames() {
        return longNames;
    }

    void addTtl(Group group, boolean hasTtl) {
        groups.merge(group, new Tally(0, 0, 1, hasTtl ? 0 : 1), Tally::plus);
    }

    void addAll(Sample other) {
        longNames += other.longNames;
        other.groups.forEach((group, tally) -> groups.merge(group, tally, Tally::plus));
        other.biggest.forEach((policy, keys) -> biggest.merge(policy, keys, Sample::biggestOf));
    }

    Set<Group> groups() {
        return groups.keySet();
    }

    Tally tally(Group group) {
        return groups.getOrDefault(group, Tally.NONE);
    }

    long keys(boolean colocated) {
        return groups.entrySet().stream()
                .filter(group -> group.getKey().colocated() == colocated)
                .mapToLong(group -> group.getValue().keys())
                .sum();
    }

    List<SizedKey> biggest(PolicyName policy) {
        return biggest.getOrDefault(policy, List.of());
    }

    /** Returns the biggest keys of both lists, each name once. */
    static List<SizedKey> biggestOf(List<SizedKey> some, List<SizedKey> others) {
        Set<String> names = new HashSet<>();
        return Stream.concat(some.stream(), others.stream())
                .sorted(Comparator.comparingLong(SizedKey::bytes).reversed().thenComparing(SizedKey::name))
                .filter(key -> names.add(key.name()))
                .limit(BIGGEST_KEYS)
                .toList();
    }
}
