package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.sizing.ForkRoom;
import java.time.Duration;
import java.util.Optional;

/** One reconciliation of a RedisCluster. It holds no results, because each phase returns its own. Not thread-safe. */
final class Reconciliation {
    /** The working copy. A phase may replace its spec or status, but must not modify the spec that it shares. */
    final RedisCluster cluster = new RedisCluster();

    final Context<RedisCluster> context;
    private Optional<Duration> dueIn = Optional.empty();

    Reconciliation(RedisCluster resource, Context<RedisCluster> context) {
        this.context = context;
        cluster.setMetadata(resource.getMetadata());
        cluster.setSpec(resource.getSpec());
        cluster.setStatus(resource.getStatus());
    }

    void repeatWithin(Duration time) {
        dueIn = dueIn.filter(due -> due.compareTo(time) < 0).or(() -> Optional.of(time));
    }

    /** Returns the latest time for the next reconciliation, if a step has set one. */
    Optional<Duration> dueIn() {
        return dueIn;
    }

    ForkRoom forkRoom(Observed observed) {
        return ForkRoom.of(
                cluster,
                context.getSecondaryResources(Pod.class),
                observed.config().readings()::memory);
    }
}
