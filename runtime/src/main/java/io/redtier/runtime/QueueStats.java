package io.redtier.runtime;

import java.time.Duration;

/**
 * The number of jobs of a queue by state.
 *
 * @param waiting   due, and not being run by a worker
 * @param running   running
 * @param delayed   not due yet
 * @param dead      dead letters; the policy's {@code maxDeadLetters} are kept
 * @param oldestAge how long the oldest waiting job has been ready; 0 if none waits
 */
public record QueueStats(long waiting, long running, long delayed, long dead, Duration oldestAge) {}
