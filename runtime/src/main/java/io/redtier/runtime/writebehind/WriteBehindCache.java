package io.redtier.runtime.writebehind;

import io.redtier.runtime.BulkCacheLoader;
import io.redtier.runtime.Cache;
import io.redtier.runtime.CacheExpiry;
import io.redtier.runtime.CacheExplanation;
import io.redtier.runtime.CacheLoader;
import io.redtier.runtime.CacheTagger;
import io.redtier.runtime.CacheWriter;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.WarmUp;
import io.redtier.runtime.WarmUpKeys;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.proxy.ProxyCache;
import io.redtier.runtime.redis.BatchLimits;
import io.redtier.runtime.writebehind.PendingWrites.Site;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds write-behind to a cache: where the policy says {@code WriteBehind}, a change is recorded first and the cached
 * value invalidated then. The next read takes the pending change, or else loads from the origin. A load that began
 * before is not stored, as after any invalidation.
 */
public final class WriteBehindCache<T> implements Cache<T> {
    private static final Logger LOG = LoggerFactory.getLogger(WriteBehindCache.class);

    private final Cache<T> values;
    private final PendingWrites<T> pendingWrites;

    /** @param values the cache */
    public WriteBehindCache(Cache<T> values, PendingWrites<T> pendingWrites) {
        this.values = values;
        this.pendingWrites = pendingWrites;
    }

    /**
     * The same cache for callers that hold no thread while they wait.
     *
     * @param asyncValues that of the cache
     */
    public ProxyCache<T> async(ProxyCache<T> asyncValues, AsyncOperations operations) {
        return new AsyncWriteBehindCache<>(this, asyncValues, pendingWrites, operations);
    }

    @Override
    public Lookup<T> get(String key, CacheLoader<? extends T> loader) {
        return values.get(key, behind(loader));
    }

    private CacheLoader<? extends T> behind(CacheLoader<? extends T> loader) {
        List<Site> sites = sites();
        if (sites.isEmpty()) {
            return loader;
        }
        return key -> {
            Lookup<T> waiting = pendingWrites.serve(waiting(sites, key));
            return waiting == null ? loader.load(key) : waiting.value();
        };
    }

    /** Locations of pending changes, the current one first. */
    List<Site> sites() {
        Site present = pendingWrites.siteOfNew();
        List<Site> earlier = pendingWrites.earlierSites();
        if (earlier.isEmpty()) {
            return present == null ? List.of() : List.of(present);
        }
        List<Site> all = new ArrayList<>(earlier);
        if (present != null) {
            all.add(present);
        }
        Collections.reverse(all);
        return all;
    }

    /** Returns whether changes are written behind, or some are left from an earlier policy. */
    public boolean keepsChanges() {
        return !sites().isEmpty();
    }

    /** Returns the change of a key that waits to be written; null if there is none, or it is of another type. */
    public Lookup<T> pending(String key) {
        return checked(waiting(sites(), key));
    }

    /**
     * Returns {@link #pending(String)} for the keys of one call, which share round trips. The function is not thread-safe.
     *
     * @param bytes how much to read ahead at most
     */
    public Function<String, Lookup<T>> pending(Collection<String> keys, int bytes) {
        return waiting(sites(), keys, bytes).andThen(this::checked);
    }

    private Lookup<T> checked(byte[] waiting) {
        try {
            return waiting == null ? null : new Lookup<>(pendingWrites.readChecked(waiting), Lookup.Source.HIT);
        } catch (IOException e) {
            LOG.debug("cache \"{}\" cannot serve a pending change: {}", pendingWrites.cache(), e.getMessage());
            return null;
        }
    }

    /** The pending change of a key; null if there is none or Redis does not answer. */
    byte[] waiting(List<Site> sites, String key) {
        return waiting(sites, List.of(), 0).apply(key);
    }

    private Function<String, byte[]> waiting(List<Site> sites, Collection<String> keys, int bytes) {
        List<PendingReads> locations = new ArrayList<>(sites.size());
        for (Site site : sites) {
            locations.add(new PendingReads(
                    site, keys, bytes / sites.size(), number -> pendingWrites.isOvertaken(site, number)));
        }
        return key -> {
            for (PendingReads location : locations) {
                byte[] found = location.find(key);
                if (found != null) {
                    return found;
                }
            }
            return null;
        };
    }

    @Override
    public boolean put(String key, T value) {
        return isNoted(key, value) || values.put(key, value);
    }

    /** With write-behind, the {@code BatchWriter} is called instead of this writer. */
    @Override
    public boolean put(String key, T value, CacheWriter<? super T> writer) {
        return isNoted(key, value) || values.put(key, value, writer);
    }

