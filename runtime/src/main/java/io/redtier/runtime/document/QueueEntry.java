package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * One queue of the policy document.
 *
 * @param cluster           name of an entry in {@code clusters}
 * @param policy            source policy, {@code <namespace>/<name>}
 * @param keyPrefix         the prefix of all Redis keys of this queue
 * @param workers           the number of jobs that each process runs concurrently; 1 to 1000
 * @param maxAttempts       the number of failed attempts after which a job becomes a dead letter; 1 to 100
 * @param backoff           how long a failed job waits for its next attempt
 * @param visibilityTimeout how long after a worker's last heartbeat its attempt fails; 1 s or more
 * @param keepCompleted     how long a completed job and its ID are kept; may be zero
 * @param maxDeadLetters    how many dead letters are kept; the oldest are deleted first. 1 to 10,000,000, which keeps all
 * @param paused            whether workers start no jobs
 * @param rate              how many jobs may begin, across all workers; null for no limit
 * @param timeout           how long a job may report no progress before its attempt fails; 1 s or more, or null for the default
 */
public record QueueEntry(
        String cluster,
        String policy,
        String keyPrefix,
        int workers,
        int maxAttempts,
        Backoff backoff,
        Duration visibilityTimeout,
        Duration keepCompleted,
        int maxDeadLetters,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean paused,
        @JsonInclude(JsonInclude.Include.NON_NULL) Rate rate,
        @JsonInclude(JsonInclude.Include.NON_NULL) Duration timeout) {

    /**
     * The default and highest value of {@code maxDeadLetters}, with which no dead letter is deleted. Documents always
     * state it, because version 1.4.0 reads an absent field as 10,000 and rejects a higher number.
     */
    public static final int DEFAULT_MAX_DEAD_LETTERS = 10_000_000;

    private static final Duration SHORTEST_DEFAULT_TIMEOUT = Duration.ofMinutes(10);

    /** Gains a parameter with each new setting. */
    @ApiStatus.Internal
    public QueueEntry {}

    /** Returns {@code timeout}, or else 10 minutes or five times {@code visibilityTimeout}, whichever is longer. */
    public Duration effectiveTimeout() {
        if (timeout != null) {
            return timeout;
        }
        Duration scaled = visibilityTimeout.multipliedBy(5);
        return scaled.compareTo(SHORTEST_DEFAULT_TIMEOUT) > 0 ? scaled : SHORTEST_DEFAULT_TIMEOUT;
    }

    /**
     * Exponential back-off: the nth failure waits for half to all of {@code initial * factor^(n-1)}, at random.
     *
     * @param initial for the first failure; above 0
     * @param factor  1 to 10
     * @param max     the longest delay
     */
    public record Backoff(Duration initial, int factor, Duration max) {}

    /**
     * How many jobs may begin per period.
     *
     * @param limit  1 to 1,000,000
     * @param window 1 s or more
     */
    public record Rate(int limit, Duration window) {
        /** Returns how many jobs may begin together: one second's worth, and at least one. */
        public long burst() {
            return Math.max(1, limit * 1000L / window.toMillis());
        }

        /** Returns the time in which at most one burst begins, rounded up. */
        public long millisPerBurst() {
            return (burst() * window.toMillis() + limit - 1) / limit;
        }
    }
}
