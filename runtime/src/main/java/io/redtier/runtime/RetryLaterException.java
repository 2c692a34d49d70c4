package io.redtier.runtime;

import java.time.Duration;
import java.util.Objects;

/**
 * Thrown by a {@link JobHandler} to run its job again after a delay, without using an attempt, for example while a provider is
 * unavailable. Once the delays of a job add up to {@link #MAX_TOTAL_DELAY}, this exception fails the attempt like any other.
 */
public final class RetryLaterException extends RuntimeException {
    /** The maximum sum of the delays of one job. Requeuing a dead letter resets the sum. */
    public static final Duration MAX_TOTAL_DELAY = Duration.ofHours(24);

    private static final long serialVersionUID = 1L;
    private static final Duration MIN_DELAY = Duration.ofSeconds(1);

    private final Duration delay;

    /**
     * @param reason is stored as the job's error
     * @param delay  is raised to one second, or lowered to {@link #MAX_TOTAL_DELAY}, if it is outside that range
     */
    public RetryLaterException(String reason, Duration delay) {
        super(Objects.requireNonNull(reason, "reason"));
        this.delay = delay.compareTo(MIN_DELAY) < 0
                ? MIN_DELAY
                : delay.compareTo(MAX_TOTAL_DELAY) > 0 ? MAX_TOTAL_DELAY : delay;
    }

    /** Returns how long the job waits. */
    public Duration delay() {
        return delay;
    }
}
