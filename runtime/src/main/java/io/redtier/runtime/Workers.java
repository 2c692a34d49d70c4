package io.redtier.runtime;

import java.time.Duration;

/** The workers of a queue in this process. Thread-safe. */
public interface Workers extends AutoCloseable {
    /** How many jobs are being done in this process. */
    int running();

    /**
     * Takes no further jobs and waits for those that are being done. What is not done then is interrupted, and so
     * is a job that stays silent for {@code visibilityTimeout}. If the handler ends within three seconds more, the job
     * is given back: it is redelivered immediately, and this attempt does not count for {@code maxAttempts}, at most five
     * times for each job. Otherwise, the attempt fails after {@code visibilityTimeout}.
     *
     * @param patience how long to wait
     * @return whether all were done in time
     */
    boolean stop(Duration patience);

    /** As {@link #stop} with a patience of ten seconds. */
    @Override
    void close();
}
