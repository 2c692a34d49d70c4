package io.redtier.compiler.advice;

import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.document.values.LimitArithmetic;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides the requests of one subject as {@code limits.lua} does, with the same units and the same arithmetic on doubles. Time must
 * not run backwards. Not thread-safe.
 */
final class LimitCounter {
    private final Algorithm algorithm;
    private final double limit;
    private final double capacity;
    private final long tickMicros;
    private final long window;
    private final Deque<Entry> log = new ArrayDeque<>();
    private double used;
    private double usedBefore;

    /** The end of a fixed window, the number of a counter's window, or the tick of a bucket's level. */
    private long stamp = Long.MIN_VALUE / 2;

    private record Entry(long tick, double cost) {}

    LimitCounter(Algorithm algorithm, Rate rate) {
        this.algorithm = algorithm;
        this.limit = (double) rate.limit();
        this.capacity = (double) rate.capacity();
        this.tickMicros = algorithm == Algorithm.SlidingWindowLog ? 1 : LimitArithmetic.tickMicros(rate.window());
        this.window = rate.window().toMillis() * 1_000 / tickMicros;
    }

    /**
     * Counts simultaneous requests, and returns how many of them are allowed.
     *
     * @param micros since 1970
     * @param cost   of each request
     */
    long take(long micros, long requests, long cost) {
        long now = micros / tickMicros;
        long allowed = Math.max(0, Math.min(requests, (long) Math.floor(free(now) / (double) cost)));
        double spent = (double) allowed * (double) cost;
        boolean bucket = algorithm == Algorithm.TokenBucket || algorithm == Algorithm.LeakyBucket;
        used += bucket ? spent * (double) window : spent;
        if (algorithm == Algorithm.SlidingWindowLog && allowed > 0) {
            log.addLast(new Entry(now, spent));
        }
        return allowed;
    }

    /** Removes the expired costs, and returns the cost that may be spent. */
    private double free(long now) {
        double ticks = (double) window;
        return switch (algorithm) {
            case TokenBucket, LeakyBucket -> {
                used = Math.max(0, used - (double) (now - stamp) * limit);
                stamp = now;
                yield Math.floor((capacity * ticks - used) / ticks);
            }
            case FixedWindow -> {
                if (stamp <= now || used == 0) {
                    stamp = now + window;
                    used = 0;
                }
                yield limit - used;
            }
            case SlidingWindowCounter -> {
                long index = now / window;
                if (index != stamp) {
                    usedBefore = index == stamp + 1 ? used : 0;
                    used = 0;
                    stamp = index;
                }
                yield limit - used - Math.ceil(usedBefore * (double) ((index + 1) * window - now) / ticks);
            }
            case SlidingWindowLog -> {
                while (!log.isEmpty() && log.peekFirst().tick() + window <= now) {
                    used -= log.removeFirst().cost();
                }
                yield limit - used;
            }
            case CalendarWindow, Concurrency ->
                throw new IllegalArgumentException(algorithm + " has no rate to replay");
        };
    }
}
