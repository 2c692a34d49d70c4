package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.redis.health.CallFailedException;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Cause;
import io.redtier.runtime.redis.health.Failure.Delivery;
import io.redtier.runtime.thread.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Holds back the writes to a node that has paused them. A write that times out must close its connection, because Redis would
 * otherwise run it later. After such a timeout, one empty write at a time therefore waits in Redis, and the other writes wait for its reply
 * without a connection. Thread-safe.
 */
public final class WritePause {
    private static final Logger LOG = LoggerFactory.getLogger(WritePause.class);

    private final Duration timeout;
    private final Supplier<BorrowedConnection> connections;
    private final Consumer<Connection> emptyWrite;
    private final AtomicReference<Probe> running = new AtomicReference<>();
    private volatile long explainsUntil = System.nanoTime();

    private static final class Probe {
        final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        volatile boolean sent;
        volatile boolean awaited;
    }

    public WritePause(Duration timeout, Supplier<BorrowedConnection> connections, Consumer<Connection> emptyWrite) {
        this.timeout = timeout;
        this.connections = connections;
        this.emptyWrite = emptyWrite;
    }

    /** Notes that a write has timed out, and starts a probe unless one is running. */
    public void suspect() {
        Probe probe = new Probe();
        if (running.compareAndSet(null, probe)) {
            try {
                DaemonThreads.create(() -> run(probe), "redtier-write-pause").start();
            } catch (OutOfMemoryError e) {
                end(probe);
            }
        }
    }

    private void run(Probe probe) {
        try {
            boolean again = true;
            while (again) {
                probe.awaited = false;
                again = timesOut(probe) && probe.awaited && !probe.ended.isDone();
            }
        } finally {
            end(probe);
        }
    }

    /** Each empty write has the usual timeout, so that a connection that is cut off meanwhile does not prolong the pause. */
    private boolean timesOut(Probe probe) {
        try (BorrowedConnection borrowed = connections.get()) {
            // A node that does not answer at all has not paused writes.
            borrowed.connection().ping();
            probe.sent = true;
            return timesOut(borrowed.connection());
        } catch (JedisException e) {
            LOG.debug("the probe of a write pause has failed; the next write finds the cause", e);
            return false;
        }
    }

    private boolean timesOut(Connection connection) {
        long sent = System.nanoTime();
        try {
            emptyWrite.accept(connection);
            return false;
        } catch (JedisException e) {
            return Failure.of(e).isSilence();
        } finally {
            long now = System.nanoTime();
            if (now - sent > timeout.toNanos() / 10) {
                explainsUntil = now + 2 * timeout.toNanos();
            }
        }
    }

    /** Returns whether a pause may have caused a recent timeout. */
    boolean explainsTimeout() {
        Probe probe = running.get();
        return (probe != null && probe.sent) || System.nanoTime() - explainsUntil < 0;
    }

    /** Waits while writes are paused, and throws after a command timeout. Like a call, the wait is not interruptible. */
    public void await() {
        Probe probe = running.get();
        if (probe == null || !probe.sent) {
            return;
        }
        probe.awaited = true;
        if (!probe.ended
                .copy()
                .completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS)
                .join()) {
            throw new CallFailedException(
                    Delivery.NOT_SENT, Cause.WRITES_PAUSED, "Redis has paused writes, and the call timed out");
        }
    }

    /** Lets writes pass, because the client was closed or has moved to another node. */
    void end() {
        Probe probe = running.get();
        if (probe != null) {
            end(probe);
        }
    }

    private void end(Probe probe) {
        running.compareAndSet(probe, null);
        probe.ended.complete(true);
    }
}
