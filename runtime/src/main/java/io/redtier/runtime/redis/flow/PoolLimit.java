package io.redtier.runtime.redis.flow;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Decides how many connections the small calls to one Redis node may use. The limit rises as soon as calls keep waiting, and
 * falls after a period in which a lower limit would have sufficed. Reads no clock. Not thread-safe.
 */
final class PoolLimit {
    static final int LOWEST = 3;
    static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final int[] LIMITS = {LOWEST, 6, 12, Integer.MAX_VALUE};
    private static final int UNLIMITED = LIMITS.length - 1;
    /** For each limit, how many calls without a wait make up for one wait. Under more load, throughput matters more. */
    private static final int[] WAIT_COSTS = {1, 4, 10, 0};
    /** More than random arrivals or a short pause of the process accumulate. */
    private static final int MAX_PRESSURE = 128;
    /** From this many calls per period, waking the waiting threads would cost noticeable CPU time. */
    private static final int BUSY_CALLS = 9000;
    /** Only a call ends a period. If it comes this late, the period's load is outdated. */
    private static final long OUTDATED_NANOS = 3 * PERIOD_NANOS;

    /** For each limit, the calls of this period that would have waited. */
    private final long[] waits = new long[LIMITS.length];

    private long calls;
    private long periodStart;
    private int level;
    private int pressure;

    PoolLimit(long now) {
        periodStart = now;
    }

    int value() {
        return LIMITS[level];
    }

    /** Returns whether a round trip may start alongside this many others. */
    boolean allows(boolean read, int reads, int writes) {
        return allows(value(), read, reads, writes);
    }

    /** Redis may have paused the writes, so they always leave one connection to reads. */
    private static boolean allows(int limit, boolean read, int reads, int writes) {
        return (read || writes < limit - 1) && reads + Math.min(writes, limit - 1) < limit;
    }

    /** Records a batch of {@code size} calls, which finds this many other round trips running or waiting. */
    void record(boolean read, int size, int reads, int writes, long now) {
        if (now - periodStart >= PERIOD_NANOS) {
            endPeriod(now);
        }
        calls += size;
        for (int i = 0; !allows(LIMITS[i], read, reads, writes); i++) {
            waits[i] += size;
        }
        pressure = Math.max(0, pressure + (allows(read, reads, writes) ? -size : size * WAIT_COSTS[level]));
        if (calls >= BUSY_CALLS) {
            level = UNLIMITED;
        } else if (pressure >= MAX_PRESSURE) {
            raise();
        }
    }

    void raise() {
        level = Math.min(UNLIMITED, level + 1);
        pressure = 0;
    }

    /** Falling needs a margin, so that a steady load does not alternate between two limits. */
    private void endPeriod(long now) {
        if (now - periodStart >= OUTDATED_NANOS) {
            level = 0;
            pressure = 0;
        }
        while (level > 0
                && calls < BUSY_CALLS / 2
                && 2L * WAIT_COSTS[level - 1] * waits[level - 1] <= calls - waits[level - 1]) {
            level--;
        }
        Arrays.fill(waits, 0);
        calls = 0;
        periodStart = now;
    }
}
