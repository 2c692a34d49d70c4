package io.redtier.operator.usage;

import io.redtier.crds.usage.ClusterUsageStatus;
import io.redtier.crds.usage.KeyUsage;
import io.redtier.crds.usage.NamespaceUsage;
import io.redtier.operator.connection.ShortenedStrings;
import io.redtier.operator.usage.StatusNoise.Shown;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Builds {@code status.usage} of a RedisCluster or an ExternalRedis. Pure. */
final class ClusterUsageStatuses {

    private static final int MAX_NAMESPACES = 50;

    /** Buffers of clients and replicas come and go. */
    private static final long NOTABLE_USED_BYTES = 4 << 20;

    private ClusterUsageStatuses() {}

    /**
     * Returns the status for new estimates: {@code before} if they differ only by noise, null if there is nothing to show.
     *
     * @param before may be null
     */
    static ClusterUsageStatus of(
            ClusterUsage usage, Map<String, Long> budgets, ClusterUsageStatus before, Instant now) {
        if (usage.total().keys() == 0
                && budgets.isEmpty()
                && !usage.memory().otherDatabases()
                && usage.detail() != ClusterUsage.Detail.NOTHING) {
            return null;
        }
        ClusterUsageStatus status = new ClusterUsageStatus();
        status.setProblem(problem(usage));
        status.setLastSampled(usage.sampledAt().truncatedTo(ChronoUnit.SECONDS).toString());
        if (usage.detail() != ClusterUsage.Detail.NOTHING) {
            Amount unowned = usage.of(Owner.NOBODY);
            Amount total = usage.total();
            status.setUsedBytes(
                    usage.memory().usedBytes() == 0 ? null : usage.memory().usedBytes());
            status.setMaxBytes(
                    usage.memory().maxBytes() == 0 ? null : usage.memory().maxBytes());
            status.setUnowned(keyUsage(unowned.keys(), unowned.bytes(), usage));
            status.setWithoutTtl(keyUsage(total.keysWithoutTtl(), total.bytesWithoutTtl(), usage));
            status.setAdvice(usage.advice().isEmpty() ? null : usage.advice());
        }
        Instant certainAt = usage.representative() ? usage.sampledAt() : null;
        status.setNamespaces(namespaces(usage.namespaces(), usage.isSized(), budgets, before, certainAt, now));
        return before == null || changed(before, status, usage) ? status : before;
    }

    /** Returns the status while there are no new estimates. Changed budgets apply to the previous estimates. */
    static ClusterUsageStatus withoutEstimates(Map<String, Long> budgets, ClusterUsageStatus before, Instant now) {
        if (before == null) {
            return null;
        }
        Map<String, Amount> used = new TreeMap<>();
        byName(before).forEach((name, shown) -> {
            long bytes = Objects.requireNonNullElse(shown.getMemoryBytes(), 0L);
            used.put(name, new Amount(Objects.requireNonNullElse(shown.getKeys(), 0L), bytes, 0, 0, 0));
        });
        ClusterUsageStatus status = new ClusterUsageStatus();
        status.setNamespaces(namespaces(used, true, budgets, before, null, now));
        if (decisions(status).equals(decisions(before))) {
            return before;
        }
        status.setUsedBytes(before.getUsedBytes());
        status.setMaxBytes(before.getMaxBytes());
        status.setUnowned(before.getUnowned());
        status.setWithoutTtl(before.getWithoutTtl());
        status.setAdvice(before.getAdvice());
        status.setProblem(before.getProblem());
        status.setLastSampled(before.getLastSampled());
        return status;
    }

    private static String problem(ClusterUsage usage) {
        String sampling = samplingProblem(usage);
        if (!usage.memory().otherDatabases()) {
            return sampling;
        }
        return (sampling == null ? "" : sampling + "; ")
                + "keys outside database 0 use memory, but count for no namespace or budget; find their databases with"
                + " INFO keyspace, and move or delete the keys that belong to workloads";
    }

