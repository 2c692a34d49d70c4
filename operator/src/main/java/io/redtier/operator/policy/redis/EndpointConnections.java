package io.redtier.operator.policy.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.runtime.protocol.ClusterNode;
import java.util.List;
import java.util.function.Function;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisMovedDataException;

/** Connects to the Redis nodes of an endpoint. Every command with keys passes {@link #at}, which checks them. Thread-safe. */
record EndpointConnections(NodeConnector connector) {

    private static final int MOST_REDIRECTIONS = 2;

    /** Runs commands on the Redis node that has their keys, if the endpoint allows all of these keys. */
    <T> T at(ClusterEndpoint endpoint, List<String> keys, Function<Jedis, T> action) {
        if (!keys.stream().allMatch(endpoint.keys())) {
            throw new JedisDataException("this namespace may not use the key prefix; see the Accepted condition");
        }
        HostAndPort node = node(endpoint, endpoint.host());
        for (int redirections = 0; ; redirections++) {
            try (Jedis redis = open(endpoint, node)) {
                try {
                    return action.apply(redis);
                } catch (JedisMovedDataException e) {
                    if (redirections == MOST_REDIRECTIONS) {
                        throw e;
                    }
                    node = endpoint.external() ? e.getTargetNode() : podAddress(e.getTargetNode(), redis);
                }
                if (!endpoint.hasNode(endpoint.external() ? node.toString() : node.getHost())) {
                    // It may name anybody, who would be shown the password.
                    throw new JedisDataException(
                            endpoint.host() + " redirects to " + node + ", which is not a node of this "
                                    + (endpoint.external() ? "ExternalRedis" : "RedisCluster"));
                }
            }
        }
    }

    /** Runs a script. The texts in its reply are bytes. */
    Object evalRaw(ClusterEndpoint endpoint, LuaCall call) {
        return at(
                endpoint,
                call.keys(),
                redis -> redis.eval(call.source().getBytes(UTF_8), bytes(call.keys()), bytes(call.arguments())));
    }

    /** Publishes a message about these keys. */
    void publish(ClusterEndpoint endpoint, List<String> keys, byte[] channel, byte[] message) {
        at(endpoint, keys, redis -> redis.publish(channel, message));
    }

    private static List<byte[]> bytes(List<String> texts) {
        return texts.stream().map(text -> text.getBytes(UTF_8)).toList();
    }

    /** Translates an announced host name by asking the redirecting Redis node, because a DNS answer can be outdated. */
    private static HostAndPort podAddress(HostAndPort target, Jedis redirecting) {
        if (!target.getHost().endsWith(".svc")) {
            return target;
        }
        return ClusterNode.parseAll(redirecting.clusterNodes()).stream()
                .filter(node -> node.hostname().equals(target.getHost())
                        && !node.slots().isEmpty())
                .findFirst()
                .map(node -> new HostAndPort(node.ip(), target.getPort()))
                .orElse(target);
    }

    /** Opens a connection for commands without keys. */
    Jedis open(ClusterEndpoint endpoint, String address) {
        return open(endpoint, node(endpoint, address));
    }

    Jedis open(ClusterEndpoint endpoint, HostAndPort node) {
        return connector.open(node, endpoint.user(), endpoint.password(), endpoint.transport());
    }

    private static HostAndPort node(ClusterEndpoint endpoint, String address) {
        return endpoint.external() ? HostAndPort.from(address) : new HostAndPort(address, RedisPorts.REDIS);
    }
}
