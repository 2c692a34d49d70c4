package io.redtier.operator.rediscluster.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.conditions.FeatureConditions.FleetRolloutPending;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.crds.conditions.RedisClusterConditions.Progressing;
import io.redtier.crds.rediscluster.PendingApproval;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Why a RedisCluster waits for an administrator. Pure. */
enum RequiredAction {
    ROLLOUT_FAILED("RolloutFailed"),
    APPROVAL_PENDING("ApprovalPending"),
    FLEET_ROLLOUT_HALTED("FleetRolloutHalted");

    private final String label;

    RequiredAction(String label) {
        this.label = label;
    }

    /** Returns the value of the metric's label {@code reason}. */
    String label() {
        return label;
    }

    /** Returns only the first cause. The offer to retry a rollout belongs to that rollout's failure. */
    static Optional<RequiredAction> of(RedisClusterStatus status) {
        List<PendingApproval> approvals = Objects.requireNonNullElse(status.getPendingApprovals(), List.of());
        if (approvals.stream()
                .anyMatch(approval -> !ApprovalKind.RetryRollout.name().equals(approval.getKind()))) {
            return Optional.of(APPROVAL_PENDING);
        }
        // Outside a rollout, a pod may only be waiting for a drained Kubernetes node.
        boolean podsFail = has(status, ConfigurationApplied.PODS_FAILING) && has(status, Progressing.ROLLING_OUT);
        if (podsFail
                || !approvals.isEmpty()
                || has(status, ConfigurationApplied.ROLLOUT_FAILED, Degraded.ROLLOUT_STALLED)) {
            return Optional.of(ROLLOUT_FAILED);
        }
        return has(status, FleetRolloutPending.HALTED) ? Optional.of(FLEET_ROLLOUT_HALTED) : Optional.empty();
    }

    private static boolean has(RedisClusterStatus status, Reason... reasons) {
        List<Condition> conditions = Objects.requireNonNullElse(status.getConditions(), List.of());
        return Stream.of(reasons).anyMatch(reason -> conditions.stream().anyMatch(reason::matches));
    }
}
