package io.redtier.runtime.redis;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisDataException;

/** Runs commands on one node, with a {@link Dispatcher} for each kind of {@link Traffic}. Thread-safe. */
final class NodeCalls {
    private final ConnectionSettings settings;
    private final boolean bySlot;
    private final WriteConnections writes;
    private final Map<Traffic, Dispatcher> dispatchers = new EnumMap<>(Traffic.class);
    /** Whether the server lacks EVALSHA_RO, or denies it. */
    private volatile boolean rejectsReadOnlyScripts;

    /** @param bySlot whether only calls of one hash slot may be merged */
    NodeCalls(Supplier<Connection> pool, ConnectionSettings settings, boolean bySlot) {
        this.settings = settings;
        this.bySlot = bySlot;
        this.writes = new WriteConnections(pool, settings, bySlot);
        for (Traffic traffic : Traffic.values()) {
            dispatchers.put(traffic, new Dispatcher(() -> borrow(traffic), settings, bySlot));
        }
    }

    BorrowedConnection borrow(Traffic traffic) {
        return switch (traffic) {
            case READ -> writes.borrowForRead();
            case WRITE -> writes.borrow();
            case AWAITED -> writes.borrowChecked();
        };
    }

    @SuppressWarnings("unchecked")
    <T> T execute(CommandObject<T> command) {
        if (command instanceof BulkCall bulk) {
            return (T) executeBulk(bulk);
        }
        if (command instanceof PipelineWrite<T> write) {
            return writes.run(write);
        }
        return execute(command, settings.sharing() && !isBlocking(AwaitedCall.unwrap(command)));
    }

    /** @param shared whether the command may share a round trip */
    <T> T execute(CommandObject<T> command, boolean shared) {
        try {
            return send(rejectsReadOnlyScripts ? ScriptCall.writable(command) : command, shared);
        } catch (JedisDataException e) {
            if (!needsWriteAccess(command, e)) {
                throw e;
            }
            return send(ScriptCall.writable(command), shared);
        }
    }

    private <T> T send(CommandObject<T> command, boolean shared) {
        Traffic traffic = Traffic.of(command);
        T reply = shared
                ? dispatchers.get(traffic).execute(command)
                : Dispatcher.executeAlone(() -> borrow(traffic), command);
        if (traffic == Traffic.AWAITED) {
            writes.noteReply();
        }
        return reply;
    }

    private List<Object> executeBulk(BulkCall bulk) {
        if (rejectsReadOnlyScripts) {
            return sendBulk(bulk.writable());
        }
        List<Object> replies = sendBulk(bulk);
        for (int i = 0; i < replies.size(); i++) {
            CommandObject<?> command = bulk.commands().get(i);
            if (replies.get(i) instanceof JedisDataException e && needsWriteAccess(command, e)) {
                replies.set(
                        i, sendBulk(new BulkCall(List.of(command)).writable()).get(0));
            }
        }
        return replies;
    }

    private List<Object> sendBulk(BulkCall bulk) {
        return bulk.send(() -> borrow(Traffic.of(bulk)), settings.commandTimeout(), bySlot);
    }

    /** Returns whether a read-only script has failed in a way that an ordinary script may not. */
    private boolean needsWriteAccess(CommandObject<?> command, JedisDataException error) {
        if (!(command instanceof ScriptCall script && script.isReadOnly())
                || Failure.of(error) != Failure.ANSWERED
                || Failure.isRejectedBeforeExecution(error)) {
            return false;
        }
        String message = String.valueOf(error.getMessage()).toLowerCase(Locale.ROOT);
        if (message.contains("evalsha_ro") || message.contains("eval_ro")) {
            rejectsReadOnlyScripts = true;
        }
        return true;
    }

    private static boolean isBlocking(CommandObject<?> command) {
        return !(command instanceof ScriptCall) && command.getArguments().isBlocking();
    }
}
