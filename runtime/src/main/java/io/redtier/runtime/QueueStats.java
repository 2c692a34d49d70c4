package io.redtier.runtime;

import java.time.Duration;

/**
 * The number of jobs of a queue in each state.
 *
 * @param waiting jobs that are due, including those whose worker has sent no heartbeat for {@code visibilityTimeout}
 * @param running jobs that a worker is running
 * @param delayed jobs that are not due yet
 * @param dead dead letters; all are kept unless the policy sets {@code maxDeadLetters}
 * @param oldestAge how long the oldest waiting job has been due, or zero if no job is waiting
 */
public record QueueStats(long waiting, long running, long delayed, long dead, Duration oldestAge) {}
