package io.redtier.runtime.queue;

import io.redtier.runtime.DoNotRetryException;
import io.redtier.runtime.JobReturnedException;
import io.redtier.runtime.RetryLaterException;
import io.redtier.runtime.queue.JobErrors.Stop;
import io.redtier.runtime.queue.QueueStore.Claimed;

/** What becomes of a job whose handler has not completed it. Pure. */
enum AttemptEnd {
    /** The job is waiting again, and the attempt does not count. */
    RETURNED,
    /** As {@link #RETURNED}, and the return counts toward {@link #MAX_TERMINATIONS}. */
    TERMINATED,
    /** The job is delayed, and the attempt does not count. */
    POSTPONED,
    /** The job is due immediately. The attempt counts toward {@link #MAX_TERMINATIONS} instead of {@code maxAttempts}. */
    SPARED,
    FAILED,
    DEAD;

    /** Bounds the runs of a job that makes its pod terminate. */
    static final int MAX_TERMINATIONS = 5;

    static AttemptEnd of(Throwable error, Stop stop, Claimed job, int maxAttempts) {
        boolean mayTerminate = job.spared() + job.terminated() < MAX_TERMINATIONS;
        if (error instanceof DoNotRetryException) {
            return DEAD;
        }
        if (stop == Stop.TIMEOUT || stop == Stop.LOST) {
            return failure(job, maxAttempts);
        }
        if (error instanceof JobReturnedException) {
            return RETURNED;
        }
        if (error instanceof RetryLaterException) {
            return POSTPONED;
        }
        if (error instanceof WorkerTerminatingException && mayTerminate) {
            return TERMINATED;
        }
        return stop == Stop.CLOSED && mayTerminate ? SPARED : failure(job, maxAttempts);
    }

    static AttemptEnd failure(Claimed job, int maxAttempts) {
        return job.counted() >= maxAttempts ? DEAD : FAILED;
    }
}
