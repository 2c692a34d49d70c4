package io.redtier.runtime.document;

import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.redtier.runtime.document.CacheEntry.Storage;
import io.redtier.runtime.document.CacheEntry.Strategy;

/**
 * Marks a cache that stores no new values, because its namespace exceeds its memory budget. Cached values are still
 * served, and writes still invalidate them.
 *
 * @param maxValueSize the {@code storage.maxValueSize} of the policy
 */
public record OverBudget(
        @JsonSerialize(using = Sizes.Serializer.class) long maxValueSize) {

    /** The sidecar invalidates responses by storing a version of their path. No response is this small. */
    private static final long PATH_VERSION_BYTES = 192;

    /**
     * Returns the same cache with the mark if the budget is exceeded, and without the mark otherwise.
     *
     * <p>Versions before 0.3.0 do not know {@code overBudget}, so {@code storage.maxValueSize} is lowered too. It stays
     * with write-behind, where it would reject changes.
     */
    public static CacheEntry mark(CacheEntry cache, boolean exceeded) {
        if (!exceeded && cache.overBudget() == null) {
            return cache;
        }
        long usual = cache.usualMaxValueSize();
        long lowered = cache.http() == null ? 1 : Math.min(usual, PATH_VERSION_BYTES);
        boolean lower = exceeded && cache.strategy() != Strategy.WriteBehind;
        Storage storage = cache.storage();
        return cache.toBuilder()
                .storage(new Storage(storage.format(), lower ? lowered : usual, storage.compressAbove()))
                .overBudget(exceeded ? new OverBudget(usual) : null)
                .build();
    }
}
