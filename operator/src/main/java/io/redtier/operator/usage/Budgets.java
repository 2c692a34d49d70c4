package io.redtier.operator.usage;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.SharedConditions.BudgetExceeded;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.MemorySpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.usage.ClusterUsageStatus;
import io.redtier.crds.usage.NamespaceUsage;
import io.redtier.runtime.document.values.Sizes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides which namespaces exceed their memory budgets. The decisions are stored in the status of the RedisCluster, so
 * they outlast an operator restart. Pure.
 */
public final class Budgets {

    private static final int RESUME_BELOW_PERCENT = 80;
    private static final Duration MIN_PAUSE = Duration.ofMinutes(1);

    private Budgets() {}

    /** Returns the budget of each namespace, in bytes. */
    public static Map<String, Long> of(RedisCluster cluster) {
        Map<String, Long> budgets = new TreeMap<>();
        Optional.ofNullable(cluster.getSpec().getMemory())
                .map(MemorySpec::getBudgets)
                .orElse(List.of())
                .forEach(budget -> budgets.put(budget.getNamespace(), Sizes.parse(budget.getMaxMemory())));
        return budgets;
    }

    /**
     * Returns since when a namespace is over its budget; null if it is not.
     *
     * @param before the namespace's entry in the status; may be null
     * @param sampledAt the time of {@code used}; null if {@code used} is too uncertain to show a recovery
     */
    static String overBudgetSince(long budget, Amount used, NamespaceUsage before, Instant sampledAt, Instant now) {
        if (before == null || before.getOverBudgetSince() == null) {
            return used.minBytes() > budget
                    ? now.truncatedTo(ChronoUnit.SECONDS).toString()
                    : null;
        }
        boolean raised = before.getBudgetBytes() != null && budget > before.getBudgetBytes() && used.bytes() <= budget;
        boolean recovered = sampledAt != null
                && sampledAt.isAfter(Instant.parse(before.getOverBudgetSince()).plus(MIN_PAUSE))
                && used.bytes() < budget / 100.0 * RESUME_BELOW_PERCENT;
        return raised || recovered ? null : before.getOverBudgetSince();
    }

    /** Returns the namespaces that are over their budgets; {@code status} may be null. */
    public static List<NamespaceUsage> exceeded(ClusterUsageStatus status) {
        return Optional.ofNullable(status).map(ClusterUsageStatus::getNamespaces).orElse(List.of()).stream()
                .filter(namespace -> namespace.getOverBudgetSince() != null && namespace.getBudgetBytes() != null)
                .toList();
    }

    /** Returns the addition to a message about a decision that rests on an old sample; otherwise an empty string. */
    public static String expiry(NamespaceUsage namespace) {
        return namespace.getOverBudgetUntil() == null
                ? ""
                : " (by an old sample; expires at " + namespace.getOverBudgetUntil() + ")";
    }

    /** Returns the condition of a RedisCluster, which is present only while it is true. */
    static Optional<StatusCondition> condition(ClusterUsageStatus status) {
        String namespaces = exceeded(status).stream()
                .map(namespace ->
                        namespace.getName() + " (" + Sizes.format(namespace.getBudgetBytes()) + ")" + expiry(namespace))
                .collect(Listing.names());
        return namespaces.isEmpty()
                ? Optional.empty()
                : Optional.of(BudgetExceeded.NAMESPACE_OVER_BUDGET.with(
                        "caches store no new values in namespaces over their memory budget: " + namespaces
                                + ". See status.usage, or raise spec.memory.budgets"));
    }
}
