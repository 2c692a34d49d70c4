package io.redtier.runtime.redis.loop;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.redis.LoopRoutes.Route;
import io.redtier.runtime.redis.PipelinedCalls;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.dispatch.CallSizes;
import io.redtier.runtime.redis.dispatch.QueuedCall;
import io.redtier.runtime.redis.script.ScriptCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandObject;

/**
 * Calls Redis from one event loop without blocking it, over two pipelined connections per primary, so that reads do not wait
 * behind paused scripts. Large reads open a third connection. This class handles only
 * the usual case: a healthy node with an open connection. It never waits for a connection, follows a redirection or
 * repeats a call. The caller passes such calls to {@link RedisConnection} in another thread.
 *
 * <p>Callbacks run on the event loop, exactly once, and never before the method that has accepted the call returns. Not
 * thread-safe; to be closed.
 */
public final class LoopCalls implements AutoCloseable {
    /** The outcome of a call that certainly had no effect, so that the caller can make it in another way. */
    public static final Object NOT_EXECUTED = new Object();

    /** A longer reply closes its connection. */
    public static final int MAX_REPLY_BYTES = 1 << 20;

    /** So many calls wait for no further ones. */
    private static final int LARGE_BATCH = 16;

    /** Fewer calls wait for further ones no longer than this. */
    private static final long MAX_COLLECT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final EventLoop loop;
    private final Map<Route, LoopConnection> forReads = new HashMap<>();
    private final Map<Route, LoopConnection> forScripts = new HashMap<>();
    private final Map<Route, LoopConnection> forLargeReads = new HashMap<>();
    private final Runnable collector = this::collect;

    /** The connections with calls to send. While there are any, {@link #collect} is scheduled. */
    private List<LoopConnection> waiting = new ArrayList<>();

    private long waitingSince;
    private int collected;

    /** Whether a request has arrived since {@link #collect} last ran. */
    private boolean arrived;

    private boolean closed;

    public LoopCalls(EventLoop loop) {
        this.loop = loop;
    }

    /** Notes that the event loop has received a request. While requests keep arriving, calls wait to share a round trip. */
    public void noteArrival() {
        arrived = true;
    }

    /**
     * Runs a script at most once. Calls are merged where possible.
     *
     * @param then receives the reply, which must not be an array; {@link #NOT_EXECUTED}; or a {@link
     *     RedisUnavailableException} if the script has failed or its outcome is unknown
     * @return false if the call is not accepted, so that {@code then} is not called
     */
    public boolean eval(RedisConnection redis, ScriptCall call, Consumer<@Nullable Object> then) {
        return send(redis, call.keys().get(0), call, 0, then);
    }

    /**
     * Reads the start of a String from the primary.
     *
     * @param then receives what {@link PipelinedCalls#readStarts} returns for a key, or {@link #NOT_EXECUTED}
     * @return false if the call is not accepted, so that {@code then} is not called
     */
    public boolean readStart(RedisConnection redis, String key, int longest, Consumer<@Nullable Object> then) {
        return send(
                redis,
                key,
                PipelinedCalls.readStart(key, longest, false),
                longest,
                reply -> then.accept(reply == NOT_EXECUTED ? reply : PipelinedCalls.string(reply)));
    }

    private boolean send(
            RedisConnection redis, String key, CommandObject<?> command, int bytes, Consumer<@Nullable Object> then) {
        boolean read = !(command instanceof ScriptCall);
        Route route = closed ? null : redis.loopRoutes().find(key, read);
        if (route == null) {
            return false;
        }
        Map<Route, LoopConnection> reads = bytes < CallSizes.LARGE_CALL ? forReads : forLargeReads;
        Map<Route, LoopConnection> connections = read ? reads : forScripts;
        LoopConnection connection = connections.get(route);
        if (connection == null) {
            connection = new LoopConnection(
                    loop, redis.loopRoutes(), route, read, this::sendSoon, () -> connections.remove(route));
            connections.put(route, connection);
            connection.open();
        }
        if (!connection.offer(new QueuedCall(command, bytes), then)) {
            return false;
        }
        collected++;
        sendSoon(connection);
        return true;
    }

    private void sendSoon(LoopConnection connection) {
        if (waiting.isEmpty()) {
            waitingSince = System.nanoTime();
            loop.execute(collector);
        }
        if (!waiting.contains(connection)) {
            waiting.add(connection);
        }
    }

    /** Sends the calls as soon as one pass of the event loop has brought no further request. */
    private void collect() {
        if (arrived && collected < LARGE_BATCH && System.nanoTime() - waitingSince < MAX_COLLECT_NANOS) {
            arrived = false;
            loop.schedule(collector, 0);
            return;
        }
        List<LoopConnection> due = waiting;
        waiting = new ArrayList<>();
        collected = 0;
        due.forEach(LoopConnection::flush);
    }

    @Override
    public void close() {
        closed = true;
        List.copyOf(forReads.values()).forEach(LoopConnection::close);
        List.copyOf(forLargeReads.values()).forEach(LoopConnection::close);
        List.copyOf(forScripts.values()).forEach(LoopConnection::close);
    }
}
