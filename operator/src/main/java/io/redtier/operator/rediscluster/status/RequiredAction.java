package io.redtier.operator.rediscluster.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.conditions.FeatureConditions.FleetRolloutPending;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.crds.rediscluster.RedisClusterStatus;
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

    /** Returns only the first cause, because a failed rollout also offers an approval and can halt the fleet. */
    static Optional<RequiredAction> of(RedisClusterStatus status) {
        if (has(status, ConfigurationApplied.ROLLOUT_FAILED, ConfigurationApplied.PODS_FAILING, Degraded.ROLLOUT_STALLED)) {
            return Optional.of(ROLLOUT_FAILED);
        }
        if (status.getPendingApprovals() != null && !status.getPendingApprovals().isEmpty()) {
            return Optional.of(APPROVAL_PENDING);
        }
        return has(status, FleetRolloutPending.HALTED) ? Optional.of(FLEET_ROLLOUT_HALTED) : Optional.empty();
    }

    private static boolean has(RedisClusterStatus status, Reason... reasons) {
        List<Condition> conditions = Objects.requireNonNullElse(status.getConditions(), List.of());
        return Stream.of(reasons).anyMatch(reason -> conditions.stream().anyMatch(reason::matches));
    }
}
