package io.redtier.runtime.lock;

import java.time.Duration;
import java.time.Instant;

/**
 * One call of a method by a scheduler.
 *
 * @param kind    how the method is scheduled
 * @param id      is equal in all instances for calls of which only one may run
 * @param claimed how long the claim of one instance excludes the others
 */
public record Tick(Kind kind, String id, Duration claimed) {
    /** The clock of an instance may be this far behind without repeating a tick. */
    private static final Duration MAX_SKEW = Duration.ofMinutes(10);

    /** How a method is scheduled. */
    public enum Kind {
        CRON,
        FIXED_RATE,
        FIXED_DELAY
    }

    /**
     * Returns a tick of a cron schedule. The time of the following tick identifies it, because that time depends neither on
     * the instance's clock nor on how late the call is.
     */
    public static Tick ofCron(String method, Instant now, Instant following) {
        Duration left = following.isAfter(now) ? Duration.between(now, following) : Duration.ZERO;
        if (following.equals(Instant.EPOCH)) {
            // The last tick of a schedule also needs time for retries.
            left = MAX_SKEW;
        }
        return new Tick(Kind.CRON, method + ":" + following.getEpochSecond(), left.plus(MAX_SKEW));
    }

    /** Returns the time from this call until the next tick is due. */
    Duration untilNext() {
        return kind == Kind.CRON ? claimed.minus(MAX_SKEW) : claimed;
    }

    /** Returns a tick of a method that starts once per period. */
    public static Tick ofFixedRate(String method, Duration period) {
        return new Tick(Kind.FIXED_RATE, method, period);
    }

    /** Returns a tick of a method that pauses between the end of a run and the next start. */
    public static Tick ofFixedDelay(String method, Duration delay) {
        return new Tick(Kind.FIXED_DELAY, method, delay);
    }
}
