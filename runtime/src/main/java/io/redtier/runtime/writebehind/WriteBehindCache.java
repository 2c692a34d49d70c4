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
        byte[] waiting = waiting(sites(), key);
        try {
            return waiting == null ? null : new Lookup<>(pendingWrites.readChecked(waiting), Lookup.Source.HIT);
        } catch (IOException e) {
            LOG.debug("cache \"{}\" cannot serve a pending change: {}", pendingWrites.cache(), e.getMessage());
            return null;
        }
    }

    /** The pending change of a key; null if there is none or Redis does not answer. */
    byte[] waiting(List<Site> sites, String key) {
        for (Site site : sites) {
            try {
                byte[] found = site.partitionOf(key).read(key);
                if (found != null && !pendingWrites.isOvertaken(site, Partition.numberOf(key))) {
                    return found;
                }
            } catch (RedisUnavailableException e) {
                LOG.debug(
                        "cache \"{}\" could not check for a pending change, so it may load a stale value",
                        pendingWrites.cache(),
                        e);
            }
        }
        return null;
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
        Map<String, T> others = new LinkedHashMap<>();
        all.forEach((key, value) -> {
            if (!isNoted(key, value)) {
                others.put(key, value);
            }
        });
        return others.isEmpty() || values.putAll(others);
    }

    /**
     * Records a change for later; returns whether it did. After a change of the strategy it still does if an older
     * change of the key is pending, which would overwrite this one.
     */
    public boolean isNoted(String key, T value) {
        Site site = pendingWrites.siteOfNew();
        if (site != null) {
            pendingWrites.append(site, key, value);
        } else if (pendingWrites.earlierSites().stream()
                .noneMatch(earlier -> pendingWrites.replace(earlier, key, value))) {
            return false;
        }
        try {
            values.invalidate(key);
        } catch (RedisUnavailableException e) {
            // The change is recorded, and its flusher invalidates the cached value again.
            LOG.warn(
                    "cache \"{}\" recorded a change, but may serve the previous value until it is written: {}",
                    pendingWrites.cache(),
                    e.getMessage());
        }
        return true;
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

    /** Keys with a pending change are read from it, one by one; the others are loaded from the origin. */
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
        for (String key : keys) {
            Lookup<T> waiting = pendingWrites.serve(waiting(sites, key));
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
