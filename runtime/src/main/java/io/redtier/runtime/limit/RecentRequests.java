package io.redtier.runtime.limit;

/** Counts requests in consecutive periods, to tell how busy a subject is. Not thread-safe. */
final class RecentRequests {
    private final long periodNanos;
    private long start;
    private long current;
    private long previous;

    RecentRequests(long periodNanos, long now) {
        this.periodNanos = periodNanos;
        this.start = now;
    }

    void add(long now) {
        advance(now);
        current++;
    }

    /** Returns the count of the current period or of the previous one, whichever is higher. */
    long count(long now) {
        advance(now);
        return Math.max(current, previous);
    }

    private void advance(long now) {
        if (now - start >= periodNanos) {
            boolean consecutive = now - start < 2 * periodNanos;
            previous = consecutive ? current : 0;
            current = 0;
            start = consecutive ? start + periodNanos : now;
        }
    }
}
