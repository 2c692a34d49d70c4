package io.redtier.operator.policy.publish;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.redis.EndpointBackoff;
import io.redtier.operator.policy.redis.LuaCall;
import io.redtier.operator.policy.redis.RedisDocuments;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Runs scripts on the Redis of a queue or a write-behind cache, and backs off from an unreachable one. For one reconciliation,
 * because it remembers endpoints, whose lookup can call the API server.
 */
public final class QueueRedis {
    private final String namespace;
    private final ClusterEndpoints endpoints;
    private final RedisDocuments redis;
    private final EndpointBackoff backoff;
    private final Map<ClusterId, ClusterEndpoints.Known> found = new HashMap<>();

    /** Says why Redis has not run the scripts. */
    public static final class UnavailableException extends Exception {
        private static final long serialVersionUID = 1L;

        UnavailableException(ClusterId cluster, String reason) {
            super(cluster.described() + ": " + reason);
        }
    }

    public QueueRedis(String namespace, ClusterEndpoints endpoints, RedisDocuments redis, EndpointBackoff backoff) {
        this.namespace = namespace;
        this.endpoints = endpoints;
        this.redis = redis;
        this.backoff = backoff;
    }

    /** @param calls not empty; each reply must be a list */
    public List<List<?>> eval(String clusterName, List<LuaCall> calls) throws UnavailableException {
        ClusterId cluster = ClusterId.parse(clusterName);
        ClusterEndpoints.Known known = found.computeIfAbsent(cluster, id -> endpoints.find(namespace, Set.of(id)));
        ClusterEndpoint endpoint = known.endpoints().get(cluster);
        if (endpoint == null) {
            throw new UnavailableException(cluster, known.problems().get(cluster));
        }
        String key = calls.get(0).keys().get(0);
        Optional<EndpointBackoff.Failure> recent = backoff.closed(cluster, endpoint.host(), key);
        if (recent.isPresent()) {
            throw new UnavailableException(cluster, recent.get().why());
        }
        try {
            List<Object> replies = redis.evalAll(endpoint, calls);
            backoff.succeeded(cluster, endpoint.host(), key);
            return replies.stream().<List<?>>map(QueueRedis::list).toList();
        } catch (JedisException e) {
            backoff.failed(cluster, endpoint.host(), key, e.getMessage(), e);
            throw new UnavailableException(cluster, e.getMessage());
        }
    }

    public static List<?> list(Object reply) {
        return reply instanceof List<?> list ? list : List.of();
    }

    /** Returns a number of a reply. The server of an ExternalRedis may send anything. */
    public static long number(List<?> reply, int index) {
        return index < reply.size() && reply.get(index) instanceof Long number ? number : 0;
    }

    /** Formats a time in ms for a status; null for 0. */
    public static String time(long millis) {
        return millis <= 0
                ? null
                : Instant.ofEpochSecond(Math.min(millis / 1000, 253_402_300_799L))
                        .toString();
    }
}
