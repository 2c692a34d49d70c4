package io.redtier.runtime.cache.handle;

import io.redtier.runtime.AsyncCache;
import io.redtier.runtime.AsyncCacheLoader;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.CacheMeters;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheSnapshots;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.CacheWorkers;
import io.redtier.runtime.cache.fill.AsyncLoads;
import io.redtier.runtime.cache.fill.GatedCalls;
import io.redtier.runtime.cache.fill.KeyFill;
import io.redtier.runtime.cache.fill.LoadContexts;
import io.redtier.runtime.cache.fill.Miss;
import io.redtier.runtime.cache.fill.Refresher;
import io.redtier.runtime.cache.fill.SharedLoad;
import io.redtier.runtime.cache.fill.SplitCall;
import io.redtier.runtime.cache.format.LabeledCodec;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.entry.EntryScope;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.policy.PolicyStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one cache in their encoded form, for the integrations with frameworks. The caller decodes an entry and
 * then says whether it was a hit. The near cache holds encoded entries, so callers never share a mutable value. Loaders
 * that return null store nothing. Thread-safe.
 */
public final class LabeledCache {
    private final CacheMeters meters;
    private final CacheSnapshots<LabeledEntry> snapshots;
    private final AsyncOperations operations;
    private final AsyncLoads loads;
    /** Refreshes in the thread of the caller, whose context the method may need. */
    private final Refresher refresher = new Refresher(Runnable::run, AppContext.plain());

    private final PolicyCache<LabeledEntry> blocking;
    private final AsyncPolicyCache<LabeledEntry> async;
    private final GatedCalls gatedCalls;

    public LabeledCache(
            String name,
            PolicyStore policies,
            EntryScope registry,
            CacheWorkers workers,
            AsyncOperations operations,
            Time time) {
        this.meters = new CacheMeters(registry, workers.notCached(), true);
        CacheMeters withoutHits = new CacheMeters(registry, workers.notCached(), false);
        this.snapshots = new CacheSnapshots<>(name, new LabeledCodec(), policies, withoutHits, workers, time);
        this.operations = operations;
        this.loads = new AsyncLoads(operations);
        this.blocking = new PolicyCache<>(name, null, withoutHits, snapshots, refresher, workers);
        this.async = blocking.asyncView(operations);
        this.gatedCalls = new GatedCalls(snapshots.origin(), operations);
    }

    /** Returns the cache for whole operations; it has no fields to read. */
    public Cache<LabeledEntry> blocking() {
        return blocking;
    }

    /** Returns the cache for callers that must not block. Loaders run in threads of the library. */
    public AsyncCache<LabeledEntry> async() {
        return async;
    }

    /** Performs {@link AsyncOperations#continueForCaller}. */
    public <T> CompletableFuture<T> continueForCaller(CompletionStage<T> stage, Predicate<T> needsContext) {
        return operations.continueForCaller(stage.toCompletableFuture(), needsContext);
    }

    /** Returns the way to run a method without stampede protection. */
    public GatedCalls gatedCalls() {
        return gatedCalls;
    }

    /** Returns the stale entry that the policy allows instead of a rejected load, or null. */
    public @Nullable Lookup<LabeledEntry> stale(String key) {
        CacheSnapshot<LabeledEntry> snapshot = snapshots.readable();
        return snapshot == null ? null : snapshot.stale(key);
    }

    /** Returns whether the policy document names this cache. */
    public boolean hasPolicy() {
        return snapshots.current() != null;
    }

    /** As {@link #hasPolicy}, for a put or an eviction. Records that a cache without a policy has missed the change. */
    public boolean receivesChange() {
        return snapshots.forChange() != null;
    }

    /** Returns whether entries are read and stored: the cache has a policy and is not suspended. */
    public boolean isActive() {
        return snapshots.readable() != null;
    }

    /**
     * Returns the cached entry, or null.
     *
     * @throws RedisUnavailableException only with {@code onRedisFailure: Fail}
     */
    public @Nullable Lookup<LabeledEntry> find(String key) {
        CacheSnapshot<LabeledEntry> snapshot = snapshots.readable();
        Lookup<LabeledEntry> near = snapshot == null ? null : snapshot.nearHit(key);
        if (snapshot == null || near != null) {
            return near;
        }
        try {
            return lookup(read(snapshot, key, snapshot.policy().readFrom()));
        } catch (RedisUnavailableException e) {
            snapshot.failIfConfigured(e);
            return snapshot.stale(key);
        }
    }

    static Decoded<LabeledEntry> read(CacheSnapshot<LabeledEntry> snapshot, String key, ReadFrom from) {
        CacheStore store = snapshot.store(key);
        NearCache.Mark mark = snapshot.mark(key);
        return kept(snapshot, key, store, mark, snapshot.read(store, from));
    }

    private static Decoded<LabeledEntry> kept(
            CacheSnapshot<LabeledEntry> snapshot,
            String key,
            CacheStore store,
            NearCache.Mark mark,
            List<byte[]> parts) {
        Decoded<LabeledEntry> found = snapshot.decode(store, parts);
        if (found != null) {
            snapshot.keepNear(key, store, mark, found);
        }
        return found;
    }

    private static @Nullable Lookup<LabeledEntry> lookup(Decoded<LabeledEntry> found) {
        return found == null ? null : CacheSnapshot.lookup(found);
    }

