package io.redtier.operator.rediscluster.observation;

import io.redtier.compiler.requests.FailoverRequest;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.time.Instant;
import java.util.Optional;

/**
 * Lets a switchover request take effect once. The operator may not remove the annotation, so the status records the
 * value that was fulfilled. Pure.
 */
public final class SwitchoverRequests {

    private SwitchoverRequests() {}

    /** Returns the request, unless it has expired or was fulfilled. */
    public static Optional<FailoverRequest> pending(RedisCluster cluster, Instant now) {
        return ClusterSpec.failoverRequest(cluster, now)
                .filter(request -> !recorded(cluster).equals(annotation(cluster)));
    }

    /** Returns the value for the status. A request is fulfilled as soon as other pods serve in place of its pod. */
    public static Optional<String> fulfilled(RedisCluster cluster, ClusterState found, Instant now) {
        return ClusterSpec.failoverRequest(cluster, now)
                .filter(request ->
                        found.serves() && !found.observation().primaries().contains(request.pod()))
                .flatMap(request -> annotation(cluster))
                .or(() -> recorded(cluster));
    }

    private static Optional<String> annotation(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(FailoverRequest.ANNOTATION));
    }

    private static Optional<String> recorded(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getStatus()).map(RedisClusterStatus::getLastFailoverRequest);
    }
}
