package io.redtier.sidecar.cache;

import io.redtier.sidecar.memory.KnownSizes;
import java.util.List;

/** Decides how much of a stored response a lookup reads, and reserves the memory for that. Thread-safe. */
final class ReadLimits {
    /** The reply of Redis, and the decoded response. */
    private static final long COPIES = 2;

    private final KnownSizes sizes = new KnownSizes(BatchLookup.MAX_VALUE_BYTES);
    private final BodyMemoryBudget budget;

    ReadLimits(BodyMemoryBudget budget) {
        this.budget = budget;
    }

    void record(String key, CachedResponse response) {
        sizes.record(key, response.bytes());
    }

    /** Returns how many bytes to read of each key. Pass the result to {@link #release} after the read. */
    int reserve(List<String> keys) {
        int limit = 0;
        for (String key : keys) {
            limit = Math.max(limit, sizes.readLimit(key));
        }
        return limit > BatchLookup.MAX_VALUE_BYTES
                        && !budget.isScarce()
                        && budget.tryReserve(COPIES * limit * keys.size())
                ? limit
                : BatchLookup.MAX_VALUE_BYTES;
    }

    void release(int limit, int keys) {
        if (limit > BatchLookup.MAX_VALUE_BYTES) {
            budget.release(COPIES * limit * keys);
        }
    }
}
