package io.redtier.operator.externalredis;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.crds.externalredis.ExternalNodeStatus;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisSpec;
import io.redtier.crds.rediscluster.Mode;
import java.util.List;
import redis.clients.jedis.Jedis;

/** Finds and connects to the Redis nodes of one ExternalRedis, independently of its status. Thread-safe. */
public record ExternalNodes(Servers servers, ExternalRedisSpec spec, ExternalAccess access) {

    /** Reads the Secrets of an ExternalRedis. */
    public static ExternalNodes of(Servers servers, KubernetesClient client, ExternalRedis external) {
        return new ExternalNodes(servers, external.getSpec(), ExternalRedisReconciler.access(client, external));
    }

    /** Returns the current nodes, primaries first. Servers that are too old for policies are accepted. */
    public List<ExternalNodeStatus> discover() throws Obstacle {
        if (!access.problems().isEmpty()) {
            throw new Obstacle(ExternalReady.SECRET_MISSING, access.problems().get(0));
        }
        return new Discovery(servers, true).nodes(spec, access);
    }

    /** Returns the replicas that the sentinels know. They include one that a failover has just made a primary. */
    public List<String> monitoredReplicas() {
        return spec.getMode() == Mode.Sentinel
                ? new Discovery(servers, true).monitoredReplicas(spec, access)
                : List.of();
    }

    /** Opens an authenticated connection to the node at {@code host:port}. */
    public Jedis open(String address) throws Obstacle {
        return servers.open(Discovery.data(address, access));
    }
}
