package io.redtier.runtime.cache.handle;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.fill.Refresher;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.runtime.redis.KeyLength;
import org.jspecify.annotations.Nullable;

/** Reads one key for a caller of {@link PolicySteps}, from the near cache or from Redis. */
final class StepRead {
    private StepRead() {}

    static <T> @Nullable Found<T> find(CacheSnapshot<T> snapshot, String key, ReadFrom from) {
        Cached<T> cached = read(snapshot, key, from);
        return cached == null || cached.lookup().value() == null
                ? null
                : new Found<>(cached.lookup().value(), cached.lookup().source(), cached.refreshDue());
    }

    /** What is cached, also that there is no such thing. */
    record Cached<T>(Lookup<T> lookup, boolean refreshDue) {}

    static <T> @Nullable Cached<T> read(CacheSnapshot<T> snapshot, String key, ReadFrom from) {
        KeyLength.check("cache", snapshot.name(), key);
        NearCache.Entry<T> near = snapshot.nearEntry(key);
        if (near != null) {
            return new Cached<>(near.hit(), false);
        }
        CacheStore store = snapshot.store(key);
        NearCache.Mark mark = snapshot.mark(key);
        try {
            Decoded<T> found = snapshot.decode(store, snapshot.read(store, from));
            if (found == null) {
                return null;
            }
            snapshot.keepNear(key, store, mark, found);
            return new Cached<>(CacheSnapshot.lookup(found), Refresher.due(snapshot, found.metadata()) != null);
        } catch (RedisUnavailableException e) {
            NearCache.Entry<T> stale = snapshot.staleEntry(key);
            if (stale == null) {
                throw e;
            }
            return new Cached<>(new Lookup<>(stale.hit().value(), Lookup.Source.STALE), false);
        }
    }

    static <T> @Nullable Found<T> found(CacheSnapshot<T> snapshot, Decoded<T> found) {
        return found == null || found.value() == null
                ? null
                : new Found<>(found.value(), Lookup.Source.HIT, Refresher.due(snapshot, found.metadata()) != null);
    }
}
