package io.redtier.runtime.redis.dispatch;

import java.util.concurrent.TimeUnit;

/**
 * Yields to other threads before a thread parks: mostly its reply is there when it runs again, which is much cheaper
 * than to park and be woken. On busy processors a yield takes long; the thread that notices it stops all from yielding
 * for a while. Thread-safe.
 */
final class YieldBeforePark {
    /** Less than the time slice of a busy thread. */
    private static final long LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /**
     * For each caller: the more there are, the more it costs to have them sleep, and the longer a round of them takes
     * by itself. Batches are smaller than the callers are many, so that this is far above what one does in its turn.
     */
    private static final long CALLER_NANOS = TimeUnit.MICROSECONDS.toNanos(250);

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private volatile long notBefore = System.nanoTime();

    /**
     * Yields; false if yields take too long at present.
     *
     * @param callers approximate number of concurrent callers
     */
    boolean letOthersRun(int callers) {
        long before = System.nanoTime();
        if (before - notBefore < 0) {
            return false;
        }
        Thread.yield();
        long after = System.nanoTime();
        if (after - before > LONG_NANOS + callers * CALLER_NANOS) {
            notBefore = after + PAUSE_NANOS;
        }
        return true;
    }
}
