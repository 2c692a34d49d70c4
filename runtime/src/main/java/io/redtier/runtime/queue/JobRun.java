package io.redtier.runtime.queue;

import io.redtier.runtime.JobEvent;
import io.redtier.runtime.JobReturnedException;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.queue.JobErrors.Stop;
import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.queue.StreamQueue.Site;
import io.redtier.runtime.thread.Sleep;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one attempt of a job, ends it if it reports no progress for the queue's timeout, and reports its end to Redis. */
final class JobRun<T> {
    private static final Logger LOG = LoggerFactory.getLogger(JobRun.class);
    private static final long PAUSE_MILLIS = 200;
    /** How long the end of a job is sent again until Redis accepts it; in time unless another worker has the job. */
    private static final Duration MAX_PERSIST_TIME = Duration.ofMinutes(10);
    /** After the visibility timeout, gives up an end that a reachable Redis has refused this often. */
    private static final int MAX_REFUSALS = 10;

    private final QueueWork<T> work;
    private final JobReservation origin;
    private final Site site;
    private final Claimed claimed;
    private final JobLease lease;
    private final JobProgress<T> progress;
    private volatile long started;
    private long handlerNanos;
    /** Null if the handler has succeeded. */
    private Throwable error;

    /** Guarded by this, like the next four fields: what interrupts the handler while it runs. */
    private Runnable interrupter;

    /** The thread of a blocking handler while it runs. */
    private Thread thread;

    private Stop stopped = Stop.NONE;
    private boolean ended;
    /** How many threads must still call {@link #leave}. */
    private int holders = 1;

    private volatile boolean abandoned;

    /** @param before {@link JobSlots#nanoTime} before the job was claimed */
    JobRun(QueueWork<T> work, JobReservation origin, Site site, Claimed claimed, long before) {
        this.work = work;
        this.site = site;
        this.claimed = claimed;
        this.origin = origin;
        this.progress = new JobProgress<>(work, site, claimed, before);
        this.started = progress.progressed();
        this.lease = progress.lease();
    }

    long bytes() {
        return claimed.bytes();
    }

    /** Returns whether a batch of this location can complete the job. */
    @SuppressWarnings("ReferenceEquality")
    boolean belongsTo(Site location, JobReservation reservation) {
        return origin == reservation
                && location.policy().keepCompleted().equals(site.policy().keepCompleted());
    }

    /** Calls the handler, and then {@code handled}. With a blocking handler, both run on the caller's thread. */
    void start(Runnable handled) {
        started = System.nanoTime();
        if (claimed.timedOut()) {
            ended(new IOException("its worker died, or sent no heartbeat for visibilityTimeout"), handled);
        } else if (work.isAsync()) {
            var unused =
                    work.app().callIsolated(this::handleAsync).whenComplete((done, failure) -> ended(failure, handled));
        } else {
            ended(work.app().callIsolated(this::handle), handled);
        }
    }

    private void ended(Throwable failure, Runnable handled) {
        end(failure);
        handled.run();
    }

    /** Notes the outcome, unless the attempt has one. */
    private synchronized void end(Throwable failure) {
        if (!ended) {
            ended = true;
            error = failure;
            handlerNanos = System.nanoTime() - started;
        }
    }

    boolean hasSucceeded() {
        return error == null;
    }

    long handlerNanos() {
        return handlerNanos;
    }

    int resultLength() {
        return progress.resultLength();
    }

    JobBatch.Completion completion() {
        return new JobBatch.Completion(claimed.reserved(), progress.event(JobEvent.Type.Completed));
    }

    /** Records the end of the attempt in Redis, without a batch. */
    void record() {
        if (hasSucceeded()) {
            reportCompletion(persist(() -> JobBatch.complete(site, completion())));
            return;
        }
        AttemptRecorder recorder = new AttemptRecorder(work, site, claimed, progress.percent(), handlerNanos);
        Stop stop = stopped();
        boolean recorded = persist(() -> recorder.record(error, stop));
        // A handler that has timed out may still hold the job.
        lease.end();
        if (!recorded && !claimed.timedOut()) {
            reportLost();
        }
    }

    /** @param recorded false if another worker has the job */
    void reportCompletion(boolean recorded) {
        if (recorded) {
            work.meters().completed(System.nanoTime() - started);
        } else {
            reportLost();
        }
    }

