package io.redtier.runtime.queue;

import io.redtier.runtime.DoNotRetryException;
import io.redtier.runtime.RetryLaterException;
import io.redtier.runtime.context.FailureText;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.document.values.Durations;
import io.redtier.runtime.json.UnreadableData;

/** Describes why an attempt of a job failed. Pure functions. */
final class JobErrors {
    private JobErrors() {}

    /** Why the thread of a handler was interrupted. */
    enum Stop {
        NONE,
        /** It has reported no progress for the queue's {@code timeout}. */
        TIMEOUT,
        /** Another worker has the job, or may have it. */
        LOST,
        /** Its workers were closed. */
        CLOSED
    }

    /** @param timedOut whether the attempt ran in another worker */
    static String describe(Throwable error, Stop stop, boolean timedOut, QueueEntry policy) {
        if (stop == Stop.TIMEOUT) {
            return "it neither ended nor reported progress within its timeout of "
                    + Durations.format(policy.effectiveTimeout()) + "; report progress, or raise the queue's timeout";
        }
        if (stop == Stop.LOST) {
            return "its worker's heartbeat did not reach Redis within visibilityTimeout "
                    + Durations.format(policy.visibilityTimeout());
        }
        if (stop == Stop.CLOSED) {
            return "its worker was stopped";
        }
        if (error instanceof UnreadablePayload) {
            return UnreadableData.expired(error.getMessage());
        }
        boolean isReason = timedOut
                || error instanceof RetryLaterException
                || error instanceof DoNotRetryException
                || error instanceof WorkerTerminatingException;
        return isReason ? FailureText.withRootCause(error.getMessage(), error) : FailureText.of(error);
    }
}
