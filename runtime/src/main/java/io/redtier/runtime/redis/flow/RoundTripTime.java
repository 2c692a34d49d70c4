package io.redtier.runtime.redis.flow;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Estimates the latency of the network to a server from its shortest recent round trip. Lost updates do no harm. Thread-safe. */
public final class RoundTripTime {
    /** Below this time, a round trip is mostly CPU time, of which one large batch needs less than several small batches. */
    private static final long DISTANT_NANOS = TimeUnit.MICROSECONDS.toNanos(300);

    private static final long MIN_GAP_NANOS = TimeUnit.MICROSECONDS.toNanos(150);
    private static final long MAX_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** The first calls of a JVM are slow. */
    private static final int MIN_SAMPLES = 16;

    private final AtomicInteger samples = new AtomicInteger();
    private volatile long windowStart = System.nanoTime();
    private volatile long shortest = Long.MAX_VALUE;
    private volatile long previousShortest = Long.MAX_VALUE;

    /** Records a successful round trip between two values of {@link System#nanoTime}. */
    public void record(long start, long end) {
        if (samples.get() < MIN_SAMPLES) {
            samples.incrementAndGet();
        }
        if (end - windowStart > WINDOW_NANOS) {
            windowStart = end;
            previousShortest = shortest;
            shortest = end - start;
        } else if (end - start < shortest) {
            shortest = end - start;
        }
    }

    /** Waits for the end of a gap, which is a value of {@link System#nanoTime}. An interrupted thread does not wait. */
    public static void sleepUntil(long due) {
        while (due - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(due - System.nanoTime());
        }
    }

    /** Returns the time in ns between batches that spreads them evenly over a round trip, or 0 if the server is near. */
    public long gap(int batches) {
        long nanos = Math.min(shortest, previousShortest);
        return nanos < DISTANT_NANOS || samples.get() < MIN_SAMPLES
                ? 0
                : Math.max(MIN_GAP_NANOS, Math.min(MAX_GAP_NANOS, nanos / batches));
    }
}