    private void reportLost() {
        work.meters().lost();
        LOG.warn(
                "job {} of queue \"{}\" finished after it had been reassigned to another worker",
                Masks.jobId(claimed.id()),
                work.queue());
    }

    private synchronized Stop stopped() {
        return stopped;
    }

    /** Calls the handler; returns its error, or null. */
    private Throwable handle() {
        try {
            T payload = work.codec().decodeForHandler(claimed.payload());
            if (!interruptWith(Thread.currentThread()::interrupt, Thread.currentThread())) {
                return notStarted();
            }
            work.handler().handle(progress.job(payload));
            return null;
        } catch (Throwable e) {
            // Errors, too, fail only this job; the worker goes on.
            return e;
        } finally {
            synchronized (this) {
                interrupter = null;
                thread = null;
                // Clears our own interrupt: the thread still has to report to Redis.
                Thread.interrupted();
            }
        }
    }

    private CompletableFuture<Void> handleAsync() {
        try {
            T payload = work.codec().decodeForHandler(claimed.payload());
            if (stopped() != Stop.NONE) {
                return CompletableFuture.failedFuture(notStarted());
            }
            CompletableFuture<Void> attempt = work.asyncHandler().start(progress.job(payload));
            Runnable abort = () -> attempt.completeExceptionally(
                    hasTimedOut() ? new TimeoutException() : new WorkerTerminatingException("its worker was stopped"));
            if (!interruptWith(abort, null)) {
                abort.run();
            }
            return attempt;
        } catch (Throwable e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Returns false if the job was interrupted before. */
    private synchronized boolean interruptWith(Runnable action, Thread handler) {
        thread = handler;
        interrupter = action;
        return stopped == Stop.NONE;
    }

    private static JobReturnedException notStarted() {
        return new JobReturnedException("its worker was stopped before the handler started");
    }

    /**
     * Repeats a call until Redis accepts it, also after errors such as a lack of memory: otherwise a completed job
     * would run again.
     */
    private boolean persist(BooleanSupplier call) {
        long since = System.nanoTime();
        int refusals = 0;
        while (true) {
            try {
                return call.getAsBoolean();
            } catch (RuntimeException | Error e) {
                long nanos = System.nanoTime() - since;
                refusals = site.store().redis().current().isReachable() ? refusals + 1 : 0;
                boolean refused = refusals > MAX_REFUSALS
                        && nanos >= site.policy().visibilityTimeout().toNanos();
                if (abandoned || refused || nanos >= MAX_PERSIST_TIME.toNanos() || !Sleep.forMillis(PAUSE_MILLIS)) {
                    LOG.warn(
                            "the result of job {} of queue \"{}\" could not be recorded in Redis: {}",
                            Masks.jobId(claimed.id()),
                            work.queue(),
                            e.getMessage());
                    return false;
                }
            }
        }
    }

    JobLease lease() {
        return lease;
    }

    /** To be called at least once a second while the job runs: it ends where it was claimed. */
    void noteUnfinished() {
        site.noteUnfinished();
    }

    /** Fails the attempt if its timeout has passed, whatever its handler does next. If so, the caller must {@link #record} it. */
    synchronized boolean timeOutIfDue() {
        if (ended
                || System.nanoTime() - progress.progressed()
                        < TimeUnit.NANOSECONDS.convert(site.policy().effectiveTimeout())) {
            return false;
        }
        TimeoutException timeout = new TimeoutException("the handler was here at its timeout");
        if (thread != null) {
            timeout.setStackTrace(thread.getStackTrace());
        }
        end(timeout);
        progress.timeOut();
        holders++;
        interrupt(Stop.TIMEOUT);
        return true;
    }

    boolean hasTimedOut() {
        return progress.hasTimedOut();
    }

    synchronized void interruptIfLost() {
        if (!ended && !work.isAsync() && lease.isLost()) {
            interrupt(Stop.LOST);
        }
    }

    /** Returns whether the caller was the last to hold the job. */
    synchronized boolean leave() {
        holders--;
        if (holders == 0) {
            lease.end();
        }
        return holders == 0;
    }

    void interruptForStop() {
        interrupt(Stop.CLOSED);
    }

    /** Called before the connections close: an end that is not reported by now is left to the visibility timeout. */
    void abandon() {
        abandoned = true;
    }

    private synchronized void interrupt(Stop reason) {
        if (stopped == Stop.NONE && !claimed.timedOut()) {
            stopped = reason;
            if (interrupter != null) {
                interrupter.run();
            }
        }
    }
}
