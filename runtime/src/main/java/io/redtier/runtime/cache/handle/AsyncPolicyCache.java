package io.redtier.runtime.cache.handle;

import io.redtier.runtime.AsyncCacheLoader;
import io.redtier.runtime.CacheExpiry;
import io.redtier.runtime.CacheTagger;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.CacheMeters;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.CacheVersion;
import io.redtier.runtime.cache.Change;
import io.redtier.runtime.cache.EarlyRefresh;
import io.redtier.runtime.cache.EntryEncoder;
import io.redtier.runtime.cache.InvalidationListener;
import io.redtier.runtime.cache.RecordedStores;
import io.redtier.runtime.cache.SnapshotSource;
import io.redtier.runtime.cache.Tagging;
import io.redtier.runtime.cache.ValueWrite;
import io.redtier.runtime.cache.fill.AsyncLoads;
import io.redtier.runtime.cache.fill.ClaimedLease;
import io.redtier.runtime.cache.fill.LoadContexts;
import io.redtier.runtime.cache.fill.Miss;
import io.redtier.runtime.cache.fill.Refresher;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.proxy.ProxyCache;
import io.redtier.runtime.redis.KeyLength;
import io.redtier.runtime.tag.TagLogs;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Reads and writes the cache of a {@link PolicyCache} for callers that hold no thread while they wait. */
final class AsyncPolicyCache<T> implements ProxyCache<T> {
    private final String name;
    private final SnapshotSource<T> snapshots;
    private final Refresher refresher;
    private final CacheMeters meters;
    private final AsyncOperations operations;
    private final AsyncLoads loads;
    private final TagLogs tagLogs;

    /** Both are null after a miss. */
    private record ReadResult<V>(Lookup<V> found, Throwable failure) {}

    AsyncPolicyCache(
            String name,
            SnapshotSource<T> snapshots,
            Refresher refresher,
            CacheMeters meters,
            AsyncOperations operations,
            TagLogs tagLogs) {
        this.name = name;
        this.snapshots = snapshots;
        this.refresher = refresher;
        this.meters = meters;
        this.operations = operations;
        this.loads = new AsyncLoads(operations);
        this.tagLogs = tagLogs;
    }

    private AsyncPolicyCache(AsyncPolicyCache<T> cache, SnapshotSource<T> snapshots) {
        this.name = cache.name;
        this.snapshots = snapshots;
        this.refresher = cache.refresher;
        this.meters = cache.meters;
        this.operations = cache.operations;
        this.loads = cache.loads;
        this.tagLogs = cache.tagLogs;
    }

    @Override
    public CompletionStage<Lookup<T>> get(String key, AsyncCacheLoader<? extends T> loader) {
        return operations.run(() -> {
            KeyLength.check("cache", name, key);
            CacheSnapshot<T> snapshot = snapshots.readable();
            if (snapshot == null) {
                Miss<T> miss = new Miss<>(snapshots.origin(), null, key, Caller.now());
                return loads.load(miss, miss::join, loader);
            }
            Lookup<T> near = snapshot.nearHit(key);
            if (near != null) {
                return CompletableFuture.completedFuture(near);
            }
            Caller caller = Caller.now();
            return LoadContexts.forCall(
                    operations, snapshot, false, contexts -> readOrLoad(snapshot, key, caller, loader, contexts));
        });
    }

    private CompletableFuture<Lookup<T>> readOrLoad(
            CacheSnapshot<T> snapshot,
            String key,
            Caller caller,
            AsyncCacheLoader<? extends T> loader,
            LoadContexts contexts) {
        return read(snapshot, key, loader).handle(ReadResult<T>::new).thenCompose(read -> {
            if (read.found() != null) {
                return CompletableFuture.completedFuture(read.found());
            }
            Miss<T> miss = Miss.of(snapshot, key, caller);
            return loads.load(miss, () -> begin(miss, read.failure()), loader, contexts);
        });
    }

    /** @param failure of the call to Redis before the miss, or null */
    private static <T> Miss.Next<T> begin(Miss<T> miss, Throwable failure) {
        return failure == null ? miss.join() : miss.withoutRedis(AsyncLoads.unavailable(failure));
    }

    /** Gives null for a miss. */
    private CompletableFuture<Lookup<T>> read(
            CacheSnapshot<T> snapshot, String key, AsyncCacheLoader<? extends T> loader) {
        CacheStore store = snapshot.store(key);
        NearCache.Mark mark = snapshot.mark(key);
        LoadContexts ofRefresh = EarlyRefresh.isActive(snapshot.policy())
                ? LoadContexts.of(operations, snapshot)
                : LoadContexts.none(operations);
        CompletableFuture<Void> generation =
                snapshot.refresh(operations, snapshot.policy().readFrom());
        CompletableFuture<Lookup<T>> read = operations
                .calls()
                .read(snapshot.redis(), snapshot.policy().readFrom(), store.valueKey(), store.hash())
                .thenCombine(generation, (parts, refreshed) -> {
                    Decoded<T> found = snapshot.decode(store, parts);
                    if (found != null) {
                        snapshot.keepNear(key, store, mark, found);
                    }
                    return found;
                })
                .whenComplete(
                        (found, failure) -> loads.refreshIfDue(refresher, snapshot, key, found, loader, ofRefresh))
                .thenApply(found -> found == null ? null : snapshot.hit(found));
        ofRefresh.capture(operations.app()::captureForRefresh);
        return read;
    }

