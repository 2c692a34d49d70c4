package io.redtier.runtime.cache;

import io.redtier.runtime.CacheExpiry;
import io.redtier.runtime.CacheTagger;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.cache.format.UnpackLimit;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Gives the current {@link CacheSnapshot} of a cache, or of a view with other settings. Thread-safe. */
public interface SnapshotSource<T> {
    /** Returns the cache under the current document; null if it has no such cache. */
    CacheSnapshot<T> current();

    /** As {@link #current}, for a put, an eviction or a clear. Records that a cache without a policy has missed the change. */
    CacheSnapshot<T> forChange();

    /**
     * Returns the cache under the current document.
     *
     * @throws UnknownPolicyException if it has no such cache
     */
    CacheSnapshot<T> require();

    Origin origin();

    /** As {@link #current}, but null if the cache is suspended: then reads bypass it. */
    default CacheSnapshot<T> readable() {
        CacheSnapshot<T> snapshot = current();
        return snapshot == null || snapshot.policy().suspended() ? null : snapshot;
    }

    /** Returns a view whose values also get these tags. */
    default SnapshotSource<T> taggedBy(CacheTagger<? super T> tagger) {
        Objects.requireNonNull(tagger, "tagger");
        return new View<>(this, snapshot -> snapshot.taggedBy(tagger));
    }

    /** Returns a view whose values get this TTL. */
    default SnapshotSource<T> withTtl(CacheExpiry<? super T> expiry) {
        Objects.requireNonNull(expiry, "expiry");
        return new View<>(this, snapshot -> snapshot.withTtl(expiry));
    }

    /** Returns a view with another limit of decompression. */
    default SnapshotSource<T> unpacking(UnpackLimit limit) {
        return new View<>(this, snapshot -> snapshot.unpacking(limit));
    }

    /** Adapts the snapshots of another source. */
    record View<V>(SnapshotSource<V> source, UnaryOperator<CacheSnapshot<V>> adapter) implements SnapshotSource<V> {
        @Override
        public CacheSnapshot<V> current() {
            CacheSnapshot<V> snapshot = source.current();
            return snapshot == null ? null : adapter.apply(snapshot);
        }

        @Override
        public CacheSnapshot<V> forChange() {
            CacheSnapshot<V> snapshot = source.forChange();
            return snapshot == null ? null : adapter.apply(snapshot);
        }

        @Override
        public Origin origin() {
            return source.origin();
        }

        @Override
        public CacheSnapshot<V> require() {
            return adapter.apply(source.require());
        }
    }
}
