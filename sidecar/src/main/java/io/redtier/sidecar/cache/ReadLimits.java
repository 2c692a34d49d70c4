package io.redtier.sidecar.cache;

import io.redtier.runtime.redis.dispatch.CallSizes;
import io.redtier.runtime.redis.loop.LoopCalls;
import io.redtier.sidecar.memory.KnownSizes;
import java.util.List;

/** Decides how much of a stored response a lookup reads, and reserves the memory for that. Thread-safe. */
final class ReadLimits {
    /** The reply of Redis, and the decoded response. */
    private static final long COPIES = 2;

    private static final int MAX_BATCHED = KnownSizes.readLimitFor(KnownSizes.MAX_BATCHED_BYTES);

    /** Leaves room for the metadata and the tags. */
    private static final int MAX_ON_LOOP = LoopCalls.MAX_REPLY_BYTES - (16 << 10);

    private final KnownSizes sizes = new KnownSizes(BatchLookup.MAX_VALUE_BYTES, MAX_ON_LOOP);
    private final BodyMemoryBudget budget;

    ReadLimits(BodyMemoryBudget budget) {
        this.budget = budget;
    }

    void record(String key, int bytes) {
        sizes.record(key, bytes);
    }

    /** Returns whether a response is known to be so large that a worker reads its head faster than the event loop reads all of it. */
    boolean isWorthSkipping(String key) {
        return sizes.readLimit(key) >= CallSizes.LARGE_CALL;
    }

    /** Returns whether a response is known to be too large for a batch, but not for the event loop. */
    boolean isLarge(String key) {
        return sizes.readLimit(key) > MAX_BATCHED;
    }

    /** As {@link #reserve(List)}, for a read of the event loop, where large reads do not delay small ones. */
    int reserve(String key) {
        return reserve(Math.min(sizes.readLimit(key), LoopCalls.MAX_REPLY_BYTES), 1);
    }

    /** Returns how many bytes to read of each key. Pass the result to {@link #release} after the read. */
    int reserve(List<String> keys) {
        int limit = 0;
        for (String key : keys) {
            int known = sizes.readLimit(key);
            limit = known > MAX_BATCHED ? limit : Math.max(limit, known);
        }
        return reserve(limit, keys.size());
    }

    private int reserve(int limit, int keys) {
        return limit > BatchLookup.MAX_VALUE_BYTES && !budget.isScarce() && budget.tryReserve(COPIES * limit * keys)
                ? limit
                : BatchLookup.MAX_VALUE_BYTES;
    }

    void release(int limit, int keys) {
        if (limit > BatchLookup.MAX_VALUE_BYTES) {
            budget.release(COPIES * limit * keys);
        }
    }
}
