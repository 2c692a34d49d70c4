package io.redtier.runtime.document;

import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.redtier.runtime.document.CacheEntry.Storage;
import io.redtier.runtime.document.values.Sizes;

/**
 * Marks a cache that stores no new values, because its namespace exceeds its memory budget. Cached values are still
 * served, and writes still invalidate them.
 *
 * @param maxValueSize the {@code storage.maxValueSize} of the policy
 */
public record OverBudget(
        @JsonSerialize(using = Sizes.Serializer.class) long maxValueSize) {

    /**
     * Returns the same cache with the mark if the budget is exceeded, and without the mark otherwise. A marked cache of
     * a stored document can have a lowered {@code storage.maxValueSize}; the result has the size of the policy.
     */
    public static CacheEntry mark(CacheEntry cache, boolean exceeded) {
        if (!exceeded && cache.overBudget() == null) {
            return cache;
        }
        long usual = cache.usualMaxValueSize();
        Storage storage = cache.storage();
        return cache.toBuilder()
                .storage(new Storage(storage.format(), usual, storage.compressAbove()))
                .overBudget(exceeded ? new OverBudget(usual) : null)
                .build();
    }
}
