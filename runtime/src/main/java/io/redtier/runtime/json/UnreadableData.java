package io.redtier.runtime.json;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Limits how long jobs and changes wait for an instance that can read them, and how often that is logged. Thread-safe. */
public final class UnreadableData {
    /** Longer than a rolling update, including a canary phase and a rollback. */
    public static final Duration MAX_WAIT = Duration.ofHours(24);

    private static final long WARNING_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    private final AtomicLong warnedAt = new AtomicLong(System.nanoTime() - WARNING_INTERVAL_NANOS);

    /** Returns true at most once a minute. */
    public boolean shouldWarn() {
        long now = System.nanoTime();
        long last = warnedAt.get();
        return now - last >= WARNING_INTERVAL_NANOS && warnedAt.compareAndSet(last, now);
    }

    /** Returns the error of a dead letter that no instance could read. */
    public static String expired(String reason) {
        return "no instance could read it within " + MAX_WAIT.toHours() + " hours: " + reason;
    }
}
