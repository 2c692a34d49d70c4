package io.redtier.runtime.queue;

import io.redtier.runtime.JobEvent;
import io.redtier.runtime.RetryLaterException;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.queue.JobErrors.Stop;
import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.queue.ReturnedJobs.Postponement;
import io.redtier.runtime.queue.StreamQueue.Site;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records in Redis, in the metrics and in the log how an attempt ended whose job is not completed. For one thread. */
final class AttemptRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(JobRun.class);

    private final QueueWork<?> work;
    private final Site site;
    private final Claimed job;
    private final int progress;
    private final long nanos;

    /** @param nanos how long the handler ran */
    AttemptRecorder(QueueWork<?> work, Site site, Claimed job, int progress, long nanos) {
        this.work = work;
        this.site = site;
        this.job = job;
        this.progress = progress;
        this.nanos = nanos;
    }

    /** Returns false if another worker has the job. May be called again if it throws. */
    boolean record(Throwable error, Stop stop) {
        String text = JobErrors.describe(error, stop, job.timedOut(), site.policy());
        if (error instanceof UnreadablePayload) {
            return unreadable(error, text);
        }
        AttemptEnd end = AttemptEnd.of(error, stop, job, site.policy().maxAttempts());
        return switch (end) {
            case RETURNED, TERMINATED -> ReturnedJobs.giveBack(site.store(), job, end == AttemptEnd.TERMINATED);
            case POSTPONED -> postpone((RetryLaterException) error, text);
            case SPARED, FAILED, DEAD -> fail(end, error, text);
        };
    }

    private boolean unreadable(Throwable error, String text) {
        UnreadableJobs.Outcome outcome = work.codec().unreadable().giveBack(site.store(), job, error.getMessage());
        if (outcome == UnreadableJobs.Outcome.RETURNED) {
            work.meters().unreadable(nanos);
            return true;
        }
        return outcome == UnreadableJobs.Outcome.EXPIRED && fail(AttemptEnd.DEAD, error, text);
    }

    private boolean postpone(RetryLaterException request, String text) {
        Postponement outcome = ReturnedJobs.postpone(site.store(), job, request.delay(), text);
        if (outcome == Postponement.DELAYED) {
            work.meters().postponed(nanos);
            return true;
        }
        return outcome == Postponement.DELAYED_TOO_LONG
                && fail(
                        AttemptEnd.failure(job, site.policy().maxAttempts()),
                        request,
                        "it has been delayed for " + RetryLaterException.MAX_TOTAL_DELAY.toHours() + " hours in all: "
                                + text);
    }

    private boolean fail(AttemptEnd end, Throwable error, String text) {
        JobEvent.Type type = end == AttemptEnd.DEAD ? JobEvent.Type.Dead : JobEvent.Type.Failed;
        boolean spared = end == AttemptEnd.SPARED;
        Duration delay = end == AttemptEnd.DEAD
                ? null
                : spared
                        ? Duration.ZERO
                        : RetryDelay.after(
                                job.counted(),
                                site.policy().backoff(),
                                ThreadLocalRandom.current().nextDouble());
        byte[] event = JobEvents.encode(new JobEvent(type, job.id(), job.attempt(), progress, text, null));
        if (!site.store().fail(job, text, delay, spared, event, site.policy().maxDeadLetters(), id -> work.overflow()
                .delete(site, id))) {
            return false;
        }
        work.meters().ended(type, nanos);
        LOG.warn(
                "attempt {} of job {} of queue \"{}\" {}: {}",
                job.attempt(),
                Masks.jobId(job.id()),
                work.queue(),
                end == AttemptEnd.DEAD ? "failed permanently" : spared ? "was returned to the queue" : "failed",
                Masks.text(text));
        logStackTrace(end, error);
        return true;
    }

    /** Warns only of a dead job whose handler ran in this process. The sidecar's asynchronous handlers call another one. */
    private void logStackTrace(AttemptEnd end, Throwable error) {
        try {
            if (end == AttemptEnd.DEAD && !job.timedOut() && !work.isAsync() && !(error instanceof UnreadablePayload)) {
                LOG.warn(
                        "job {} of queue \"{}\" is a dead letter because of this error",
                        Masks.jobId(job.id()),
                        work.queue(),
                        error);
            } else {
                LOG.debug("job {} failed with this error", Masks.jobId(job.id()), error);
            }
        } catch (RuntimeException e) {
            // The attempt is already recorded, so an exception that cannot be printed must not cause a retry.
            LOG.debug("the error of job {} cannot be printed", Masks.jobId(job.id()));
        }
    }
}
