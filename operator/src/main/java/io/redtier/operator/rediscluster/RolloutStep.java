package io.redtier.operator.rediscluster;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.effectivespec.MaintenanceStep.Maintenance;
import io.redtier.operator.rediscluster.maintenance.Disruption;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.placement.SpreadStep;
import io.redtier.operator.rediscluster.rollout.Rollout;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** Adds to the plan which pods are to be replaced, and takes out what waits for the maintenance window. Thread-safe. */
final class RolloutStep {

    private final Clock clock;
    private final Duration progressDeadline;
    private final SpreadStep spread;

    /** @param progressDeadline how long a pod may take to serve */
    RolloutStep(ClusterMemory memory, Clock clock, Duration progressDeadline) {
        this.clock = clock;
        this.progressDeadline = progressDeadline;
        this.spread = new SpreadStep(memory, clock);
    }

    ClusterState apply(
            RedisCluster cluster,
            Observed seen,
            Optional<BlockingError> error,
            Maintenance maintenance,
            Context<RedisCluster> context) {
        Rollout rollout = Rollout.of(cluster, context);
        ClusterObservation nodes = seen.nodes()
                .defer(maintenance.topology())
                .with(rollout.rollingUpdate(), maintenance.window(), progressDeadline, clock.instant())
                .withDeferred(maintenance.changes(cluster, context))
                .with(ClusterSpec.failoverRequest(cluster, clock.instant()));
        ClusterState state = ClusterState.of(error, rollout, nodes, seen.pods());
        return state.isHealthy()
                        && !state.rollingOut()
                        && !ClusterSpec.isPaused(cluster)
                        && maintenance.window().allows(Disruption.POD_RESTART)
                ? spread.next(cluster, seen.pods(), rollout.rollingUpdate(), context.getClient())
                        .map(step -> ClusterState.of(error, rollout, nodes.with(step), seen.pods()))
                        .orElse(state)
                : state;
    }
}