    /** As {@link #find}, without blocking. */
    public CompletableFuture<Lookup<LabeledEntry>> findAsync(String key) {
        return operations.run(() -> {
            CacheSnapshot<LabeledEntry> snapshot = snapshots.readable();
            Lookup<LabeledEntry> near = snapshot == null ? null : snapshot.nearHit(key);
            if (snapshot == null || near != null) {
                return CompletableFuture.completedFuture(near);
            }
            CacheStore store = snapshot.store(key);
            NearCache.Mark mark = snapshot.mark(key);
            ReadFrom from = snapshot.policy().readFrom();
            CompletableFuture<Void> generation = snapshot.refresh(operations, from);
            return operations
                    .calls()
                    .read(snapshot.redis(), from, store.valueKey(), store.hash())
                    .thenCombine(generation, (parts, refreshed) -> lookup(kept(snapshot, key, store, mark, parts)))
                    .exceptionally(failure -> {
                        if (!(AsyncOperations.cause(failure) instanceof RedisUnavailableException e)) {
                            throw new CompletionException(AsyncOperations.cause(failure));
                        }
                        snapshot.failIfConfigured(e);
                        return snapshot.stale(key);
                    });
        });
    }

    /**
     * As {@link AsyncCache#get}, but blocks for up to two round trips so that the loader starts in the calling thread. A
     * caller that has to wait for another load does so without blocking.
     */
    public CompletionStage<Lookup<LabeledEntry>> getInCallingThread(String key, AsyncCacheLoader<LabeledEntry> loader) {
        CacheSnapshot<LabeledEntry> snapshot = snapshots.readable();
        Lookup<LabeledEntry> near = snapshot == null ? null : snapshot.nearHit(key);
        if (near != null) {
            return CompletableFuture.completedFuture(near);
        }
        Miss<LabeledEntry> miss = new Miss<>(snapshots.origin(), snapshot, key, Caller.now());
        if (snapshot == null) {
            return load(miss, miss::join, loader);
        }
        try {
            Decoded<LabeledEntry> found = read(snapshot, key, snapshot.policy().readFrom());
            if (found != null) {
                refreshIfDue(snapshot, key, found, loader);
                return CompletableFuture.completedFuture(lookup(found));
            }
        } catch (RedisUnavailableException e) {
            snapshot.failIfConfigured(e);
            return load(miss, () -> miss.withoutRedis(e), loader);
        }
        return load(miss, miss::joinAndAsk, loader);
    }

    private void refreshIfDue(
            CacheSnapshot<LabeledEntry> snapshot,
            String key,
            Decoded<LabeledEntry> found,
            AsyncCacheLoader<LabeledEntry> loader) {
        Refresher.Due due = Refresher.due(snapshot, found.metadata());
        KeyFill<LabeledEntry> fill =
                due == null ? null : refresher.tryBegin(snapshot, key, due, KeyFill.Runner.LIBRARY);
        if (fill != null) {
            Future<?> unused = loads.run(fill, loader, LoadContexts.none(operations));
        }
    }

    private CompletionStage<Lookup<LabeledEntry>> load(
            Miss<LabeledEntry> miss, Supplier<Miss.Next<LabeledEntry>> first, AsyncCacheLoader<LabeledEntry> loader) {
        return operations.run(() -> loads.load(miss, first, loader));
    }

    /** Begins a call with stampede protection whose caller runs the method itself; null if the cache is not active. */
    public @Nullable SplitCall beginCall(String key) {
        CacheSnapshot<LabeledEntry> snapshot = snapshots.readable();
        return snapshot == null ? null : new SplitCall(snapshot, key, refresher);
    }

    /** Returns whether the current thread runs a method whose result replaces the stored value of a key. */
    public boolean isReplacing(String key) {
        return snapshots.origin().loads().isReplacing(key);
    }

    /** Reports a miss to which the policy's {@code staleIfError}, if any, cannot apply. */
    public void reportUnprotectedMiss() {
        CacheSnapshot<LabeledEntry> snapshot = snapshots.readable();
        if (snapshot != null && snapshot.policy().staleIfError() != null) {
            meters.report("staleIfError needs sync = true for some calls, such as asynchronous calls and calls in a"
                    + " transaction; use @Cacheable(sync = true)");
        }
    }

    /** Begins a load that neither waits for others nor makes them wait. */
    public SharedLoad beginLoad(String key) {
        return SharedLoad.begin(snapshots.readable(), key);
    }

    /** As {@link #beginLoad}, without blocking. */
    public CompletableFuture<SharedLoad> beginLoadAsync(String key) {
        return operations.run(() -> SharedLoad.begin(snapshots.readable(), key, operations.calls()));
    }

    /** Returns exclusive access to an entry; null if the cache is not active. */
    public @Nullable ExclusiveEntry exclusive(String key) {
        CacheSnapshot<LabeledEntry> snapshot = snapshots.readable();
        return snapshot == null ? null : new ExclusiveEntry(snapshot, key);
    }

    /** Counts an entry that was served. */
    public void countHit(Lookup<LabeledEntry> found) {
        if (!found.isHit()) {
            // It was counted as shared.
            return;
        }
        meters.count(
                switch (found.source()) {
                    case NEAR_HIT -> Event.NEAR_HIT;
                    case STALE -> Event.STALE;
                    default -> found.value().isAbsence() ? Event.NEGATIVE_HIT : Event.HIT;
                });
    }

    /** Counts an entry that belongs to another key or type, or is not authentic. */
    public void countMismatch() {
        meters.count(Event.MISMATCH);
    }

    /** Counts a call that went to its method without the cache. */
    public void countBypass() {
        meters.count(Event.BYPASS);
    }

    /** Counts and reports a value that cannot be stored whole. */
    public void reportUnstorable(String reason) {
        meters.notCached(Event.UNSTORABLE, reason);
    }

    /** Counts and reports a key that other instances could not recognize. */
    public void reportUnstableKey(String reason) {
        meters.notCached(Event.UNSTABLE_KEY, reason);
    }
}
