package io.redtier.runtime;

/** A job that a worker is running. Thread-safe. */
public interface Job<T> {
    /** The maximum size of a {@linkplain #result result} as JSON. */
    int MAX_RESULT_BYTES = 64 << 10;
    /** Its id: the idempotency key, if it was added with one. */
    String id();

    /** What it was added with. */
    T payload();

    /** Which attempt this is, from 1 on. */
    int attempt();

    /**
     * Reports the job's progress, and restarts the queue's {@code timeout}. A longer job must call this method more
     * often than that timeout. While Redis is unavailable, the report is retried in the background.
     *
     * @param percent 0 to 100
     * @throws JobLostException          if the attempt has timed out, or another worker has the job by now: stop
     * @throws RedisUnavailableException if Redis is unavailable, and has received no heartbeat for {@code visibilityTimeout}
     */
    void progress(int percent);

    /** Restarts the queue's {@code timeout}; throws as {@link #progress}. */
    void extend();

    /**
     * Sets the result that the job's {@code Completed} event carries, see {@link JobEvent#result}. The result is not stored.
     *
     * @param result is written as JSON; null removes an earlier result
     * @throws IllegalArgumentException if the result cannot be written as JSON, or exceeds {@link #MAX_RESULT_BYTES}
     */
    default void result(Object result) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support results");
    }
}
