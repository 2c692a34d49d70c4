package io.redtier.runtime.queue;

import static io.redtier.runtime.redis.script.ScriptValues.isOne;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.queue.StreamQueue.Site;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.script.ScriptCall;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a running job from other workers, for {@code visibilityTimeout} after each heartbeat or report. Thread-safe. */
final class JobLease {
    private static final Logger LOG = LoggerFactory.getLogger(JobLease.class);
    /** Lets the heartbeats of one check share a round trip. */
    private static final long GATHER_NANOS = Duration.ofMillis(5).toNanos();

    private static final long RETRY_NANOS = Duration.ofMillis(200).toNanos();
    private static final byte[] NO_EVENT = {};

    private final Site site;
    private final Claimed job;
    private final Time time;
    private final Supplier<byte[]> progressEvent;
    /** The last progress, if Redis has not recorded it. */
    private final AtomicReference<Integer> unsent = new AtomicReference<>();
    /** {@link Time#nanoTime} before the last call that began or extended the job. */
    private volatile long confirmed;

    private volatile boolean beating;
    /** Whether Redis has refused an extension, or the job has left this process. */
    private volatile boolean ended;

    JobLease(Site site, Claimed job, Time time, long confirmed, Supplier<byte[]> progressEvent) {
        this.site = site;
        this.job = job;
        this.time = time;
        this.confirmed = confirmed;
        this.progressEvent = progressEvent;
    }

    /** Returns whether another worker has the job, or may have it because a heartbeat is overdue. */
    boolean isLost() {
        return ended || (beating && nanosLeft() <= 0);
    }

    private long nanos() {
        return site.policy().visibilityTimeout().toNanos();
    }

    private long nanosLeft() {
        return confirmed + nanos() - time.nanoTime();
    }

    /**
     * Extends the lease, or leaves that to the heartbeat. Returns false if another worker has the job.
     *
     * @param percent the progress, or null
     * @throws RedisUnavailableException only after the lease has expired
     */
    boolean extend(Integer percent) {
        Integer earlier = unsent.getAndSet(null);
        Integer latest = percent == null ? earlier : percent;
        long before = time.nanoTime();
        try {
            // The other half of the lease is left to the handler.
            return note(site.store().redis().evalWithin(extension(latest), Duration.ofNanos(nanosLeft() / 2)), before);
        } catch (RedisUnavailableException e) {
            if (nanosLeft() <= 0) {
                throw e;
            }
            unsent.set(latest);
            return true;
        }
    }

    boolean needsHeartbeat() {
        return wantsHeartbeat(nanos() / 3);
    }

    /** Sends a heartbeat in the background if one is needed now or soon, so that jobs of different ages share round trips. */
    void joinHeartbeat(ScheduledCalls calls) {
        if (wantsHeartbeat(nanos() / 6)) {
            calls.add(site.store().redis(), GATHER_NANOS, new Heartbeat());
        }
    }

    private boolean wantsHeartbeat(long afterNanos) {
        return !beating && !ended && (time.nanoTime() - confirmed >= afterNanos || unsent.get() != null);
    }

    /** Sends no more heartbeats. */
    void end() {
        ended = true;
    }

    private ScriptCall extension(Integer percent) {
        byte[] event = percent == null ? NO_EVENT : progressEvent.get();
        return site.store().extension(job, site.policy().visibilityTimeout(), percent, event);
    }

    private synchronized boolean note(Object reply, long before) {
        if (!isOne(reply)) {
            ended = true;
        } else if (before - confirmed > 0) {
            confirmed = before;
        }
        return isOne(reply);
    }

    /** One heartbeat, which is repeated until Redis answers it. */
    private final class Heartbeat extends ScheduledCalls.Task {
        private long before;
        private Integer percent;

        Heartbeat() {
            beating = true;
        }

        @Override
        protected ScriptCall call() {
            before = time.nanoTime();
            percent = unsent.get();
            return ended ? null : extension(percent);
        }

        @Override
        protected long onReply(Object reply) {
            if (reply instanceof RedisUnavailableException e) {
                LOG.debug("the heartbeat of job {} failed, retrying", Masks.jobId(job.id()), e);
                return RETRY_NANOS;
            }
            note(reply, before);
            unsent.updateAndGet(latest -> Objects.equals(latest, percent) ? null : latest);
            beating = false;
            return -1;
        }
    }
}
