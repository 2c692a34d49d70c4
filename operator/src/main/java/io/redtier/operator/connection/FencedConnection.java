package io.redtier.operator.connection;

import io.redtier.operator.leaderelection.Fence;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;

/**
 * A connection to Redis that sends nothing while this process may not act, also if it was opened before, and takes no
 * reply that would do harm.
 */
public final class FencedConnection extends Connection {

    /** Null while the connection is opened, which takes commands as well. */
    private final Fence fence;

    private FencedConnection(HostAndPort node, JedisClientConfig config, Fence fence, SocketRules rules) {
        super(new BoundedSockets(node, config, rules), config);
        this.fence = fence;
    }

    /**
     * Opens one.
     *
     * @throws IllegalStateException if this process may not act
     * @throws redis.clients.jedis.exceptions.JedisException if the node does not answer in time or refuses the password
     */
    public static Jedis open(HostAndPort node, JedisClientConfig config, Fence fence) {
        return open(node, config, fence, SocketRules.POD);
    }

    static Jedis open(HostAndPort node, JedisClientConfig config, Fence fence, SocketRules rules) {
        require(fence, node);
        return new Jedis(new FencedConnection(node, config, fence, rules));
    }

    @Override
    public void sendCommand(CommandArguments arguments) {
        if (fence != null) {
            require(fence, this);
        }
        super.sendCommand(arguments);
    }

    /** No JedisException: it would be taken for what a node did, and a node that is silent may be replaced. */
    private static void require(Fence fence, Object node) {
        if (!fence.isPassable()) {
            throw new IllegalStateException(
                    node + " was not contacted: this operator is not the leader (it does not hold the Lease) and"
                            + " must not make changes");
        }
    }
}
