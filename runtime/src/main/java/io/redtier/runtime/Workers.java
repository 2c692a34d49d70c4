package io.redtier.runtime;

import java.time.Duration;

/** The workers of a queue in this process. Thread-safe. */
public interface Workers extends AutoCloseable {
    /** Returns the number of jobs that are running in this process. */
    int running();

    /**
     * Stops taking jobs, and waits for the running ones, whose heartbeats and timeouts continue. A job is interrupted
     * when the time is up. If its handler ends within three more seconds, the job returns to the queue immediately and
     * uses no attempt, at most five times for each job. Otherwise, the attempt fails after {@code visibilityTimeout}.
     *
     * @param patience how long to wait before running jobs are interrupted
     * @return whether all jobs finished in time
     */
    boolean stop(Duration patience);

    /** Calls {@link #stop} with {@link Redtier.Builder#workerShutdownTimeout}, which is ten seconds by default. */
    @Override
    void close();
}
