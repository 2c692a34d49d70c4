package io.redtier.runtime.load;

import java.util.Comparator;

/**
 * A caller that waits for one key.
 *
 * @param number rises with every waiter of the cache
 * @param deadline the end of {@code maxWait}, as {@link System#nanoTime} counts
 * @param polls whether the caller expects an answer from Redis
 * @param bulk whether the caller loads several keys with one slot, which it requests itself
 * @param nested whether the caller is a loader of the same cache, and so holds a slot
 */
record Waiter(Caller caller, long number, long deadline, boolean polls, boolean bulk, boolean nested) {

    static final Comparator<Waiter> BY_DEADLINE = (one, other) -> one.deadline == other.deadline
            ? Long.compare(one.number, other.number)
            : Long.signum(one.deadline - other.deadline);
}
