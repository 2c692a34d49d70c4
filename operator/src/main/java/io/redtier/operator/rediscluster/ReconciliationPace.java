package io.redtier.operator.rediscluster;

import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import java.time.Duration;

/**
 * How soon a RedisCluster is looked at again, unless something happens. Immutable.
 *
 * @param resync while all is as it should be, or a person has to act
 * @param retry while something changes
 */
record ReconciliationPace(Duration resync, Duration retry) {

    /** Periodic reconciliations start at this many points in time per {@code resync}. */
    private static final int BATCHES = 20;

    Duration next(ClusterState found, long nowMillis) {
        boolean waitsForAPerson = found.error()
                .filter(error -> error.reason() != ConfigurationApplied.APPLY_FAILED)
                .isPresent();
        // As long as there are no pods, nothing can happen to them; later they are followed whatever the spec says.
        boolean complete = found.observation().isReadOnlyCopy() ? found.isComplete() : found.isHealthy();
        boolean settled = complete && !found.rollingOut()
                || waitsForAPerson
                        && (found.isHealthy()
                                || found.nodes().stream()
                                        .allMatch(node -> node.uid().isEmpty()));
        // Only an event can change a RedisCluster whose pods do not run yet. Polling hundreds of them would delay their
        // start.
        boolean waitsForPods = found.error().isEmpty()
                && found.plan().steps().isEmpty()
                && found.nodes().stream()
                        .allMatch(node -> node.state() == State.STOPPED || node.state() == State.UNUSED);
        return settled || waitsForPods ? untilBatch(nowMillis) : retry;
    }

    /** Shortens the wait a little, so that several RedisClusters are reconciled together, with warm CPU caches. */
    Duration untilBatch(long nowMillis) {
        return resync.minusMillis(Math.floorMod(nowMillis, Math.max(1, resync.toMillis() / BATCHES)));
    }
}
