package io.redtier.sidecar.check;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the events of about the last ten minutes. The result changes at most once a minute, or when it stops being 0, because
 * each change makes the operator write a status. Thread-safe.
 */
final class RecentCount {
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private final LongAdder unreported = new LongAdder();
    private final long[] minutes = new long[10];
    private int newest;
    private long total;
    private long updatedNanos;

    void increment() {
        unreported.increment();
    }

    /** Returns the count. Must be called at least once a minute. */
    synchronized long get(long nowNanos) {
        if (total == 0 || nowNanos - updatedNanos >= MINUTE) {
            newest = (newest + 1) % minutes.length;
            minutes[newest] = unreported.sumThenReset();
            total = Arrays.stream(minutes).sum();
            updatedNanos = nowNanos;
        }
        return total;
    }
}
