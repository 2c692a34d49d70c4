package io.redtier.runtime.cache.handle;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.BulkCacheLoader;
import io.redtier.runtime.Cache;
import io.redtier.runtime.CacheExpiry;
import io.redtier.runtime.CacheExplanation;
import io.redtier.runtime.CacheLoader;
import io.redtier.runtime.CacheTagger;
import io.redtier.runtime.CacheWriter;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.WarmUp;
import io.redtier.runtime.WarmUpKeys;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.BatchSizer;
import io.redtier.runtime.cache.CacheMeters;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheSnapshots;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.CacheWorkers;
import io.redtier.runtime.cache.Change;
import io.redtier.runtime.cache.EntryEncoder;
import io.redtier.runtime.cache.InvalidationListener;
import io.redtier.runtime.cache.RecordedStores;
import io.redtier.runtime.cache.SnapshotSource;
import io.redtier.runtime.cache.Tagging;
import io.redtier.runtime.cache.ValueWrite;
import io.redtier.runtime.cache.bulk.BulkChange;
import io.redtier.runtime.cache.bulk.BulkRead;
import io.redtier.runtime.cache.fill.BlockingLoads;
import io.redtier.runtime.cache.fill.LoaderCalls;
import io.redtier.runtime.cache.fill.Miss;
import io.redtier.runtime.cache.fill.Refresher;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.format.ValueCodec;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.entry.EntryScope;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.proxy.ProxyCache;
import io.redtier.runtime.redis.KeyLength;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Reads and writes a cache by the policy document in force at each call. */
public final class PolicyCache<T> implements Cache<T> {
    private final String name;
    private final @Nullable ValueCodec<T> codec;
    private final CacheMeters meters;
    private final SnapshotSource<T> snapshots;
    private final Refresher refresher;
    private final CacheWorkers workers;

    /**
     * @param name     the cache's name in the document
     * @param json     writes and reads values
     * @param type     type of the values
     * @param policies where the policy is looked up at each call
     * @param registry where calls are counted
     * @param workers  what works in the background
     * @param time     tells when values expire
     */
    public PolicyCache(
            String name,
            ObjectMapper json,
            JavaType type,
            PolicyStore policies,
            EntryScope registry,
            CacheWorkers workers,
            Time time) {
        this.name = name;
        this.meters = new CacheMeters(registry, workers.notCached(), true);
        this.codec = new ValueCodec<T>(json, type).unpacking(workers.unpackLimit());
        this.snapshots = new CacheSnapshots<>(name, codec, policies, meters, workers, time);
        this.workers = workers;
        this.refresher = Refresher.inBackground(workers);
    }

    /** @param codec reads single fields; null if {@link #getField} is never called */
    PolicyCache(
            String name,
            @Nullable ValueCodec<T> codec,
            CacheMeters meters,
            SnapshotSource<T> snapshots,
            Refresher refresher,
            CacheWorkers workers) {
        this.name = name;
        this.codec = codec;
        this.meters = meters;
        this.snapshots = snapshots;
        this.refresher = refresher;
        this.workers = workers;
    }

    /** The same cache for callers that hold no thread while they wait. */
    public ProxyCache<T> async(AsyncOperations operations) {
        return asyncView(operations);
    }

    /** As {@link #async(AsyncOperations)}, with another limit of decompression. */
    public ProxyCache<T> async(AsyncOperations operations, UnpackLimit limit) {
        return new AsyncPolicyCache<>(
                name, snapshots.unpacking(limit), refresher, meters, operations, workers.tagLogs());
    }

    AsyncPolicyCache<T> asyncView(AsyncOperations operations) {
        return new AsyncPolicyCache<>(name, snapshots, refresher, meters, operations, workers.tagLogs());
    }

