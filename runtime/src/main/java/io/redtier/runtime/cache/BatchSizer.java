package io.redtier.runtime.cache;

import io.redtier.runtime.redis.BatchLimits;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Splits bulk operations into batches of one round trip each. A batch is bounded in bytes, so that it fits into a
 * command timeout; how many values that is follows from the sizes seen lately. One per cache; thread-safe.
 */
public final class BatchSizer {
    /** Keys per round trip. */
    static final int MAX_KEYS = BatchLimits.MAX_KEYS;
    /** Bytes per round trip, unless a single value has more. */
    public static final int MAX_BYTES = BatchLimits.MAX_BYTES;

    private static final int WEIGHT = 16;

    /** Mean size of a value; 0: not known yet. */
    private volatile double mean;

    /** Values per batch, where a read can stop at a maximum length. */
    public int keys() {
        return keys(MAX_BYTES);
    }

    /** As {@link #keys()}, for batches of this many bytes. */
    public int keys(int bytes) {
        return (int) Math.max(1, Math.min(MAX_KEYS, bytes / (2 * mean + 1)));
    }

    /** Values per batch, where each is read as a whole. */
    public int wholeKeys(long longest) {
        return mean == 0 ? (int) Math.max(1, Math.min(MAX_KEYS, MAX_BYTES / longest)) : keys();
    }

    public void record(long bytes) {
        record(bytes, 1);
    }

    /** Notes the total size of some values. */
    public void record(long bytes, int values) {
        if (values == 0) {
            return;
        }
        double before = mean;
        double weight = before == 0 ? 1 : 1 - Math.pow(1 - 1.0 / WEIGHT, values);
        // A race may lose an update, which does no harm.
        mean = before + ((double) bytes / values - before) * weight;
    }

    public static <E> List<List<E>> split(Collection<E> all) {
        return split(all, one -> 0);
    }

    /** @param size what each takes in bytes */
    public static <E> List<List<E>> split(Collection<E> all, ToLongFunction<E> size) {
        return BatchLimits.split(all, size);
    }
}
