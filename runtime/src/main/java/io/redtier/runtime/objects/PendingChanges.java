package io.redtier.runtime.objects;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.key.CacheKey;
import io.redtier.runtime.writebehind.WriteBehindCache;

/**
 * The write-behind changes of a cache. They stay plain JSON under the key's text, because the application's {@code
 * BatchWriter} reads them with the plain library.
 */
record PendingChanges(WriteBehindCache<Object> changes) {
    /** Returns whether changes of this cache are written behind, or some are left from an earlier policy. */
    boolean areKept() {
        return changes.keepsChanges();
    }

    /** Returns the change that waits to be written; null if there is none. It comes before the origin. */
    Lookup<Object> find(CacheKey key) {
        return changes.pending(key.text());
    }

    /**
     * Records a change if the policy says so, and returns whether it did.
     *
     * @throws IllegalArgumentException if key or value cannot be written, so that the change is never dropped silently
     */
    boolean record(Object key, Object value) {
        return areKept() && changes.isNoted(CacheKey.textForWriter(key), value);
    }
}
