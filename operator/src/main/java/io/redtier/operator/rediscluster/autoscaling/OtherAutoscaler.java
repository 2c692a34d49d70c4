package io.redtier.operator.rediscluster.autoscaling;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Looks for a HorizontalPodAutoscaler that scales a RedisCluster, once a minute. Thread-safe. */
public final class OtherAutoscaler {

    private static final Duration LOOK_EVERY = Duration.ofMinutes(1);

    private final Clock clock;
    private final Slot<Look> looks;

    private record Look(Instant at, Optional<String> found) {}

    public OtherAutoscaler(ClusterMemory memory, Clock clock) {
        this.looks = memory.slot();
        this.clock = clock;
    }

    /** Its kind and name; empty if there is none. */
    public Optional<String> of(RedisCluster cluster, KubernetesClient client) {
        Instant now = clock.instant();
        return looks.compute(
                        cluster.getMetadata().getUid(),
                        (uid, last) ->
                                last != null && last.at().plus(LOOK_EVERY).isAfter(now)
                                        ? last
                                        : new Look(now, find(cluster, client, last)))
                .found();
    }

    private static Optional<String> find(RedisCluster cluster, KubernetesClient client, Look last) {
        try {
            return client
                    .autoscaling()
                    .v2()
                    .horizontalPodAutoscalers()
                    .inNamespace(cluster.getMetadata().getNamespace())
                    .list()
                    .getItems()
                    .stream()
                    .filter(other -> {
                        var target = other.getSpec().getScaleTargetRef();
                        return target.getKind().equals(cluster.getKind())
                                && target.getName().equals(cluster.getMetadata().getName());
                    })
                    .findFirst()
                    .map(other ->
                            "HorizontalPodAutoscaler " + other.getMetadata().getName());
        } catch (KubernetesClientException e) {
            return last == null ? Optional.empty() : last.found(); // the next look will tell
        }
    }
}
