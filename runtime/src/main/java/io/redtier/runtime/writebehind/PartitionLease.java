package io.redtier.runtime.writebehind;

import io.redtier.runtime.RedisUnavailableException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a partition while its changes are written. The lease is renewed at every third of its time, unless a write
 * takes too long; if it is lost, the writing thread is interrupted. It ends at a deadline of this process' monotonic
 * clock.
 */
final class PartitionLease implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionLease.class);

    private final Partition partition;
    private final String flusher;
    private final Duration lease;
    private final Duration longestWrite;
    private final Future<?> renewal;
    private volatile long begun = System.nanoTime();
    private volatile long deadline;
    /** Guarded by this. */
    private Thread writing = Thread.currentThread();

    /**
     * Starts the renewals, for the calling thread.
     *
     * @param taken        {@link System#nanoTime} before the call that took it
     * @param longestWrite after which a write is interrupted
     * @throws RejectedExecutionException if the library is closed
     */
    PartitionLease(
            Partition partition,
            String flusher,
            Duration lease,
            long taken,
            Duration longestWrite,
            ScheduledExecutorService executor) {
        this.partition = partition;
        this.flusher = flusher;
        this.lease = lease;
        this.longestWrite = longestWrite;
        this.deadline = taken + lease.toNanos();
        long third = lease.toNanos() / 3;
        this.renewal = executor.scheduleWithFixedDelay(this::renew, third, third, TimeUnit.NANOSECONDS);
    }

    /** Notes the start of a write. */
    void begin() {
        begun = System.nanoTime();
    }

    private void renew() {
        long before = System.nanoTime();
        boolean inTime = before - begun < longestWrite.toNanos();
        try {
            if (inTime && isHeld() && partition.renew(flusher, lease)) {
                deadline = before + lease.toNanos();
                return;
            }
            deadline = before;
        } catch (RedisUnavailableException e) {
            LOG.debug("the lease of {} could not be renewed yet", partition.base(), e);
        } catch (Throwable e) {
            // An exception or error would end the renewals silently.
            LOG.error("renewing the lease of {} failed", partition.base(), e);
        }
        if (!isHeld()) {
            interrupt(inTime ? "another flusher holds the lease" : "a write has taken longer than " + longestWrite);
        }
    }

    private synchronized void interrupt(String reason) {
        if (writing != null) {
            LOG.warn("partition {} was abandoned while its changes were being written: {}", partition.base(), reason);
            writing.interrupt();
        }
    }

    boolean isHeld() {
        return System.nanoTime() - deadline < 0;
    }

    @Override
    public synchronized void close() {
        renewal.cancel(false);
        writing = null;
        if (!isHeld()) {
            // Clears only our own interrupt.
            Thread.interrupted();
        }
    }
}
