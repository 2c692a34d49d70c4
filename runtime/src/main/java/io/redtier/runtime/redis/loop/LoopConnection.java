package io.redtier.runtime.redis.loop;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.protocol.CommandEncoder;
import io.redtier.runtime.protocol.ErrorReplyException;
import io.redtier.runtime.protocol.ReplyDecoder;
import io.redtier.runtime.redis.Clients.Endpoint;
import io.redtier.runtime.redis.IdleEviction;
import io.redtier.runtime.redis.LoopRoutes;
import io.redtier.runtime.redis.LoopRoutes.Route;
import io.redtier.runtime.redis.dispatch.QueuedCall;
import io.redtier.runtime.redis.flow.Backoff;
import io.redtier.runtime.redis.flow.ProcessPause;
import io.redtier.runtime.redis.flow.SendWindow;
import io.redtier.runtime.redis.flow.Transfer;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Cause;
import io.redtier.runtime.redis.loop.RoundTrip.Call;
import io.redtier.runtime.redis.script.ScriptValues;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** One pipelined connection of {@link LoopCalls} to a primary. It is opened once. For one event loop. */
final class LoopConnection implements EventLoop.Receiver {
    private static final Logger LOG = LoggerFactory.getLogger(LoopConnection.class);

    /** No call waits for the connection, so a TLS handshake may take its time in a JVM that has just started. */
    private static final long OPEN_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Firewalls drop idle connections without telling either side. */
    private static final long IDLE_NANOS = IdleEviction.MAX_IDLE.toNanos();

    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The pause before the next connection of the same route, after a connection that has worked. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The same after a connection that could not be opened. */
    private static final long LONG_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private enum State {
        OPENING,
        READY,
        /** Waits for the replies to the calls that were sent, and sends no others. */
        DRAINING,
        CLOSED
    }

    private final EventLoop loop;
    private final LoopRoutes routes;
    private final Route route;
    private final boolean forReads;
    private final Consumer<LoopConnection> sendSoon;
    private final Runnable forget;
    private final ReplyDecoder decoder = new ReplyDecoder(LoopCalls.MAX_REPLY_BYTES);
    private final SendWindow window = new SendWindow();
    private final List<Call> unsent = new ArrayList<>();
    private final Queue<RoundTrip> inFlight = new ArrayDeque<>();

    /** The names of the commands of the handshake whose replies are missing. */
    private final Queue<String> handshakeReplies = new ArrayDeque<>();

    private State state = State.OPENING;
    private EventLoop.@Nullable Socket socket;
    private @Nullable CommandEncoder handshake;
    private boolean flushScheduled;
    private long lastReceived = System.nanoTime();
    private long lastUse = System.nanoTime();
    private long checkDue;
    private long lastPauseEnd = System.nanoTime();

    /** Whether nothing has arrived since {@link #check} found an overdue round trip. */
    private boolean silent;

    /** The calls of one command or of a failed connection share their error, which counts once. */
    private @Nullable RedisUnavailableException lastFailure;

    /**
     * @param sendSoon asks for a call of {@link #flush}
     * @param forget   runs when another connection may be opened for the route
     */
    LoopConnection(
            EventLoop loop,
            LoopRoutes routes,
            Route route,
            boolean forReads,
            Consumer<LoopConnection> sendSoon,
            Runnable forget) {
        this.loop = loop;
        this.routes = routes;
        this.route = route;
        this.forReads = forReads;
        this.sendSoon = sendSoon;
        this.forget = forget;
    }

    void open() {
        checkAfter(routes.timeoutNanos());
        loop.offload(() -> routes.endpoint(route), (endpoint, failure) -> {
            if (failure != null) {
                closed(failure);
            } else if (state == State.OPENING) {
                handshake = handshake(endpoint);
                socket = loop.connect(endpoint.address(), endpoint.tls(), this);
            }
        });
    }

    private CommandEncoder handshake(Endpoint endpoint) {
        CommandEncoder encoder = new CommandEncoder();
        for (List<String> command : endpoint.handshake()) {
            encoder.command(command.size());
            command.forEach(word -> encoder.argument(ScriptValues.bytes(word)));
            handshakeReplies.add(command.get(0));
        }
        return encoder;
    }

    @Override
    public void connected() {
        if (state == State.OPENING) {
            requireNonNull(socket).write(requireNonNull(handshake).encoded());
            handshake = null;
        }
    }

    /** Queues a call until {@link #flush}, or returns false if the connection is not ready. */
    boolean offer(QueuedCall call, Consumer<@Nullable Object> then) {
        return state == State.READY && unsent.add(new Call(call, then));
    }

    /** Sends the queued calls, as far as the {@link SendWindow} allows. */
    void flush() {
        try {
            while (state == State.READY && !unsent.isEmpty() && isDue()) {
                List<Call> next = RoundTrip.first(unsent);
                RoundTrip trip = new RoundTrip(new ArrayList<>(next), routes.hasSlots());
                ByteBuffer commands = trip.encode();
                inFlight.add(trip);
                window.sent(next.size(), trip.bytes(), trip.started());
                lastUse = trip.started();
                next.clear();
                requireNonNull(socket).write(commands);
            }
        } catch (RuntimeException | Error e) {
            closed(e);
        }
    }

