package io.redtier.runtime.writebehind;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.script.ScriptValues;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a partition while its changes are written. The lease is renewed at every third of its time, unless a write
 * takes too long; if it is lost, the writing thread is interrupted. It ends at a deadline of this process' monotonic
 * clock.
 */
final class PartitionLease extends ScheduledCalls.Task implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionLease.class);
    private static final long RETRY_NANOS = Duration.ofMillis(200).toNanos();

    private final Partition partition;
    private final String flusher;
    private final Duration lease;
    private final Duration longestWrite;
    private final ScheduledCalls renewals;
    private long sentAt;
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
            ScheduledCalls renewals) {
        if (renewals.isClosed()) {
            throw new RejectedExecutionException("this Redtier instance is closed");
        }
        this.partition = partition;
        this.flusher = flusher;
        this.lease = lease;
        this.longestWrite = longestWrite;
        this.deadline = taken + lease.toNanos();
        this.renewals = renewals;
        renewals.add(partition.redis(), lease.toNanos() / 3, this);
    }

    /** Notes the start of a write. */
    void begin() {
        begun = System.nanoTime();
    }

    @Override
    protected synchronized ScriptCall call() {
        if (writing == null) {
            return null;
        }
        sentAt = System.nanoTime();
        boolean inTime = sentAt - begun < longestWrite.toNanos();
        if (inTime && isHeld()) {
            return partition.renewal(flusher, lease);
        }
        deadline = sentAt;
        String reason = inTime ? "another flusher holds the lease" : "a write has taken longer than " + longestWrite;
        LOG.warn("partition {} was abandoned while its changes were being written: {}", partition.base(), reason);
        writing.interrupt();
        // The writer may ignore an interrupt.
        renewals.add(partition.redis(), lease.toNanos() / 3, this);
        return null;
    }

    @Override
    protected long onReply(Object reply) {
        if (reply instanceof RedisUnavailableException e) {
            LOG.debug("the lease of {} could not be renewed yet", partition.base(), e);
            return isHeld() ? RETRY_NANOS : 0;
        }
        deadline = ScriptValues.isOne(reply) ? sentAt + lease.toNanos() : sentAt;
        return isHeld() ? lease.toNanos() / 3 : 0;
    }

    boolean isHeld() {
        return System.nanoTime() - deadline < 0;
    }

    @Override
    public synchronized void close() {
        renewals.remove(partition.redis(), this);
        writing = null;
        if (!isHeld()) {
            // Clears only our own interrupt.
            Thread.interrupted();
        }
    }
}