    @Override
    public CompletionStage<CacheSteps.Claim<T>> claim(String key) {
        return operations.run(() -> claim(key, Caller.now()), unwanted -> {
            if (unwanted.lease() instanceof ClaimedLease<T> lease) {
                lease.decline();
            }
        });
    }

    private CompletableFuture<CacheSteps.Claim<T>> claim(String key, Caller caller) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.readable();
        Miss<T> miss = new Miss<>(snapshots.origin(), snapshot, key, caller);
        if (snapshot != null) {
            return snapshot.refresh(operations, snapshot.policy().readFrom())
                    .handle((refreshed, failure) -> failure)
                    .thenCompose(failure -> loads.claim(miss, () -> begin(miss, failure)));
        }
        if (snapshots.origin().loads().isLimited()) {
            return loads.claim(miss, miss::join);
        }
        meters.count(CacheMeters.Event.BYPASS);
        return CompletableFuture.completedFuture(new CacheSteps.Claim<>(null, null));
    }

    @Override
    public CompletionStage<Boolean> put(String key, T value) {
        return operations.run(() -> {
            KeyLength.check("cache", name, key);
            CacheSnapshot<T> snapshot = snapshots.forChange();
            if (snapshot == null) {
                return CompletableFuture.completedFuture(false);
            }
            CompletableFuture<Long> tagPosition = snapshot.tagging().latestPosition();
            CompletableFuture<Void> refresh = snapshot.refresh(operations, ReadFrom.Primary);
            // An invalidation must also wait for a put that is still waiting for the generation.
            Runnable ended = snapshot.pending().puts().begin(key);
            return operations
                    .continueForCaller(refresh.exceptionally(unavailable -> null), refreshed -> true)
                    .thenCompose(refreshed -> put(snapshot, key, value, tagPosition.join()))
                    .whenComplete((stored, failure) -> ended.run());
        });
    }

    private CompletableFuture<Boolean> put(CacheSnapshot<T> snapshot, String key, T value, long tagPosition) {
        CacheVersion version = new CacheVersion(snapshot.generations().current(), tagPosition);
        EncodedEntry<T> encoded = EntryEncoder.encode(snapshot, key, value, version, meters.lastLoadMillis());
        CacheStore store = snapshot.store(key);
        AtomicBoolean stored = new AtomicBoolean(value == null);
        Supplier<CompletableFuture<Void>> call = () -> encoded == null
                ? store.eval(operations.calls(), CacheStore.INVALIDATE, store.invalidateCall())
                        .thenAccept(reply -> {})
                : ValueWrite.put(snapshot, key, encoded)
                        .run(operations.calls())
                        .thenAccept(outcome -> stored.set(outcome == ValueWrite.Outcome.STORED));
        return Change.put(snapshot, key).runAsync(call).thenApply(done -> {
            RecordedStores.written(snapshot, key, encoded);
            return done && stored.get();
        });
    }

    @Override
    public CompletionStage<Boolean> invalidate(String key) {
        return operations.run(() -> {
            KeyLength.check("cache", name, key);
            CacheSnapshot<T> snapshot = snapshots.forChange();
            if (snapshot == null) {
                return CompletableFuture.completedFuture(false);
            }
            CacheStore store = snapshot.store(key);
            return Change.invalidation(snapshot, key)
                    .runAsync(() -> store.eval(operations.calls(), CacheStore.INVALIDATE, store.invalidateCall()));
        });
    }

    @Override
    public CompletionStage<Boolean> invalidateAll() {
        return operations.run(() -> {
            CacheSnapshot<T> snapshot = snapshots.forChange();
            if (snapshot == null) {
                return CompletableFuture.completedFuture(false);
            }
            return Change.purge(snapshot).runAsync(() -> snapshot.generations()
                    .next(
                            operations.calls(),
                            snapshot.policy().ttl(),
                            snapshot.channel(),
                            InvalidationListener.generationMessage(name)));
        });
    }

    @Override
    public ProxyCache<T> tagged(String... tags) {
        return taggedBy(Tagging.fixed(tags));
    }

    @Override
    public ProxyCache<T> taggedBy(CacheTagger<? super T> tagger) {
        return new AsyncPolicyCache<>(this, snapshots.taggedBy(tagger));
    }

    @Override
    public ProxyCache<T> withTtl(CacheExpiry<? super T> expiry) {
        return new AsyncPolicyCache<>(this, snapshots.withTtl(expiry));
    }

    @Override
    public CompletionStage<Boolean> invalidateTags(Collection<String> tags) {
        return tagLogs.invalidateAsync(name, tags, operations);
    }
}
