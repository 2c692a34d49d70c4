package io.redtier.operator.usage;

import io.redtier.crds.usage.BigKey;
import io.redtier.crds.usage.PartUsage;
import io.redtier.crds.usage.PolicyUsageStatus;
import io.redtier.crds.usage.UsageAdvice;
import io.redtier.operator.usage.Owner.PolicyName;
import io.redtier.operator.usage.StatusNoise.Shown;
import io.redtier.runtime.mask.Masks;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the entries of {@code status.usage} of a policy. Pure. */
public final class PolicyUsageStatuses {

    /** Among keys of similar size, the biggest ones are different in every pass. */
    private static final Duration KEY_NAMES_DELAY = Duration.ofMinutes(10);

    private static final Duration EVICTIONS_DELAY = Duration.ofMinutes(1);
    private static final long NOTABLE_KEY_BYTES = 16 << 10;

    private PolicyUsageStatuses() {}

    /**
     * Returns the entry for one Redis: {@code before} if the estimates differ only by noise, empty if the policy has no
     * keys there.
     *
     * @param keyNames whether the status may name keys
     * @param before may be null
     */
    public static Optional<PolicyUsageStatus> of(
            PolicyName policy,
            String cluster,
            ClusterUsage usage,
            EvictionReport eviction,
            boolean keyNames,
            PolicyUsageStatus before) {
        List<Owner> owners = usage.owners().keySet().stream()
                .filter(owner -> policy.equals(owner.policy()))
                .sorted(Comparator.comparingLong(
                                (Owner owner) -> -usage.of(owner).bytes())
                        .thenComparing(Owner::part)
                        .thenComparing(Owner::name))
                .toList();
        Amount total = owners.stream().map(usage::of).reduce(Amount.ZERO, Amount::plus);
        PolicyUsageStatus status = new PolicyUsageStatus();
        status.setCluster(cluster);
        status.setKeys(total.keys());
        status.setMemoryBytes(usage.isSized() ? total.bytes() : null);
        status.setParts(
                owners.stream().map(owner -> part(owner, usage, eviction)).toList());
        List<SizedKey> biggest = usage.biggest().getOrDefault(policy, List.of());
        if (keyNames && !biggest.isEmpty()) {
            status.setBiggestKeys(
                    biggest.stream().map(key -> bigKey(key.name(), key.bytes())).toList());
        }
        List<UsageAdvice> advice = usage.advice().stream()
                .filter(one -> policy.source().equals(one.getPolicy())
                        && owners.contains(new Owner(policy, Owner.Part.Cache, one.getCache())))
                .toList();
        status.setAdvice(advice.isEmpty() ? null : advice);
        status.setLastSampled(usage.sampledAt().truncatedTo(ChronoUnit.SECONDS).toString());
        if (before != null && !changed(before, status, usage)) {
            return Optional.of(carriedOver(before, keyNames));
        }
        return owners.isEmpty() ? Optional.empty() : Optional.of(status);
    }

    /** Returns a copy of a stored entry, whose biggest keys are masked or omitted. */
    public static PolicyUsageStatus carriedOver(PolicyUsageStatus status, boolean keyNames) {
        PolicyUsageStatus copy = new PolicyUsageStatus();
        copy.setCluster(status.getCluster());
        copy.setKeys(status.getKeys());
        copy.setMemoryBytes(status.getMemoryBytes());
        copy.setParts(status.getParts());
        if (keyNames && status.getBiggestKeys() != null) {
            copy.setBiggestKeys(status.getBiggestKeys().stream()
                    .map(key -> bigKey(Masks.text(key.getKey()), key.getMemoryBytes()))
                    .toList());
        }
        copy.setAdvice(status.getAdvice());
        copy.setLastSampled(status.getLastSampled());
        return copy;
    }

    private static PartUsage part(Owner owner, ClusterUsage usage, EvictionReport eviction) {
        Amount amount = usage.of(owner);
        PartUsage part = new PartUsage();
        part.setKind(owner.part().name());
        part.setName(owner.name().isEmpty() ? null : owner.name());
        part.setKeys(amount.keys());
        part.setMemoryBytes(usage.isSized() ? amount.bytes() : null);
        part.setKeysWithoutTtl(amount.keysWithoutTtl());
        part.setEvictedValues(eviction.evictedValues().get(owner));
        return part;
    }

    private static BigKey bigKey(String name, Long bytes) {
        BigKey shown = new BigKey();
        shown.setKey(name);
        shown.setMemoryBytes(bytes);
        return shown;
    }

    private static boolean changed(PolicyUsageStatus before, PolicyUsageStatus status, ClusterUsage usage) {
        return !StatusNoise.isSameAdvice(before.getAdvice(), status.getAdvice())
                || StatusNoise.changed(amounts(before), amounts(status), before.getLastSampled(), usage)
                || evictionsChanged(before, status, usage)
                || (before.getBiggestKeys() == null && status.getBiggestKeys() != null)
                || StatusNoise.differ(biggestBytes(before), biggestBytes(status), NOTABLE_KEY_BYTES)
                || (!Objects.equals(before.getBiggestKeys(), status.getBiggestKeys())
                        && StatusNoise.isOlder(before.getLastSampled(), KEY_NAMES_DELAY, usage));
    }

    /** The counts of a full cache vary all the time, so only the start and the end of eviction are shown immediately. */
    private static boolean evictionsChanged(PolicyUsageStatus before, PolicyUsageStatus status, ClusterUsage usage) {
        Map<String, Long> earlier = evictions(before);
        Map<String, Long> later = evictions(status);
        return !earlier.keySet().equals(later.keySet())
                || (!earlier.equals(later) && StatusNoise.isOlder(before.getLastSampled(), EVICTIONS_DELAY, usage));
    }

    private static Map<String, Long> evictions(PolicyUsageStatus status) {
        return Stream.ofNullable(status.getParts())
                .flatMap(List::stream)
                .filter(part -> part.getEvictedValues() != null && part.getEvictedValues() > 0)
                .collect(Collectors.toMap(PartUsage::getName, PartUsage::getEvictedValues, Long::sum));
    }

    private static Long biggestBytes(PolicyUsageStatus status) {
        return status.getBiggestKeys() == null || status.getBiggestKeys().isEmpty()
                ? null
                : status.getBiggestKeys().get(0).getMemoryBytes();
    }

    private static Map<String, Shown> amounts(PolicyUsageStatus status) {
        Map<String, Shown> amounts = new HashMap<>();
        Stream.ofNullable(status.getParts()).flatMap(List::stream).forEach(part -> {
            String name = part.getKind() + " " + part.getName();
            amounts.put(name, new Shown(part.getKeys(), part.getMemoryBytes()));
            amounts.put(name + " without TTL", new Shown(part.getKeysWithoutTtl(), null));
        });
        return amounts;
    }
}