    private boolean isDue() {
        long delay = window.delay(unsent.size(), System.nanoTime());
        if (delay > 0 && !flushScheduled) {
            flushScheduled = true;
            loop.schedule(this::flushAfterDelay, delay);
        }
        return delay == 0;
    }

    private void flushAfterDelay() {
        flushScheduled = false;
        flush();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Identity is intended.
    public void received(ByteBuffer bytes) {
        silent = false;
        lastReceived = System.nanoTime();
        try {
            while (state != State.CLOSED && bytes.hasRemaining()) {
                Object reply = decoder.next(bytes);
                if (reply != ReplyDecoder.INCOMPLETE) {
                    replied(reply);
                }
            }
        } catch (IOException | RuntimeException | Error e) {
            // After lost bytes, the following replies would reach the wrong callers.
            closed(e);
        }
        if (state == State.DRAINING) {
            returnUnsent();
        } else if (!unsent.isEmpty()) {
            sendSoon.accept(this);
        }
    }

    private void replied(Object reply) throws IOException {
        if (state == State.OPENING) {
            // The name of the connection is optional, and a server may deny it.
            if (!"CLIENT".equals(handshakeReplies.remove()) && reply instanceof ErrorReplyException error) {
                throw error;
            }
            state = handshakeReplies.isEmpty() ? State.READY : State.OPENING;
            return;
        }
        RoundTrip trip = inFlight.peek();
        if (trip == null) {
            throw new ProtocolException("Redis sent a reply without a command");
        }
        if (trip.add(reply)) {
            inFlight.remove();
            window.answered(trip.bytes(), trip.started(), lastReceived);
            trip.complete(this::outcome);
            if (state == State.READY) {
                routes.succeeded(route, trip.started());
            }
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private Object outcome(JedisException failure) {
        Cause cause = Failure.of(failure).cause();
        if (cause == Cause.NODE_UNUSABLE && state == State.READY) {
            // The node was demoted or denies access. The calls that are handed back report that.
            state = State.DRAINING;
        }
        if (cause == Cause.NODE_UNUSABLE || cause == Cause.REDIRECTED) {
            return LoopCalls.NOT_EXECUTED;
        }
        if (lastFailure == null || lastFailure.getCause() != failure) {
            lastFailure = routes.unavailable(failure);
        }
        return lastFailure;
    }

    private void checkAfter(long nanos) {
        checkDue = System.nanoTime() + Math.min(nanos, CHECK_NANOS);
        loop.schedule(this::check, Math.min(nanos, CHECK_NANOS));
    }

    /** Closes a connection that hangs or is no longer needed. One timer serves all round trips. */
    private void check() {
        if (state == State.CLOSED) {
            return;
        }
        long now = System.nanoTime();
        if (ProcessPause.between(checkDue, now) > routes.timeoutNanos()) {
            lastPauseEnd = now;
        }
        RoundTrip oldest = inFlight.peek();
        boolean unused = now - lastUse > (state == State.OPENING ? OPEN_NANOS : IDLE_NANOS);
        if (oldest != null) {
            checkDeadline(now - oldest.started(), now - lastReceived, now - lastPauseEnd);
        } else if (unused || state == State.DRAINING || !routes.isCurrent(route)) {
            close();
        } else {
            checkAfter(routes.timeoutNanos());
        }
    }

    private void checkDeadline(long age, long sinceReceived, long sincePause) {
        long timeout = routes.timeoutNanos();
        long silence = Math.min(age, sinceReceived);
        if (silence < timeout && Math.min(age, sincePause) >= Transfer.MAX_TIMEOUTS * timeout) {
            closed(new SocketTimeoutException("the reply was too slow; check the network"));
        } else if (silence < timeout) {
            checkAfter(timeout - silence);
        } else if (!silent) {
            // The event loop itself may have been paused or busy, while the replies wait in the socket.
            silent = true;
            checkAfter(timeout / 10);
        } else {
            closed(new SocketTimeoutException("no reply within " + TimeUnit.NANOSECONDS.toMillis(timeout) + " ms"));
        }
    }

    void close() {
        closed(new IllegalStateException("the connection is no longer needed"));
    }

    @Override
    public void closed(Throwable cause) {
        if (state == State.CLOSED) {
            return;
        }
        LOG.debug("closing the connection of an event loop to Redis node {}", route.address(), cause);
        loop.schedule(forget, Backoff.jitter(state == State.OPENING ? LONG_PAUSE_NANOS : PAUSE_NANOS));
        state = State.CLOSED;
        if (socket != null) {
            socket.close();
        }
        JedisConnectionException failure =
                new JedisConnectionException("node " + route.address() + ": " + cause.getMessage(), cause);
        for (RoundTrip trip = inFlight.poll(); trip != null; trip = inFlight.poll()) {
            // Other causes are in this process, and say nothing about Redis.
            if (cause instanceof IOException) {
                routes.failed(route, Failure.of(failure), trip.started(), forReads);
            }
            trip.fail(failure);
            trip.complete(this::outcome);
        }
        returnUnsent();
    }

    private void returnUnsent() {
        List<Call> calls = List.copyOf(unsent);
        unsent.clear();
        calls.forEach(call -> call.complete(LoopCalls.NOT_EXECUTED));
    }
}
