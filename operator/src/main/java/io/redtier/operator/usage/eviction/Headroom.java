package io.redtier.operator.usage.eviction;

import java.time.Duration;

/**
 * Decides how much memory to keep free below the reserve of one primary, and when to check again. Immutable.
 *
 * @param usedBytes the memory that counts toward {@code maxmemory}
 * @param bytesPerSecond the recent peak of the fill rate
 * @param millis the time of the reading, by a monotonic clock
 */
record Headroom(long usedBytes, long maxBytes, int reservePercent, double bytesPerSecond, long millis) {

    static final Duration SHORTEST_PAUSE = Duration.ofMillis(100);
    static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** Covers several rounds, and a pause of the operator. */
    private static final double COVERED_SECONDS = 0.5;

    private static final double HALF_LIFE_MILLIS = 2000;
    private static final double MIN_SHARE = 0.02;
    private static final double MAX_SHARE = 0.15;
    /** Without a reserve, locks and jobs need the free memory too. */
    private static final double MAX_TARGET_SHARE = 0.95;

    /** Returns this reading with the fill rate since an earlier one, after which eviction has freed some bytes. */
    Headroom since(Headroom earlier, long freedBytes) {
        double elapsed = Math.max(SHORTEST_PAUSE.toMillis(), millis - earlier.millis);
        double current = (usedBytes - earlier.usedBytes + freedBytes) * 1000.0 / elapsed;
        double decayed = earlier.bytesPerSecond * Math.pow(0.5, elapsed / HALF_LIFE_MILLIS);
        return new Headroom(usedBytes, maxBytes, reservePercent, Math.max(current, decayed), millis);
    }

    /** Returns the memory from which caches store nothing. */
    long limitBytes() {
        return maxBytes * (100 - reservePercent) / 100;
    }

    /** Returns how many bytes to free; negative while there is room. */
    long excessBytes() {
        long limit = limitBytes();
        double room = Math.max(MIN_SHARE * limit, Math.min(MAX_SHARE * limit, bytesPerSecond * COVERED_SECONDS));
        return usedBytes - (long) Math.min(limit - room, MAX_TARGET_SHARE * maxBytes);
    }

    /** Returns a pause in which the present fill rate takes a quarter of the room at most. */
    Duration pause() {
        long pause = (long) (1000.0 * (limitBytes() - usedBytes) / Math.max(1, bytesPerSecond) / 4);
        return Duration.ofMillis(Math.max(SHORTEST_PAUSE.toMillis(), Math.min(LONGEST_PAUSE.toMillis(), pause)));
    }
}
