package io.redtier.operator.usage;

import io.redtier.crds.usage.UsageAdvice;
import io.redtier.operator.usage.Owner.PolicyName;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The estimates for one or several primaries of a Redis. Immutable.
 *
 * @param representative whether enough keys were measured to conclude that an owner uses little memory
 * @param longNames how many keys have a name that is too long to measure them
 */
public record ClusterUsage(
        Instant sampledAt,
        Map<Owner, Amount> owners,
        Map<PolicyName, List<SizedKey>> biggest,
        Memory memory,
        Detail detail,
        boolean representative,
        List<UsageAdvice> advice,
        long longNames) {

    /**
     * The memory of the servers, including overhead.
     *
     * @param maxBytes 0 if there is no limit
     * @param fullest the highest ratio of used memory to the limit on any primary
     * @param otherDatabases whether keys outside database 0, which are not sampled, use some of the memory
     */
    public record Memory(long usedBytes, long maxBytes, double fullest, boolean otherDatabases) {}

    /** What the server allows the operator to find out, in ascending order. */
    public enum Detail {
        NOTHING,
        COUNTS,
        SIZES
    }

    /** Returns the result for a server that does not allow a scan. */
    static ClusterUsage rejected(Instant now) {
        return new ClusterUsage(
                now, Map.of(), Map.of(), new Memory(0, 0, 0, false), Detail.NOTHING, false, List.of(), 0);
    }

    /** Adds the estimates of another shard. */
    public ClusterUsage plus(ClusterUsage other) {
        if (detail == Detail.NOTHING || other.detail == Detail.NOTHING) {
            return rejected(sampledAt);
        }
        Map<Owner, Amount> allOwners = new HashMap<>(owners);
        other.owners.forEach((owner, amount) -> allOwners.merge(owner, amount, Amount::plus));
        Map<PolicyName, List<SizedKey>> allBiggest = new HashMap<>(biggest);
        other.biggest.forEach((policy, keys) -> allBiggest.merge(policy, keys, Sample::biggestOf));
        return new ClusterUsage(
                sampledAt.isBefore(other.sampledAt) ? sampledAt : other.sampledAt,
                allOwners,
                allBiggest,
                new Memory(
                        memory.usedBytes + other.memory.usedBytes,
                        memory.maxBytes + other.memory.maxBytes,
                        Math.max(memory.fullest, other.memory.fullest),
                        memory.otherDatabases || other.memory.otherDatabases),
                isSized() ? other.detail : detail,
                representative && other.representative,
                List.of(),
                longNames + other.longNames);
    }

    /** Attributes the keys of owners that no longer exist to nobody. */
    public ClusterUsage withOwners(KeyOwners current) {
        Set<Owner> existing = Set.copyOf(current.prefixes().values());
        Map<Owner, Amount> kept = new HashMap<>();
        owners.forEach((owner, amount) -> {
            Owner other = new Owner(owner.policy(), Owner.Part.Other, "");
            kept.merge(
                    existing.contains(owner) ? owner : existing.contains(other) ? other : Owner.NOBODY,
                    amount,
                    Amount::plus);
        });
        return new ClusterUsage(sampledAt, kept, biggest, memory, detail, representative, advice, longNames);
    }

    /** Returns the same estimates, marked as possibly lacking a shard. */
    public ClusterUsage asIncomplete() {
        return new ClusterUsage(sampledAt, owners, biggest, memory, detail, false, advice, longNames);
    }

    public ClusterUsage withAdvice(List<UsageAdvice> newAdvice) {
        return new ClusterUsage(sampledAt, owners, biggest, memory, detail, representative, newAdvice, longNames);
    }

    /** Returns whether the amounts include memory, and not only numbers of keys. */
    public boolean isSized() {
        return detail == Detail.SIZES;
    }

    public Amount of(Owner owner) {
        return owners.getOrDefault(owner, Amount.ZERO);
    }

    /** Returns the sum over all keys, without Redtier's bookkeeping. */
    public Amount total() {
        return owners.entrySet().stream()
                .filter(owner -> !owner.getKey().equals(Owner.REDTIER))
                .map(Map.Entry::getValue)
                .reduce(Amount.ZERO, Amount::plus);
    }

    /** Returns the sum over the policies of each namespace. */
    public Map<String, Amount> namespaces() {
        Map<String, Amount> namespaces = new TreeMap<>();
        owners.forEach((owner, amount) -> {
            if (owner.policy() != null) {
                namespaces.merge(owner.policy().namespace(), amount, Amount::plus);
            }
        });
        return namespaces;
    }
}
