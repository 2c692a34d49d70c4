package io.redtier.runtime.redis;

import java.util.Map;
import org.apache.commons.pool2.PooledObject;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionFactory;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.providers.ConnectionProvider;

/** A pool that discards a broken connection without waiting for its node again. Jedis builds the pools of Cluster mode. Thread-safe. */
final class NodePool extends ConnectionPool implements ConnectionProvider {
    private final HostAndPort address;

    NodePool(HostAndPort address, JedisClientConfig config, ConnectionPoolConfig pool) {
        super(
                new ConnectionFactory(address, config) {
                    // Closing a TLS socket waits for the node until the socket's timeout.
                    @Override
                    public void destroyObject(PooledObject<Connection> pooled) throws Exception {
                        try {
                            if (pooled.getObject().isConnected()) {
                                pooled.getObject().setSoTimeout(1);
                            }
                        } finally {
                            super.destroyObject(pooled);
                        }
                    }
                },
                pool);
        this.address = address;
    }

    HostAndPort address() {
        return address;
    }

    /** The pool calls this to replace a broken connection, in the thread of the failed call. */
    @Override
    public void addObject() throws Exception {
        if (getNumWaiters() > 0) {
            super.addObject();
        }
    }

    @Override
    public Connection getConnection() {
        return getResource();
    }

    @Override
    public Connection getConnection(CommandArguments command) {
        return getResource();
    }

    @Override
    public Map<HostAndPort, NodePool> getConnectionMap() {
        return Map.of(address, this);
    }
}
