package io.redtier.runtime.cache.fill;

import io.redtier.runtime.CacheLoader;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.CacheWorkers;
import io.redtier.runtime.cache.EarlyRefresh;
import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.context.CapturedContext;
import io.redtier.runtime.context.FailureText;
import io.redtier.runtime.load.CacheLoads;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Outcome;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.redis.script.ScriptValues;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refreshes values of one cache in the background before they expire, each in one process at a time. The reader's
 * clock only suggests a refresh: Redis decides by the remaining ttl. Thread-safe.
 */
public final class Refresher {
    private static final Logger LOG = LoggerFactory.getLogger(Refresher.class);

    private final Executor executor;
    private final AppContext app;

    /** The keys that have a task in the executor. */
    private final Set<String> submitted = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean warned = new AtomicBoolean();

    /** A value is to be refreshed if Redis keeps it for at most this time. */
    public record Due(long leftMillis) {
        public static final Due NOW = new Due(Long.MAX_VALUE);
    }

    /**
     * @param executor where loaders run; may reject
     * @param app      captures the reader's context for the executor's thread
     */
    public Refresher(Executor executor, AppContext app) {
        this.app = app;
        this.executor = executor;
    }

    public static Refresher inBackground(CacheWorkers workers) {
        return new Refresher(workers.refreshes(), workers.app());
    }

    /** Returns null unless a value that was just read is due. */
    public static @Nullable Due due(CacheSnapshot<?> snapshot, EntryMetadata metadata) {
        if (metadata.expiresAt() == 0 || !EarlyRefresh.isActive(snapshot.policy())) {
            return null;
        }
        double random = 1 - ThreadLocalRandom.current().nextDouble();
        long left = EarlyRefresh.leftMillis(snapshot.policy(), metadata.loadMillis(), random);
        return metadata.expiresAt() - snapshot.clock().millis() <= left ? new Due(left) : null;
    }

    /** Refreshes a value that was just served, if it is due. */
    public <T> void refreshIfDue(
            CacheSnapshot<T> snapshot, String key, Decoded<T> served, CacheLoader<? extends T> loader) {
        if (served.value() != null) {
            refreshIfDue(snapshot, key, served.metadata(), loader);
        }
    }

    /** As above, for a value of which one field was served. */
    public <T> void refreshIfDue(
            CacheSnapshot<T> snapshot, String key, EntryMetadata metadata, CacheLoader<? extends T> loader) {
        Due due = due(snapshot, metadata);
        if (due == null || snapshot.isAtReserve(snapshot.store(key)) || !submitted.add(key)) {
            return;
        }
        // Captured only after the executor has accepted the task, which then applies it.
        CompletableFuture<CapturedContext> context =
                app.propagates() ? new CompletableFuture<>() : CompletableFuture.completedFuture(CapturedContext.NONE);
        try {
            executor.execute(() -> refresh(snapshot, key, due, loader, context.join()));
            context.complete(app.captureForRefresh());
        } catch (RejectedExecutionException e) {
            submitted.remove(key);
            snapshot.meters().count(Event.REFRESH_REJECTED);
        }
    }

    private <T> void refresh(
            CacheSnapshot<T> snapshot, String key, Due due, CacheLoader<? extends T> loader, CapturedContext context) {
        AtomicBoolean begun = new AtomicBoolean();
        try {
            context.run(() -> {
                KeyFill<T> fill = tryBegin(snapshot, key, due, KeyFill.Runner.LIBRARY);
                if (fill != null) {
                    begun.set(true);
                    BlockingLoads.run(fill, loader);
                }
            });
        } catch (RuntimeException e) {
            // A fill reports its own failure.
            if (!begun.get()) {
                failed(snapshot, e);
            }
        } finally {
            submitted.remove(key);
        }
    }

    /** Begins a refresh in the calling thread. Returns null if it gets no slot or no lease. */
    public <T> @Nullable KeyFill<T> tryBegin(CacheSnapshot<T> snapshot, String key, Due due, KeyFill.Runner runner) {
        Load load = tryStart(snapshot, key);
        if (load == null) {
            return null;
        }
        KeyFill<T> fill = null;
        try {
            LeasedLoad<T> lease = LeasedLoad.of(snapshot, key);
            if (lease.store().takeLeaseToRefresh(lease.owner(), snapshot.lease(), due.leftMillis())) {
                fill = begin(lease, load, runner);
            }
        } catch (RedisUnavailableException e) {
            failed(snapshot, e);
        } finally {
            if (fill == null) {
                load.abandon();
            }
        }
        return fill;
    }

    /** As {@link #tryBegin}, without blocking. The future completes when {@code run} has finished the fill, if there is one. */
    <T> CompletableFuture<?> refresh(
            CacheSnapshot<T> snapshot,
            String key,
            Due due,
            AsyncOperations operations,
            Function<KeyFill<T>, CompletableFuture<?>> run) {
        Load load = tryStart(snapshot, key);
        if (load == null) {
            return CompletableFuture.completedFuture(null);
        }
        LeasedLoad<T> lease = LeasedLoad.of(snapshot, key);
        ScriptBatch.Call request = lease.store().refreshCall(lease.owner(), snapshot.lease(), due.leftMillis());
        return operations
                .run(() -> lease.store()
                        .eval(operations.calls(), CacheStore.REFRESH, request)
                        .thenCompose(granted -> ScriptValues.isOne(granted)
                                ? run.apply(begin(lease, load, KeyFill.Runner.LIBRARY))
                                        .<Void>handle((loaded, reported) -> null)
                                : CompletableFuture.<Void>completedFuture(null)))
                .whenComplete((done, failure) -> {
                    load.abandon();
                    if (failure != null) {
                        failed(snapshot, failure);
                    }
                });
    }

    /** Returns null if the key is being loaded, callers need the slots, or Redis has no room for the new value. */
    private static @Nullable Load tryStart(CacheSnapshot<?> snapshot, String key) {
        CacheLoads loads = snapshot.origin().loads();
        if (loads.isRunning(key) || snapshot.isAtReserve(snapshot.store(key))) {
            return null;
        }
        Load load = loads.tryRefresh(key);
        if (load == null && !loads.isRunning(key)) {
            snapshot.meters().count(Event.REFRESH_REJECTED);
        }
        return load;
    }

    private <T> KeyFill<T> begin(LeasedLoad<T> lease, Load load, KeyFill.Runner runner) {
        return new KeyFill<>(
                KeyFill.Entry.of(lease.snapshot(), lease.key()),
                load,
                new Lease.Granted<>(lease.refreshing()),
                new KeyFill.Purpose.Refresh(this),
                runner);
    }

    /** Counts a refresh. Only the first failure since the last new value is logged. */
    void ended(CacheSnapshot<?> snapshot, Outcome<?> outcome) {
        if (outcome instanceof Outcome.Failed<?> failed) {
            failed(snapshot, failed.cause());
            return;
        }
        if (outcome instanceof Outcome.Value) {
            warned.set(false);
        }
        snapshot.meters().count(Event.REFRESH);
    }

    private void failed(CacheSnapshot<?> snapshot, Throwable cause) {
        snapshot.meters().count(Event.REFRESH_FAILED);
        if (warned.compareAndSet(false, true)) {
            LOG.warn(
                    "cache \"{}\" could not refresh a value; the old value is served until it expires: {}",
                    snapshot.name(),
                    Masks.text(FailureText.of(cause)));
        }
    }
}