    @Override
    public boolean putAll(Map<String, ? extends T> all) {
        if (pendingWrites.siteOfNew() == null && pendingWrites.earlierSites().isEmpty()) {
            return values.putAll(all);
        }
        Map<String, T> others = noteAll(all);
        return others.isEmpty() || values.putAll(others);
    }

    /**
     * Records a change for later; returns whether it did. After a change of the strategy it still does if an older
     * change of the key is pending, which would overwrite this one.
     */
    public boolean isNoted(String key, T value) {
        return noteAll(Collections.singletonMap(key, value)).isEmpty();
    }

    /** Records changes as {@link #isNoted} does, in batches. Returns those that it has not recorded. */
    public Map<String, T> noteAll(Map<String, ? extends T> all) {
        Site site = pendingWrites.siteOfNew();
        if (site != null) {
            pendingWrites.recorder().append(site, all, this::invalidateRecorded);
            return Map.of();
        }
        Map<String, T> others = new LinkedHashMap<>(all);
        for (Site earlier : pendingWrites.earlierSites()) {
            pendingWrites.recorder().replace(earlier, others, keys -> {
                keys.forEach(others::remove);
                invalidateRecorded(keys);
            });
        }
        return others;
    }

    private void invalidateRecorded(List<String> keys) {
        try {
            if (keys.size() == 1) {
                values.invalidate(keys.getFirst());
            } else {
                values.invalidateAll(keys);
            }
        } catch (RedisUnavailableException e) {
            // The change is recorded, and its flusher invalidates the cached value again.
            LOG.warn(
                    "cache \"{}\" recorded a change, but may serve the previous value until it is written: {}",
                    pendingWrites.cache(),
                    e.getMessage());
        }
    }

    @Override
    public Map<String, Lookup<T>> getAll(Collection<String> keys, BulkCacheLoader<? extends T> loader) {
        return values.getAll(keys, allBehind(loader));
    }

    @Override
    public <F> Lookup<F> getField(String key, String field, Class<F> type, CacheLoader<? extends T> loader) {
        return values.getField(key, field, type, behind(loader));
    }

    @Override
    public CompletableFuture<WarmUp> warmUp(WarmUpKeys keys, BulkCacheLoader<? extends T> loader) {
        return values.warmUp(keys, allBehind(loader));
    }

    @Override
    public boolean invalidate(String key) {
        return values.invalidate(key);
    }

    @Override
    public boolean invalidateAll(Collection<String> keys) {
        return values.invalidateAll(keys);
    }

    @Override
    public boolean invalidateAll() {
        return values.invalidateAll();
    }

    @Override
    public Cache<T> tagged(String... tags) {
        return new WriteBehindCache<>(values.tagged(tags), pendingWrites);
    }

    @Override
    public Cache<T> taggedBy(CacheTagger<? super T> tagger) {
        return new WriteBehindCache<>(values.taggedBy(tagger), pendingWrites);
    }

    @Override
    public Cache<T> withTtl(CacheExpiry<? super T> expiry) {
        return new WriteBehindCache<>(values.withTtl(expiry), pendingWrites);
    }

    @Override
    public boolean invalidateTags(Collection<String> tags) {
        return values.invalidateTags(tags);
    }

    @Override
    public CacheExplanation explain(String key) {
        return values.explain(key);
    }

    /** Keys with a pending change are read from it; the others are loaded from the origin. */
    private BulkCacheLoader<? extends T> allBehind(BulkCacheLoader<? extends T> loader) {
        // Looked up at each load: a warm-up starts before there is a policy.
        return keys -> {
            List<Site> sites = sites();
            return sites.isEmpty() ? loader.loadAll(keys) : load(sites, keys, loader);
        };
    }

    private Map<String, T> load(List<Site> sites, Set<String> keys, BulkCacheLoader<? extends T> loader)
            throws Exception {
        Map<String, T> found = new HashMap<>();
        Set<String> others = new LinkedHashSet<>();
        Function<String, byte[]> changes = waiting(sites, keys, BatchLimits.MAX_BYTES);
        for (String key : keys) {
            Lookup<T> waiting = pendingWrites.serve(changes.apply(key));
            if (waiting == null) {
                others.add(key);
            } else {
                found.put(key, waiting.value());
            }
        }
        Map<String, ? extends T> loaded = others.isEmpty() ? Map.of() : loader.loadAll(others);
        if (loaded == null) {
            // The wrapped cache decides what that means.
            return null;
        }
        found.putAll(loaded);
        return found;
    }
}
