package io.redtier.runtime.limit;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.values.LimitArithmetic;
import java.nio.ByteBuffer;

/** Encodes a limit and the cost of a request as an argument of {@code limits.lua}. Pure functions. */
final class LimitArgument {
    private static final int LIMIT = 2;
    private static final int WINDOW = LIMIT + 2 * Double.BYTES;
    private static final int TICK = LIMIT + 3 * Double.BYTES;
    private static final int COST = LIMIT + 4 * Double.BYTES;
    private static final int SIZE = LIMIT + 5 * Double.BYTES;

    private LimitArgument() {}

    static byte[] of(LimitEntry policy, long cost) {
        LimitEntry.Rate rate = policy.rate();
        // A log remembers times and not levels, so that its window needs no coarser unit to stay exact.
        boolean log = policy.algorithm() == LimitEntry.Algorithm.SlidingWindowLog;
        // Permits expire in ms, as permits.lua writes them.
        long tick = log
                ? 1
                : policy.algorithm() == LimitEntry.Algorithm.Concurrency
                        ? 1_000
                        : LimitArithmetic.tickMicros(rate.window());
        long windowTicks = rate.window().toMillis() * 1_000 / tick;
        return ByteBuffer.allocate(SIZE)
                .put((byte) letter(policy))
                .put((byte) (policy.mode() == LimitEntry.Mode.Shadow ? 's' : 'e'))
                .putDouble(rate.limit())
                .putDouble(rate.capacity())
                .putDouble(windowTicks)
                .putDouble(tick)
                .putDouble(cost)
                .array();
    }

    private static char letter(LimitEntry policy) {
        if (policy.rate().allowsNothing()) {
            return 'F'; // It rejects without dividing by the limit, and stores nothing.
        }
        return switch (policy.algorithm()) {
            case FixedWindow -> 'F';
            case SlidingWindowLog -> 'L';
            case SlidingWindowCounter -> 'C';
            case TokenBucket -> 'B';
            case LeakyBucket -> policy.rate().queueSize() == null ? 'B' : 'Q';
            case CalendarWindow -> 'D';
            case Concurrency -> 'P';
        };
    }

    /** Appends where the request was counted, and the further numbers of its algorithm. */
    static byte[] with(byte[] argument, double place, byte[] further) {
        return ByteBuffer.allocate(SIZE + Double.BYTES + further.length)
                .put(argument)
                .putDouble(place)
                .put(further)
                .array();
    }

    static double cost(byte[] argument) {
        return ByteBuffer.wrap(argument).getDouble(COST);
    }

    /** Microseconds, rounded down, that some cost puts the reset off: of a bucket, the time in which it drains. */
    static double resetMicros(byte[] argument, double cost) {
        if (argument[0] != 'B') {
            return 0;
        }
        ByteBuffer numbers = ByteBuffer.wrap(argument);
        return Math.floor(cost * numbers.getDouble(WINDOW) / numbers.getDouble(LIMIT)) * numbers.getDouble(TICK);
    }
}
