package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.redis.settings.ConnectionSettings;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.executors.CommandExecutor;
import redis.clients.jedis.providers.ConnectionProvider;
import redis.clients.jedis.util.Pool;

/** Runs commands on one server, through its {@link NodeCalls}. Thread-safe. */
public final class PooledExecutor implements CommandExecutor {
    private final ConnectionProvider connections;
    private final NodeCalls calls;
    private final boolean bySlot;

    /**
     * @param connections of the server; closed with this
     * @param bySlot whether only calls of one hash slot may be merged
     */
    public PooledExecutor(ConnectionProvider connections, ConnectionSettings settings, boolean bySlot) {
        this.connections = connections;
        this.calls = new NodeCalls(connections::getConnection, settings, bySlot);
        this.bySlot = bySlot;
    }

    /** Returns whether the server is a proxy for several shards. */
    public boolean isSharded() {
        return bySlot;
    }

    public void endPause() {
        calls.pause().end();
    }

    /** Closes the idle connections after a timeout that no pause explains, because they may be cut off too. */
    public void closeDoubtfulConnections() {
        if (!calls.pause().explainsTimeout()) {
            for (Object pool : connections.getConnectionMap().values()) {
                ((Pool<?>) pool).clear();
            }
        }
    }

    @Override
    public <T> T executeCommand(CommandObject<T> command) {
        return calls.execute(command);
    }

    @Override
    public void close() throws Exception {
        try {
            connections.close();
        } finally {
            endPause();
        }
    }
}
