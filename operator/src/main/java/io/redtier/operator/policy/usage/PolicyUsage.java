package io.redtier.operator.policy.usage;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.crds.conditions.SharedConditions.BudgetExceeded;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.usage.PolicyUsageStatus;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.usage.Budgets;
import io.redtier.operator.usage.ClusterUsage;
import io.redtier.operator.usage.LatestUsage;
import io.redtier.operator.usage.PolicyUsageStatuses;
import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import io.redtier.runtime.document.values.Sizes;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Supplies the usage and the budget condition for the status of a policy. Thread-safe. */
@ApplicationScoped
public class PolicyUsage {

    private final PolicyWatch watch;
    private final LatestUsage latest;

    public PolicyUsage(PolicyWatch watch, LatestUsage latest) {
        this.watch = watch;
        this.latest = latest;
    }

    /**
     * Returns {@code status.usage}; null if the policy has no keys.
     *
     * @param before may be null
     */
    public List<PolicyUsageStatus> status(Policy policy, PolicyStatus before) {
        List<PolicyUsageStatus> usage = policy.clusters().stream()
                .flatMap(id -> watch.cluster(id).flatMap(cluster -> on(id, cluster, policy, before)).stream())
                .toList();
        return usage.isEmpty() ? null : usage;
    }

    private Optional<PolicyUsageStatus> on(ClusterId id, ClusterObject cluster, Policy policy, PolicyStatus status) {
        Optional<PolicyUsageStatus> before =
                Optional.ofNullable(status).map(PolicyStatus::getUsage).orElse(List.of()).stream()
                        .filter(shown -> id.text().equals(shown.getCluster()))
                        .findFirst();
        // The keys of limits are all small, and their names identify clients.
        boolean keyNames = policy.options().topKeys() && policy.id().kind() == PolicyKind.CACHE;
        Optional<ClusterUsage> usage = latest.get(cluster.object());
        if (usage.isPresent()) {
            return PolicyUsageStatuses.of(
                    PolicyOwners.name(policy.id()),
                    id.text(),
                    usage.get(),
                    latest.eviction(cluster.object()),
                    keyNames,
                    before.orElse(null));
        }
        return before.filter(shown -> !latest.isExcluded(cluster.object()))
                .map(shown -> PolicyUsageStatuses.carriedOver(shown, keyNames));
    }

    /** Returns the caches of a policy that have puts and no loads, and have lost values to eviction in the last minute. */
    public List<String> evictedPuts(Policy policy, List<PublishResult> targets) {
        return policy.clusters().stream()
                .flatMap(id -> watch.cluster(id).stream())
                .flatMap(cluster -> latest.eviction(cluster.object()).evictedValues().entrySet().stream())
                .filter(evicted -> evicted.getValue() > 0
                        && PolicyOwners.name(policy.id())
                                .equals(evicted.getKey().policy()))
                .map(evicted -> evicted.getKey().name())
                .filter(cache -> hasPutsOnly(cache, targets))
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean hasPutsOnly(String cache, List<PublishResult> targets) {
        List<CacheCounts> counts = targets.stream()
                .flatMap(target -> target.instances().reports().stream())
                .flatMap(report -> Stream.ofNullable(report.caches().get(cache)))
                .toList();
        return counts.stream().anyMatch(CacheCounts::putsOnly)
                && counts.stream().allMatch(one -> one.loads() == 0);
    }

    /** Returns the condition of a policy whose caches store no new values. */
    public Optional<StatusCondition> condition(Policy policy) {
        String namespace = policy.id().namespace();
        String budgets = policy.part().caches().values().stream()
                .map(cache -> ClusterId.parse(cache.cluster()))
                .distinct()
                .sorted()
                .flatMap(id -> watch.cluster(id).stream()
                        .flatMap(cluster -> Budgets.exceeded(cluster.usage()).stream())
                        .filter(exceeded -> exceeded.getName().equals(namespace))
                        .map(exceeded -> Sizes.format(exceeded.getBudgetBytes()) + " on " + id.described()
                                + Budgets.expiry(exceeded)))
                .collect(Collectors.joining(" and of "));
        return budgets.isEmpty()
                ? Optional.empty()
                : Optional.of(BudgetExceeded.NAMESPACE_OVER_BUDGET.with(
                        "caches store no new values: namespace " + namespace + " exceeds its memory budget of "
                                + budgets + ". Find the cause with kubectl redtier top"));
    }
}
