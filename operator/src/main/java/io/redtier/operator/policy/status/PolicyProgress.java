package io.redtier.operator.policy.status;

import io.redtier.operator.status.GitOpsConditions;
import io.redtier.operator.status.StatusCondition;
import io.redtier.operator.status.StatusCondition.Truth;
import java.util.Optional;
import java.util.Set;

/** Summarizes the conditions of a policy for GitOps tools. Pure. */
final class PolicyProgress {

    /** The same sync may still create the missing object, and a promotion needs no change to the policy. */
    private static final Set<String> MAY_APPEAR = Set.of("TargetNotFound", "ClusterNotFound", "WaitingForPromotion");

    private PolicyProgress() {}

    /** Returns {@code Stalled} or {@code Reconciling}; empty if the policy is enforced, or no instance is running. */
    static Optional<StatusCondition> condition(StatusCondition accepted, StatusCondition enforced) {
        Optional<StatusCondition> rejected = ifFalse(accepted);
        return GitOpsConditions.of(
                rejected.filter(condition -> !MAY_APPEAR.contains(condition.reason())),
                rejected.or(() -> ifFalse(enforced)));
    }

    private static Optional<StatusCondition> ifFalse(StatusCondition condition) {
        return condition.truth() == Truth.FALSE ? Optional.of(condition) : Optional.empty();
    }
}
