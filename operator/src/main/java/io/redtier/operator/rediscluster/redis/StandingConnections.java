package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.function.Function;
import redis.clients.jedis.Jedis;

/** Runs periodic queries over the connections that the observation keeps open. Thread-safe. */
public record StandingConnections(Connections connections) {

    /**
     * Returns the result of a query, which must neither close the connection nor change its state.
     *
     * @throws redis.clients.jedis.exceptions.JedisException if the Redis node does not answer
     */
    public <T> T ask(NodeView node, ClusterCredentials credentials, Function<Jedis, T> query) {
        return connections
                .standing()
                .ask(node.uid(), credentials, () -> connections.redis(node.ip(), credentials), query);
    }
}