    @Override
    public Lookup<T> get(String key, CacheLoader<? extends T> loader) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.readable();
        if (snapshot == null) {
            Miss<T> miss = new Miss<>(snapshots.origin(), null, key, Caller.now());
            return BlockingLoads.load(miss, miss.join(), loader);
        }
        Lookup<T> near = snapshot.nearHit(key);
        if (near != null) {
            return near;
        }
        Caller caller = Caller.now();
        CacheStore store = snapshot.store(key);
        try {
            NearCache.Mark mark = snapshot.mark(key);
            Decoded<T> found = snapshot.decode(store, snapshot.read(store));
            if (found != null) {
                snapshot.keepNear(key, store, mark, found);
                refresher.refreshIfDue(snapshot, key, found, loader);
                return snapshot.hit(found);
            }
        } catch (RedisUnavailableException e) {
            Miss<T> miss = Miss.of(snapshot, key, caller);
            return BlockingLoads.load(miss, miss.withoutRedis(e), loader);
        }
        Miss<T> miss = Miss.of(snapshot, key, caller);
        return BlockingLoads.load(miss, miss.join(), loader);
    }

    @Override
    public <F> Lookup<F> getField(String key, String field, Class<F> type, CacheLoader<? extends T> loader) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.readable();
        if (snapshot != null && snapshot.isHash()) {
            Lookup<F> found =
                    new FieldRead<>(snapshot, requireNonNull(codec), refresher).read(key, field, type, loader);
            if (found != null) {
                return found;
            }
        }
        Lookup<T> whole = get(key, loader);
        try {
            return new Lookup<>(
                    whole.value() == null ? null : requireNonNull(codec).field(whole.value(), field, type),
                    whole.source());
        } catch (IOException e) {
            throw FieldRead.unreadable(name, field, e);
        }
    }

    @Override
    public Map<String, Lookup<T>> getAll(Collection<String> keys, BulkCacheLoader<? extends T> loader) {
        keys.forEach(key -> KeyLength.check("cache", name, key));
        List<List<String>> batches = BatchSizer.split(keys);
        if (batches.size() == 1) {
            return getBatch(batches.get(0), loader);
        }
        Map<String, Lookup<T>> found = new LinkedHashMap<>();
        batches.forEach(batch -> found.putAll(getBatch(batch, loader)));
        return found;
    }

    private Map<String, Lookup<T>> getBatch(List<String> keys, BulkCacheLoader<? extends T> loader) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        return snapshot == null
                ? BulkRead.bypass(snapshots.origin(), keys, loader)
                : new BulkRead<>(snapshot, refresher, loader).getAll(keys);
    }

    @Override
    public CompletableFuture<WarmUp> warmUp(WarmUpKeys keys, BulkCacheLoader<? extends T> loader) {
        return workers.start("redtier-warm-up-" + name, new WarmUpRun<>(name, snapshots, this, keys, loader));
    }

    @Override
    public boolean putAll(Map<String, ? extends T> values) {
        values.keySet().forEach(key -> KeyLength.check("cache", name, key));
        CacheSnapshot<T> snapshot = snapshots.forChange();
        return snapshot != null && new BulkChange<>(snapshot).putAll(values);
    }

    @Override
    public boolean invalidateAll(Collection<String> keys) {
        keys.forEach(key -> KeyLength.check("cache", name, key));
        CacheSnapshot<T> snapshot = snapshots.forChange();
        return snapshot != null && new BulkChange<>(snapshot).invalidateAll(keys);
    }

    @Override
    public boolean put(String key, T value) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.forChange();
        return snapshot != null && snapshot.pending().puts().run(key, () -> store(snapshot, key, value));
    }

    private boolean store(CacheSnapshot<T> snapshot, String key, T value) {
        EncodedEntry<T> encoded =
                EntryEncoder.encode(snapshot, key, value, snapshot.latestVersion(), meters.lastLoadMillis());
        AtomicBoolean stored = new AtomicBoolean(value == null);
        boolean done = Change.put(snapshot, key).run(() -> {
            if (encoded == null) {
                snapshot.store(key).invalidate();
            } else {
                stored.set(ValueWrite.put(snapshot, key, encoded).run() == ValueWrite.Outcome.STORED);
            }
        });
        RecordedStores.written(snapshot, key, encoded);
        return done && stored.get();
    }

    @Override
    public boolean put(String key, T value, CacheWriter<? super T> writer) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.forChange();
        if (snapshot == null) {
            LoaderCalls.write(name, key, value, writer);
            return false;
        }
        return new WriteThrough<>(snapshot, key, value).writeBy(writer);
    }

    @Override
    public boolean invalidate(String key) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.forChange();
        if (snapshot == null) {
            return false;
        }
        return Change.invalidation(snapshot, key).run(snapshot.store(key)::invalidate);
    }

    @Override
    public boolean invalidateAll() {
        CacheSnapshot<T> snapshot = snapshots.forChange();
        return snapshot != null
                && Change.purge(snapshot).run(() -> snapshot.generations()
                        .next(
                                snapshot.policy().ttl(),
                                snapshot.channel(),
                                InvalidationListener.generationMessage(name)));
    }

    @Override
    public Cache<T> tagged(String... tags) {
        return taggedBy(Tagging.fixed(tags));
    }

    @Override
    public Cache<T> taggedBy(CacheTagger<? super T> tagger) {
        return new PolicyCache<>(name, codec, meters, snapshots.taggedBy(tagger), refresher, workers);
    }

    @Override
    public Cache<T> withTtl(CacheExpiry<? super T> expiry) {
        return new PolicyCache<>(name, codec, meters, snapshots.withTtl(expiry), refresher, workers);
    }

    @Override
    public boolean invalidateTags(Collection<String> tags) {
        return workers.tagLogs().invalidate(name, tags);
    }

    @Override
    public CacheExplanation explain(String key) {
        KeyLength.check("cache", name, key);
        return CacheExplainer.of(snapshots.require(), key);
    }
}
