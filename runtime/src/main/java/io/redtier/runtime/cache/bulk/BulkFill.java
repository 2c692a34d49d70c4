package io.redtier.runtime.cache.bulk;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.BulkCacheLoader;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.SharedValue;
import io.redtier.runtime.cache.fill.LoaderCalls;
import io.redtier.runtime.load.Fill;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Outcome;
import io.redtier.runtime.load.Turn;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The {@link Fill} of all keys that a {@link BulkRead} still lacks. For one thread. */
final class BulkFill<T> extends Fill<List<String>> {
    private final CacheSnapshot<T> snapshot;
    private final BulkLeases<T> leases;
    private final BulkReloads<T> reloads;

    /** The results of the bulk read; null for a key that has none yet. */
    private final Map<String, Lookup<T>> found;

    private long loadNanos;

    BulkFill(
            Load load,
            CacheSnapshot<T> snapshot,
            BulkLeases<T> leases,
            BulkReloads<T> reloads,
            Map<String, Lookup<T>> found) {
        super(load);
        this.snapshot = snapshot;
        this.leases = leases;
        this.reloads = reloads;
        this.found = found;
    }

    static List<String> missing(Map<String, ?> found) {
        return found.keySet().stream().filter(key -> found.get(key) == null).toList();
    }

    /** Adds the loader's values to the results, and returns their keys. */
    List<String> query(BulkCacheLoader<? extends T> loader) {
        List<String> keys = missing(found);
        if (!keys.isEmpty()) {
            snapshot.meters().count(Event.BYPASS, (int)
                    keys.stream().filter(key -> !leases.holds(key)).count());
            long start = System.nanoTime();
            Map<String, T> values =
                    load().call(() -> LoaderCalls.loadAll(snapshot.name(), new LinkedHashSet<>(keys), loader));
            loadNanos = System.nanoTime() - start;
            keys.forEach(key -> found.put(
                    key,
                    new Lookup<>(values.get(key), leases.holds(key) ? Lookup.Source.LOADED : Lookup.Source.BYPASS)));
        }
        return keys;
    }

    @Override
    protected void failing(Throwable cause) {
        reloads.failed(missing(found), cause, leases);
    }

    @Override
    protected boolean endLease(Outcome<List<String>> outcome) {
        if (outcome instanceof Outcome.Value<List<String>> loaded) {
            reloads.loaded(loaded.value());
            leases.store(loaded.value(), key -> requireNonNull(found.get(key)).value(), loadNanos);
        }
        leases.release();
        return false;
    }

    @Override
    protected Turn.Shared share(String key, List<String> loaded, boolean unused) {
        Lookup<T> result = requireNonNull(found.get(key));
        return SharedValue.of(snapshot, key, result.value(), leases.hasStored(key) || result.isHit());
    }

    @Override
    protected void shareFailure(Throwable cause) {
        load().fail(cause, Set.copyOf(missing(found)));
    }
}
