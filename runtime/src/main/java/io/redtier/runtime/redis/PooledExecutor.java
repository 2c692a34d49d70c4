package io.redtier.runtime.redis;

import redis.clients.jedis.CommandObject;
import redis.clients.jedis.executors.CommandExecutor;
import redis.clients.jedis.providers.ConnectionProvider;

/** Runs commands on one server, through a {@link Dispatcher} unless they block. Thread-safe. */
final class PooledExecutor implements CommandExecutor {
    private final ConnectionProvider connections;
    private final ConnectionSettings settings;
    private final boolean bySlot;
    private final Dispatcher dispatcher;

    /** @param connections of the server; closed with this */
    /** @param bySlot whether only calls of one hash slot may be merged */
    PooledExecutor(ConnectionProvider connections, ConnectionSettings settings, boolean bySlot) {
        this.bySlot = bySlot;
        this.connections = connections;
        this.settings = settings;
        this.dispatcher = settings.sharing() ? new Dispatcher(connections::getConnection, settings, bySlot) : null;
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> T executeCommand(CommandObject<T> command) {
        if (command instanceof BulkCall bulk) {
            return (T) bulk.send(connections::getConnection, settings.commandTimeout(), bySlot);
        }
        return dispatcher == null || isBlocking(command)
                ? Dispatcher.executeAlone(connections::getConnection, command)
                : dispatcher.execute(command);
    }

    static boolean isBlocking(CommandObject<?> command) {
        return !(command instanceof ScriptCall) && command.getArguments().isBlocking();
    }

    @Override
    public void close() throws Exception {
        connections.close();
    }
}
