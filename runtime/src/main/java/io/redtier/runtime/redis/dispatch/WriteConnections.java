package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.redis.flow.ProcessPause;
import io.redtier.runtime.redis.health.CallFailedException;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Delivery;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;

/** Lends the connections of one node to writes, except for a quarter, so that paused writes leave some to reads. Thread-safe. */
public final class WriteConnections {
    /** A reply this recent shows that the node accepts writes. */
    private static final long RECENT_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Supplier<Connection> pool;
    private final Semaphore permits;
    /** Callers wait here instead of in the pool, which interrupts its waiting threads when a reconnect closes it. */
    private final Semaphore connections;

    private final Consumer<Semaphore> awaitConnection;
    private final String checkScript;
    private final WritePause pause;
    private final long maxWaitNanos;
    private volatile long lastReply = System.nanoTime() - RECENT_NANOS;

    /** @param bySlot whether the node may be a shard, whose replicas redirect commands */
    WriteConnections(
            Supplier<Connection> pool,
            ConnectionSettings settings,
            boolean bySlot,
            Consumer<Semaphore> awaitConnection) {
        this.awaitConnection = awaitConnection;
        // A replica rejects a script that declares flags without no-writes.
        this.checkScript = bySlot ? "return 1" : "#!lua flags=allow-oom\nreturn 1";
        this.pool = pool;
        this.permits = new Semaphore(Math.max(1, settings.maxConnections() * 3 / 4));
        this.connections = new Semaphore(settings.maxConnections());
        this.maxWaitNanos = settings.commandTimeout().toNanos() / 2;
        this.pause = new WritePause(settings.commandTimeout(), this::borrow, this::check);
    }

    WritePause pause() {
        return pause;
    }

    BorrowedConnection borrow() {
        acquireForWrite();
        return take(this::releaseAfterWrite);
    }

    BorrowedConnection borrowForRead() {
        awaitConnection.accept(connections);
        return take(connections::release);
    }

    private BorrowedConnection take(Runnable release) {
        try {
            return BorrowedConnection.of(pool, release);
        } catch (RuntimeException | Error e) {
            release.run();
            throw e;
        }
    }

    /**
     * Borrows a connection for commands that must not be sent twice. Their outcome would be unknown if the node had closed the
     * idle connection, or closed it during a write pause. Without a recent reply, an empty script therefore goes first.
     */
    BorrowedConnection borrowChecked() {
        BorrowedConnection borrowed = borrow();
        try {
            if (System.nanoTime() - lastReply >= RECENT_NANOS) {
                check(borrowed.connection());
            }
            return borrowed;
        } catch (RuntimeException | Error e) {
            borrowed.close();
            throw e;
        }
    }

    /** Notes that a command on a checked connection has succeeded. */
    void noteReply() {
        lastReply = System.nanoTime();
    }

    private void check(Connection connection) {
        try {
            connection.executeCommand(
                    new CommandArguments(Command.EVAL).add(checkScript).add(0));
        } catch (JedisException e) {
            Failure failure = Failure.of(e);
            // A proxy may reject a script without keys. The connection works, and the command gets its own reply.
            if (!failure.isAnswer()) {
                throw failure.as(Delivery.NOT_SENT);
            }
        }
    }

    <T> T run(PipelineWrite<T> write) {
        pause.await();
        acquireForWrite();
        try {
            return write.run();
        } finally {
            releaseAfterWrite();
        }
    }

    private void acquireForWrite() {
        acquire(permits, maxWaitNanos);
        try {
            awaitConnection.accept(connections);
        } catch (RuntimeException | Error e) {
            permits.release();
            throw e;
        }
    }

    private void releaseAfterWrite() {
        connections.release();
        permits.release();
    }

    /** Like a call, the wait is not interruptible. */
    public static void acquire(Semaphore free, long maxWaitNanos) {
        if (!free.isFair() && free.tryAcquire()) {
            return;
        }
        long end = System.nanoTime() + maxWaitNanos;
        boolean interrupted = false;
        boolean acquired = false;
        long left = maxWaitNanos;
        while (!acquired && left > 0) {
            try {
                acquired = free.tryAcquire(left, TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
            long now = System.nanoTime();
            // After a pause, the threads that have the connections need time to return them.
            end = ProcessPause.between(end, now) > 0 ? now + maxWaitNanos : end;
            left = end - now;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (!acquired) {
            throw CallFailedException.noFreeConnection();
        }
    }
}
