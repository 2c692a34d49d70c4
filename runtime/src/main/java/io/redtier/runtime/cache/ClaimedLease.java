package io.redtier.runtime.cache;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.proxy.CacheLease;
import java.time.Duration;
import java.util.Collection;

/** The lease of a caller that runs a load itself. Its end passes the outcome to the callers that wait in this process. Thread-safe. */
public final class ClaimedLease<T> implements CacheLease<T> {

    private final Miss<T> miss;
    private final Load load;
    private final CacheLease<T> inRedis;

    private ClaimedLease(Miss<T> miss, Load load, CacheLease<T> inRedis) {
        this.miss = miss;
        this.load = load;
        this.inRedis = inRedis;
    }

    /** @param background whether no caller waits for the value, so that the load counts as a refresh */
    static <T> ClaimedLease<T> of(Miss<T> miss, Load load, boolean background) {
        load.expireAfterLease();
        if (!miss.writes()) {
            miss.origin().meters().count(CacheMeters.Event.BYPASS);
            return new ClaimedLease<>(miss, load, null);
        }
        return new ClaimedLease<>(miss, load, new HeldLease<>(miss.lease(), background, System.nanoTime(), true));
    }

    /** Returns whether only this process knows the lease, so that the value is not stored. */
    public boolean isLocal() {
        return inRedis == null;
    }

    @Override
    public boolean store(T value, Duration atMost) {
        load.freeSlot();
        try {
            boolean stored = inRedis != null && inRedis.store(value, atMost);
            miss.share(load, value, stored);
            return stored;
        } finally {
            load.abandon();
        }
    }

    @Override
    public boolean storeAt(String key, T value, Duration kept) {
        return inRedis != null && inRedis.storeAt(key, value, kept);
    }

    @Override
    public void release() {
        end(load::abandon);
    }

    /** As {@link #release}, for a lease that has not reached its caller. */
    public void decline() {
        end(load::decline);
    }

    /** As {@link #release}, for a load that failed. Callers that have shared two failed loads get this failure. */
    public void fail(RuntimeException cause) {
        if (miss.failed(cause)) {
            removeStale();
        }
        end(() -> load.fail(cause));
    }

    /** Returns the stored value that {@code staleIfError} allows after {@link #fail}, or null. */
    public Lookup<T> lastGood() {
        return reloads() ? miss.stale().read() : null;
    }

    /** As {@link #lastGood()}, with another limit of decompression. */
    public Lookup<T> lastGood(UnpackLimit limit) {
        return reloads() ? new StaleValue<>(miss.stale().snapshot().unpacking(limit), miss.key()).read() : null;
    }

    /** Returns whether the load replaces a stale value. */
    public boolean reloads() {
        return miss.reloads();
    }

    private void removeStale() {
        if (reloads() && miss.writes()) {
            miss.lease().remove();
        }
    }

    /** As {@link #release}, for a value that cannot be passed on. It removes a stale value, and the waiting callers run their own loads. */
    public void releaseUnshared() {
        removeStale();
        end(() -> {
            load.stopSharing();
            load.abandon();
        });
    }

    private void end(Runnable outcome) {
        if (reloads()) {
            miss.stale().endWithoutLease();
        }
        load.freeSlot();
        try {
            if (inRedis != null) {
                inRedis.release();
            }
        } finally {
            outcome.run();
        }
    }

    @Override
    public CacheLease<T> tagged(Collection<String> tags) {
        return inRedis == null ? this : new ClaimedLease<>(miss, load, inRedis.tagged(tags));
    }

    @Override
    public boolean isInvalidated(Collection<String> tags) {
        return inRedis != null && inRedis.isInvalidated(tags);
    }
}
