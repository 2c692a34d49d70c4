package io.redtier.runtime.queue;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.queue.StreamQueue.Site;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks and extends the visibility timeout of a running job. Thread-safe. */
final class JobLease {
    private static final Logger LOG = LoggerFactory.getLogger(JobLease.class);

    private final Site site;
    private final Claimed job;
    private final Supplier<byte[]> progressEvent;
    /** The last extension, if Redis has not recorded it. */
    private final AtomicReference<Extension> unsent = new AtomicReference<>();
    /** {@link System#nanoTime} before the last call that began or extended the job. */
    private volatile long confirmed;

    private record Extension(Integer percent) {}

    JobLease(Site site, Claimed job, long confirmed, Supplier<byte[]> progressEvent) {
        this.site = site;
        this.job = job;
        this.confirmed = confirmed;
        this.progressEvent = progressEvent;
    }

    boolean hasExpired() {
        return nanosLeft() <= 0;
    }

    private long nanosLeft() {
        return confirmed + site.policy().visibilityTimeout().toNanos() - System.nanoTime();
    }

    /**
     * Extends the lease, or leaves that to {@link #retryUnsent}. Returns false if another worker has the job.
     *
     * @param percent the progress, or null
     * @throws RedisUnavailableException only after the lease has expired
     */
    boolean extend(Integer percent) {
        Extension earlier = unsent.getAndSet(null);
        Extension extension = percent == null && earlier != null ? earlier : new Extension(percent);
        try {
            // The other half of the lease is left to the handler.
            return send(extension, Duration.ofNanos(nanosLeft() / 2));
        } catch (RedisUnavailableException e) {
            if (hasExpired()) {
                throw e;
            }
            unsent.set(extension);
            return true;
        }
    }

    boolean hasUnsent() {
        return unsent.get() != null;
    }

    /** Tries once to send the extension that Redis has not recorded. */
    void retryUnsent() {
        Extension extension = unsent.get();
        try {
            if (extension != null) {
                send(extension, Duration.ZERO);
                unsent.compareAndSet(extension, null);
            }
        } catch (RedisUnavailableException e) {
            LOG.debug("job {} could not be extended yet", Masks.jobId(job.id()), e);
        }
    }

    private boolean send(Extension extension, Duration maxWait) {
        long before = System.nanoTime();
        Duration timeout = site.policy().visibilityTimeout();
        boolean held = site.store().extend(job, timeout, extension.percent(), progressEvent.get(), maxWait);
        if (held) {
            confirmed = before;
        }
        return held;
    }
}
