package io.redtier.runtime.queue;

import io.redtier.runtime.DoNotRetryException;
import io.redtier.runtime.RetryLaterException;
import io.redtier.runtime.context.FailureText;
import io.redtier.runtime.json.UnreadableData;
import java.time.Duration;

/** Describes why an attempt of a job failed. Pure functions. */
final class JobErrors {
    private JobErrors() {}

    /** Why the thread of a handler was interrupted. */
    enum Stop {
        NONE,
        /** It took longer than the visibility timeout without a sign of life. */
        SILENT,
        /** Its workers were closed. */
        CLOSED
    }

    /** @param timedOut whether the attempt ran in another worker */
    static String describe(Throwable error, Stop stop, boolean timedOut, Duration visibilityTimeout) {
        if (stop == Stop.SILENT) {
            return "it took longer than visibilityTimeout " + visibilityTimeout
                    + " without a sign of life; call progress or extend, or raise visibilityTimeout";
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
