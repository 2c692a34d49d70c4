package io.redtier.runtime.cache;

import io.redtier.runtime.CacheTagger;
import io.redtier.runtime.UnknownPolicyException;
import java.util.Objects;

/** Gives the current {@link CacheSnapshot} of a cache, or of a view that adds tags. Thread-safe. */
interface SnapshotSource<T> {
    /** Returns the cache under the current document; null if it has no such cache. */
    CacheSnapshot<T> current();

    /**
     * Returns the cache under the current document.
     *
     * @throws UnknownPolicyException if it has no such cache
     */
    CacheSnapshot<T> require();

    /** As {@link #current}, but null if the cache is suspended: then reads bypass it. */
    default CacheSnapshot<T> readable() {
        CacheSnapshot<T> snapshot = current();
        return snapshot == null || snapshot.policy().suspended() ? null : snapshot;
    }

    /** Returns a view whose values also get these tags. */
    default SnapshotSource<T> taggedBy(CacheTagger<? super T> tagger) {
        return new TaggedView<>(this, Objects.requireNonNull(tagger, "tagger"));
    }

    /** Adds a tagger to the snapshots of another source. */
    record TaggedView<V>(SnapshotSource<V> source, CacheTagger<? super V> tagger) implements SnapshotSource<V> {
        @Override
        public CacheSnapshot<V> current() {
            CacheSnapshot<V> snapshot = source.current();
            return snapshot == null ? null : snapshot.taggedBy(tagger);
        }

        @Override
        public CacheSnapshot<V> require() {
            return source.require().taggedBy(tagger);
        }
    }
}
