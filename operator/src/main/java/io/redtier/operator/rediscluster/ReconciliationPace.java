package io.redtier.operator.rediscluster;

import io.redtier.operator.rediscluster.observation.BlockingErrors;
import io.redtier.operator.rediscluster.observation.ClusterState;
import java.time.Duration;

/**
 * How soon a RedisCluster is looked at again, unless something happens. Immutable.
 *
 * @param resync while all is as it should be, or a person has to act
 * @param retry while something changes
 */
record ReconciliationPace(Duration resync, Duration retry) {

    Duration next(ClusterState found) {
        boolean waitsForAPerson = found.error()
                .filter(error -> !error.reason().equals(BlockingErrors.APPLY_FAILED))
                .isPresent();
        // As long as there are no pods, nothing can happen to them; later they are followed whatever the spec says.
        boolean complete = found.observation().isReadOnlyCopy() ? found.isComplete() : found.isHealthy();
        boolean settled = complete && !found.rollingOut()
                || waitsForAPerson
                        && (found.isHealthy()
                                || found.nodes().stream()
                                        .allMatch(node -> node.uid().isEmpty()));
        return settled ? resync : retry;
    }
}
