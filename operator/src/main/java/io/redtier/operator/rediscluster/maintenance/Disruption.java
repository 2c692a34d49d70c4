package io.redtier.operator.rediscluster.maintenance;

import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import io.redtier.operator.rediscluster.sharding.ShardStep.Handover;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import java.util.Optional;

/** Every kind of change that disrupts clients and can wait for the maintenance window. */
public enum Disruption {
    /** A StatefulSet gets another pod template. */
    POD_TEMPLATE,
    /** A pod that serves is replaced: for a new template, or to move it to another Kubernetes node. */
    POD_RESTART,
    /** A sentinel that serves is replaced. It loads certificates only when it starts. */
    SENTINEL_RESTART,
    /** A primary is replaced by one of its replicas. */
    SWITCHOVER,
    /** The number of shards changes. */
    SHARD_COUNT,
    /** Slots start to move between shards. */
    SLOT_MIGRATION,
    /** All nodes turn TLS on or off. */
    TLS_SWITCH,
    /** Redis gets a minor version of the catalogue. */
    MINOR_UPGRADE;

    /** Returns how a step of a plan disrupts clients; empty if it does not, or is a repair. */
    public static Optional<Disruption> of(Step step) {
        if (step instanceof Restart restart && restart.pod().ready() && !restart.urgent()) {
            return Optional.of(POD_RESTART);
        }
        if (step instanceof MoveSlots move && !move.isBegun()) {
            return Optional.of(SLOT_MIGRATION);
        }
        return step instanceof Handover || step instanceof Switchover ? Optional.of(SWITCHOVER) : Optional.empty();
    }
}
