package io.redtier.testkit;

import io.redtier.runtime.Time;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.ScheduledExecutorService;

/**
 * A clock that moves only when it is advanced, for both the in-memory Redis and the library.
 * Thread-safe.
 */
public final class ManualTime implements Time {
    private final ManualScheduler.Timeline timeline = new ManualScheduler.Timeline();
    private final Clock clock = new Clock() {
        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException("the test kit's clock supports only UTC");
        }

        @Override
        public Instant instant() {
            return start.plusNanos(timeline.now());
        }
    };
    private final Instant start;

    /** @param start when it begins */
    public ManualTime(Instant start) {
        this.start = start;
    }

    /**
     * Moves on. What is due on the way, such as the renewal of a lock, is done at its time in the calling thread,
     * before this returns.
     *
     * @param by 0 or more
     */
    public void advance(Duration by) {
        if (by.isNegative()) {
            throw new IllegalArgumentException("cannot advance the time by " + by + "; use a duration of 0 or more");
        }
        timeline.advance(by.toNanos());
    }

    @Override
    public Clock clock() {
        return clock;
    }

    @Override
    public long nanoTime() {
        return timeline.now();
    }

    /** Returns a scheduler whose tasks run in the thread that advances the time. */
    @Override
    public ScheduledExecutorService scheduler(String name, int threads) {
        return new ManualScheduler(timeline);
    }
}
