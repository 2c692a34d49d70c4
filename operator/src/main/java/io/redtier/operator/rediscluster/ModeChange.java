package io.redtier.operator.rediscluster;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.conversion.FirstReplicas;
import io.redtier.operator.rediscluster.conversion.SentinelConversion;
import io.redtier.operator.rediscluster.execution.ConfigMapRefresh;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Holds back the first replicas of a RedisCluster until its primaries are prepared for them. Thread-safe. */
@Singleton
final class ModeChange {
    private final SentinelConversion conversion;
    private final FirstReplicas firstReplicas;

    /** What the first replicas wait for: memory for a fork, or else a step of the change. */
    record Wait(Optional<FirstReplicas.Wait> fork, Optional<BlockingError> step) {
        static final Wait NONE = new Wait(Optional.empty(), Optional.empty());
    }

    ModeChange(SentinelConversion conversion, ClusterMemory memory) {
        this.conversion = conversion;
        this.firstReplicas = new FirstReplicas(memory);
    }

    boolean holdsReplicas(Reconciliation pass, int replicas) {
        return conversion.holdsReplicas(pass.cluster, pass.context)
                || firstReplicas.holdsShards(pass.cluster, replicas, pass.context);
    }

    /** Takes the next step for a RedisCluster whose replicas are held back. */
    Wait advance(Reconciliation pass, Observed observed) {
        RedisCluster cluster = pass.cluster;
        ClusterObservation nodes = observed.nodes();
        Optional<FirstReplicas.Wait> fork = FirstReplicas.check(cluster, pass.forkRoom(observed));
        pass.repeatWithin(Duration.ofSeconds(fork.isPresent() ? 5 : 1));
        if (!ClusterSpec.isSharded(cluster)) {
            ConfigMapRefresh.request(cluster, nodes.nodes(), pass.context);
        }
        if (fork.isPresent()) {
            return new Wait(fork, Optional.empty());
        }
        BlockingError step = ClusterSpec.isSharded(cluster)
                ? firstReplicas.releaseShards(cluster)
                : conversion.advance(
                        cluster,
                        observed.config()
                                .readings()
                                .of(nodes.nodes().get(0).pod())
                                .orElse(Map.of()),
                        nodes.health().shortcomings());
        return new Wait(Optional.empty(), Optional.of(step));
    }
}
