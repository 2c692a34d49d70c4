package io.redtier.runtime.redis.dispatch;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.redis.flow.RoundTripTime;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Cause;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisDataException;

/** Runs commands on one node, with a {@link Dispatcher} for the small and for the large calls of each kind of {@link Traffic}. Thread-safe. */
public final class NodeCalls {
    private static final int MAX_SHARED_LANES = 6;
    /** After this many batches that were larger than expected, a read counts as large. */
    private static final int MAX_REQUEUES = 2;
    /** A bulk call may have many asynchronous callers, but a single bulk call must not make the pool grow. */
    private static final int MAX_BULK_WEIGHT = 4;

    private final NodeConnections connections;
    private final CallSizes sizes = new CallSizes();
    private final ConnectionSettings settings;
    private final boolean bySlot;
    private final WriteConnections writes;
    private final Map<Traffic, Dispatcher> small = new EnumMap<>(Traffic.class);
    private final Map<Traffic, Dispatcher> large = new EnumMap<>(Traffic.class);
    /** Whether the server lacks EVALSHA_RO, or denies it. */
    private volatile boolean rejectsReadOnlyScripts;

    /** @param bySlot whether only calls of one hash slot may be merged */
    public NodeCalls(Supplier<Connection> pool, ConnectionSettings settings, boolean bySlot) {
        this.connections = new NodeConnections(pool, settings, bySlot);
        this.settings = settings;
        this.bySlot = bySlot;
        this.writes = connections.writes();
        int max = settings.maxConnections();
        Duration timeout = settings.commandTimeout();
        RoundTripTime roundTrip = new RoundTripTime();
        AtomicInteger sharedLanes = new AtomicInteger(Math.min(MAX_SHARED_LANES, max / 2 - 2));
        for (Traffic traffic : Traffic.values()) {
            Sender ofSmall = new Sender(connections, traffic, false, timeout, bySlot, sizes, roundTrip);
            Sender ofLarge = new Sender(connections, traffic, true, timeout, bySlot, sizes, roundTrip);
            small.put(traffic, new Dispatcher(ofSmall, max, sharedLanes));
            large.put(traffic, new Dispatcher(ofLarge, max, new AtomicInteger()));
        }
    }

    WritePause pause() {
        return writes.pause();
    }

    public BorrowedConnection borrow(Traffic traffic) {
        return connections.borrow(traffic, false, 1);
    }

    @SuppressWarnings("unchecked")
    public <T> T execute(CommandObject<T> command) {
        if (command instanceof BulkCall bulk) {
            return (T) executeBulk(bulk);
        }
        if (command instanceof PipelineWrite<T> write) {
            return writes.run(write);
        }
        return execute(command, settings.sharing() && !isBlocking(AwaitedCall.unwrap(command)));
    }

    /** @param shared whether the command may share a round trip */
    public <T> T execute(CommandObject<T> command, boolean shared) {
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
        T reply = dispatch(command, traffic, shared, 0);
        if (traffic == Traffic.AWAITED) {
            writes.noteReply();
        }
        return reply;
    }

    private <T> T dispatch(CommandObject<T> command, Traffic traffic, boolean shared, int requeues) {
        long bytes = Math.max(sizes.expected(command), requeues < MAX_REQUEUES ? 0 : CallSizes.LARGE_CALL);
        Dispatcher dispatcher = requireNonNull((bytes < CallSizes.LARGE_CALL ? small : large).get(traffic));
        try {
            return shared
                    ? dispatcher.execute(command, bytes)
                    : dispatcher.sender().sendAlone(command, bytes);
        } catch (UnexpectedBytes.Requeue e) {
            return dispatch(command, traffic, shared, requeues + 1);
        }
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
        int calls = Math.min(MAX_BULK_WEIGHT, bulk.commands().size());
        return bulk.send(
                isLarge -> connections.borrow(Traffic.of(bulk), isLarge, calls),
                settings.commandTimeout(),
                bySlot,
                sizes);
    }

    /** Returns whether a read-only script has failed in a way that an ordinary script may not. */
    private boolean needsWriteAccess(CommandObject<?> command, JedisDataException error) {
        if (!(command instanceof ScriptCall script && script.isReadOnly())
                || Failure.of(error).cause() != Cause.COMMAND_ERROR) {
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
