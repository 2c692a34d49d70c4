package io.redtier.runtime.redis;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;

/** Bounds the round trips of a bulk call, so that each fits into a command timeout. Pure functions. */
public final class BatchLimits {
    /** Keys per round trip. */
    public static final int MAX_KEYS = 1_000;
    /** Bytes per round trip, unless a single value has more. */
    public static final int MAX_BYTES = 4 << 20;

    private BatchLimits() {}

    /** @param size what each takes in bytes */
    public static <E> List<List<E>> split(Collection<E> all, ToLongFunction<E> size) {
        List<List<E>> batches = new ArrayList<>();
        List<E> batch = List.of();
        long bytes = 0;
        for (E one : all) {
            long more = size.applyAsLong(one);
            if (batch.isEmpty() || batch.size() == MAX_KEYS || bytes + more > MAX_BYTES) {
                batch = new ArrayList<>();
                batches.add(batch);
                bytes = 0;
            }
            batch.add(one);
            bytes += more;
        }
        return batches;
    }
}