    private static String samplingProblem(ClusterUsage usage) {
        return switch (usage.detail()) {
            case NOTHING -> "keys cannot be sampled: allow the operator's user to run INFO, DBSIZE and SCAN";
            case COUNTS -> "only keys are counted, because the server does not allow MEMORY USAGE on all keys";
            case SIZES ->
                usage.longNames() == 0
                        ? null
                        : "keys whose names are longer than " + (ShortenedStrings.LIMIT >> 10)
                                + " KiB count without their values (found: " + usage.longNames()
                                + "); find their owner with kubectl redtier top -A, and delete them";
        };
    }

    private static KeyUsage keyUsage(long keys, long bytes, ClusterUsage usage) {
        KeyUsage shown = new KeyUsage();
        shown.setKeys(keys);
        shown.setMemoryBytes(usage.isSized() ? bytes : null);
        return shown;
    }

    private static List<NamespaceUsage> namespaces(
            Map<String, Amount> used,
            boolean sized,
            Map<String, Long> budgets,
            ClusterUsageStatus before,
            Instant certainAt,
            Instant now) {
        Set<String> names = new TreeSet<>(budgets.keySet());
        used.keySet().stream()
                .sorted(Comparator.comparingLong((String name) -> used.get(name).bytes())
                        .thenComparingLong(name -> used.get(name).keys())
                        .reversed())
                .limit(MAX_NAMESPACES)
                .forEach(names::add);
        Map<String, NamespaceUsage> earlier = byName(before);
        List<NamespaceUsage> namespaces = names.stream()
                .map(name -> {
                    Amount amount = used.getOrDefault(name, Amount.ZERO);
                    NamespaceUsage shown = new NamespaceUsage();
                    shown.setName(name);
                    shown.setKeys(amount.keys());
                    shown.setMemoryBytes(sized ? amount.bytes() : null);
                    Long budget = budgets.get(name);
                    if (budget != null) {
                        shown.setBudgetBytes(budget);
                        shown.setOverBudgetSince(
                                Budgets.overBudgetSince(budget, amount, earlier.get(name), certainAt, now));
                    }
                    return shown;
                })
                .toList();
        return namespaces.isEmpty() ? null : namespaces;
    }

    private static boolean changed(ClusterUsageStatus before, ClusterUsageStatus status, ClusterUsage usage) {
        return !decisions(before).equals(decisions(status))
                || !Objects.equals(before.getProblem(), status.getProblem())
                || !Objects.equals(before.getMaxBytes(), status.getMaxBytes())
                || !StatusNoise.isSameAdvice(before.getAdvice(), status.getAdvice())
                || StatusNoise.differ(before.getUsedBytes(), status.getUsedBytes(), NOTABLE_USED_BYTES)
                || StatusNoise.changed(amounts(before), amounts(status), before.getLastSampled(), usage);
    }

    private static Map<String, String> decisions(ClusterUsageStatus status) {
        Map<String, String> decisions = new HashMap<>();
        byName(status).forEach((name, shown) -> {
            if (shown.getBudgetBytes() != null) {
                decisions.put(name, shown.getBudgetBytes() + " " + shown.getOverBudgetSince());
            }
        });
        return decisions;
    }

    private static Map<String, Shown> amounts(ClusterUsageStatus status) {
        Map<String, Shown> amounts = new HashMap<>();
        byName(status).forEach((name, shown) -> amounts.put(name, new Shown(shown.getKeys(), shown.getMemoryBytes())));
        // No namespace has a name with a space.
        Optional.ofNullable(status.getUnowned())
                .ifPresent(keys -> amounts.put("no policy", new Shown(keys.getKeys(), keys.getMemoryBytes())));
        Optional.ofNullable(status.getWithoutTtl())
                .ifPresent(keys -> amounts.put("no TTL", new Shown(keys.getKeys(), keys.getMemoryBytes())));
        return amounts;
    }

    private static Map<String, NamespaceUsage> byName(ClusterUsageStatus status) {
        Map<String, NamespaceUsage> byName = new TreeMap<>();
        Optional.ofNullable(status)
                .map(ClusterUsageStatus::getNamespaces)
                .orElse(List.of())
                .forEach(namespace -> byName.put(namespace.getName(), namespace));
        return byName;
    }
}
