package io.redtier.runtime.redis.flow;

import io.redtier.runtime.thread.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Bounds the duration of a use of a connection. A socket's timeout detects silence, but neither a reply that trickles nor a blocked write.
 * Used by one thread at a time, except for {@link #abortOverdue}.
 */
public final class Transfer {
    /** A transfer, or a wait for other transfers, takes at most this many command timeouts. */
    public static final int MAX_TIMEOUTS = 10;

    private static final int PROGRESS_BYTES = 1 << 20;
    private static final Set<Transfer> RUNNING = ConcurrentHashMap.newKeySet();
    private static long lastCheck = System.nanoTime();

    private final Connection connection;
    private final long maxNanos;
    private long latestEnd;
    private long receivedBytes;
    private volatile long deadline;
    private volatile boolean aborted;
    /** Only {@link #abortOverdue} uses these two. */
    private boolean extended;

    private long extendedUntil;

    private Transfer(Connection connection, long nanos) {
        this.connection = connection;
        this.maxNanos = nanos;
        this.latestEnd = System.nanoTime() + nanos;
        this.deadline = latestEnd;
    }

    /**
     * Begins a transfer, which the caller must {@link #end}.
     *
     * @param connection has the command timeout
     * @param silence how long the calls wait for the next bytes, if that is longer
     */
    public static Transfer begin(Connection connection, Duration silence) {
        long timeout = TimeUnit.MILLISECONDS.toNanos(connection.getSoTimeout());
        Transfer transfer = new Transfer(connection, Math.max(MAX_TIMEOUTS * timeout, silence.toNanos() + timeout));
        RUNNING.add(transfer);
        return transfer;
    }

    /** Bounds the next write. */
    public void writeWithin(long nanos) {
        long now = System.nanoTime();
        deadline = now + Math.min(nanos, latestEnd - now);
    }

    /** Ends the bound of {@link #writeWithin}. */
    public void written() {
        deadline = latestEnd;
    }

    /** Notes a complete reply. The time limit restarts after each MiB, because a batch can be much larger than expected. */
    public void received(long bytes) {
        receivedBytes += bytes;
        if (receivedBytes >= PROGRESS_BYTES) {
            receivedBytes = 0;
            latestEnd = System.nanoTime() + maxNanos;
            deadline = latestEnd;
        }
    }

    /** Throws after an abort. Jedis would reconnect for the next command, so that replies would reach the wrong calls. */
    public void check() {
        if (aborted) {
            throw tooSlow(null);
        }
    }

    /** Returns the exception to report for a failure of the connection. */
    public RuntimeException explain(RuntimeException failure) {
        return aborted ? tooSlow(failure) : failure;
    }

    private static JedisConnectionException tooSlow(Throwable cause) {
        return new JedisConnectionException(
                "the transfer was too slow; check the network, or increase commandTimeout", cause);
    }

    public void end() {
        if (!RUNNING.remove(this)) {
            connection.setBroken();
        }
    }

    /**
     * Closes the connections of all overdue transfers in this process. Does no I/O.
     *
     * @param interval the time between two calls
     */
    @SuppressWarnings("ModifyCollectionInEnhancedForLoop") // the set is concurrent
    public static synchronized void abortOverdue(Duration interval) {
        long now = System.nanoTime();
        long pause = ProcessPause.between(lastCheck + interval.toNanos(), now);
        lastCheck = now;
        for (Transfer transfer : RUNNING) {
            if (transfer.isOverdue(now, pause) && RUNNING.remove(transfer)) {
                transfer.aborted = true;
                // Closing a TLS socket can wait for the node.
                DaemonThreads.create(transfer::disconnect, "redtier-abort-transfer")
                        .start();
            }
        }
    }

    /** A transfer gets more time only once, because a check is also late while its thread reconnects. */
    private boolean isOverdue(long now, long pause) {
        long until = now + Math.min(pause, maxNanos / 2);
        if (pause > 0 && !extended && until - deadline > 0) {
            extended = true;
            extendedUntil = until;
        }
        return now - deadline > 0 && (!extended || now - extendedUntil > 0);
    }

    private void disconnect() {
        try {
            connection.forceDisconnect();
        } catch (IOException e) {
            // The connection is marked as broken, so its pool discards it.
        }
    }
}
