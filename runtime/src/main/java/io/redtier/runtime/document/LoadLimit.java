package io.redtier.runtime.document;

import java.time.Duration;

/**
 * Bounds the loads that each instance runs for one cache, for all keys together.
 *
 * @param maxConcurrent how many loads run at a time; 1 or above
 * @param maxQueued     how many further loads wait; 0 or above. Callers that share a load take one place
 * @param queueTimeout  how long a load waits before its callers are rejected; 100 ms or above
 */
public record LoadLimit(int maxConcurrent, int maxQueued, Duration queueTimeout) {

    static final int DEFAULT_MAX_QUEUED = 1000;
    static final Duration DEFAULT_QUEUE_TIMEOUT = Duration.ofSeconds(5);

    /** Returns a limit with the default queue: 1000 places and 5 seconds. */
    public static LoadLimit of(int maxConcurrent) {
        return new LoadLimit(maxConcurrent, DEFAULT_MAX_QUEUED, DEFAULT_QUEUE_TIMEOUT);
    }
}
