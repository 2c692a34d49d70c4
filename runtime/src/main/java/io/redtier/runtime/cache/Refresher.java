package io.redtier.runtime.cache;

import io.redtier.runtime.CacheLoader;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.context.CapturedContext;
import io.redtier.runtime.context.FailureText;
import io.redtier.runtime.load.CacheLoads;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.mask.Masks;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refreshes values of one cache in the background before they expire, each in one process at a time. The reader's
 * clock only suggests a refresh: Redis decides by the remaining ttl. Thread-safe.
 */
final class Refresher {
    private static final Logger LOG = LoggerFactory.getLogger(Refresher.class);

    private final Executor executor;
    private final AppContext app;
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean warned = new AtomicBoolean();

    /**
     * @param executor where loaders run; may reject
     * @param app      captures the reader's context for the executor's thread
     */
    Refresher(Executor executor, AppContext app) {
        this.app = app;
        this.executor = executor;
    }

    /** Refreshes a value that was just served, if it is due. */
    <T> void refreshIfDue(CacheSnapshot<T> snapshot, String key, Decoded<T> served, CacheLoader<? extends T> loader) {
        if (served.value() != null) {
            refreshIfDue(snapshot, key, served.metadata(), loader);
        }
    }

    /** As above, for a value of which one field was served. */
    <T> void refreshIfDue(
            CacheSnapshot<T> snapshot, String key, EntryMetadata metadata, CacheLoader<? extends T> loader) {
        long left = begin(snapshot, key, metadata);
        if (left < 0) {
            return;
        }
        // Captured only after the executor has accepted the task, which then applies it.
        CompletableFuture<CapturedContext> context =
                app.propagates() ? new CompletableFuture<>() : CompletableFuture.completedFuture(CapturedContext.NONE);
        try {
            executor.execute(() -> {
                try {
                    context.join().run(() -> refresh(snapshot, key, left, loader));
                } catch (RuntimeException e) {
                    failed(snapshot, e);
                } finally {
                    end(key);
                }
            });
            context.complete(app.captureForRefresh());
        } catch (RejectedExecutionException e) {
            end(key);
            snapshot.meters().count(Event.REFRESH_REJECTED);
        }
    }

    /**
     * Begins a refresh if one is due and none of this key is under way; {@link #end} must follow.
     *
     * @return with at most so many ms left the value is to be refreshed; below 0: not now
     */
    long begin(CacheSnapshot<?> snapshot, String key, EntryMetadata metadata) {
        if (metadata.expiresAt() == 0 || !EarlyRefresh.isActive(snapshot.policy())) {
            return -1;
        }
        double random = 1 - ThreadLocalRandom.current().nextDouble();
        long left = EarlyRefresh.leftMillis(snapshot.policy(), metadata.loadMillis(), random);
        return metadata.expiresAt() - snapshot.clock().millis() > left
                        || snapshot.isAtReserve(snapshot.store(key))
                        || !running.add(key)
                ? -1
                : left;
    }

    void end(String key) {
        running.remove(key);
    }

    private <T> void refresh(CacheSnapshot<T> snapshot, String key, long left, CacheLoader<? extends T> loader) {
        Load load = tryStart(snapshot, key);
        if (load == null) {
            return;
        }
        try {
            LeasedLoad<T> lease = LeasedLoad.of(snapshot, key);
            if (lease.store().takeLeaseToRefresh(lease.owner(), snapshot.lease(), left)) {
                BlockingLoads.lead(Miss.refreshing(lease), load, loader);
                snapshot.meters().count(Event.REFRESH);
            }
            warned.set(false);
        } finally {
            load.abandon();
        }
    }

    /** Returns the load of a refresh; null if it gives way to callers. */
    static Load tryStart(CacheSnapshot<?> snapshot, String key) {
        CacheLoads loads = snapshot.origin().loads();
        if (loads.isRunning(key)) {
            return null;
        }
        Load load = loads.tryRefresh(key);
        if (load == null) {
            snapshot.meters().count(Event.REFRESH_REJECTED);
        }
        return load;
    }

    void failed(CacheSnapshot<?> snapshot, Throwable cause) {
        snapshot.meters().count(Event.REFRESH_FAILED);
        if (warned.compareAndSet(false, true)) {
            LOG.warn(
                    "cache \"{}\" could not refresh a value; the old value is served until it expires: {}",
                    snapshot.name(),
                    Masks.text(FailureText.of(cause)));
        }
    }
}
