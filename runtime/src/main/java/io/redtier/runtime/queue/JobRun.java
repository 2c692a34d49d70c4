package io.redtier.runtime.queue;

import io.redtier.runtime.Job;
import io.redtier.runtime.JobEvent;
import io.redtier.runtime.JobLostException;
import io.redtier.runtime.JobReturnedException;
import io.redtier.runtime.queue.JobErrors.Stop;
import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.queue.StreamQueue.Site;
import io.redtier.runtime.thread.Sleep;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one attempt of a job and reports its end to Redis. The attempt expires at a deadline of this process' monotonic
 * clock, which each sign of life moves.
 */
final class JobRun<T> {
    private static final Logger LOG = LoggerFactory.getLogger(JobRun.class);
    private static final long PAUSE_MILLIS = 200;
    /** How long the end of a job is sent again until Redis accepts it; in time unless another worker has the job. */
    private static final Duration MAX_PERSIST_TIME = Duration.ofMinutes(10);
    /** After the visibility timeout, gives up an end that a reachable Redis has refused this often. */
    private static final int MAX_REFUSALS = 10;

    private static final String END = "the result of";

    private final QueueWork<T> work;
    private final Site site;
    private final Claimed claimed;
    private final NextJobs nextJobs;
    /** Brings the next job with the end of this one; null: none is known. */
    private NextJobs.Turn turn;

    private volatile long deadline;
    private volatile int progress;
    private volatile String resultJson;
    /** Guarded by this: the thread while the handler runs, and why it was interrupted. */
    private Thread handling;

    private Stop stopped = Stop.NONE;
    private volatile boolean abandoned;

    /** @param before {@link System#nanoTime} before the job was claimed */
    JobRun(QueueWork<T> work, Site site, Claimed claimed, long before, NextJobs nextJobs) {
        this.work = work;
        this.site = site;
        this.claimed = claimed;
        this.nextJobs = nextJobs;
        prolong(before);
    }

    long bytes() {
        return claimed.bytes();
    }

    /** Runs the job; returns the turn with the next job for this thread, or null. */
    NextJobs.Turn run() {
        long started = System.nanoTime();
        Throwable error = claimed.timedOut()
                ? new IOException("its worker died, or was silent for longer than visibilityTimeout")
                : handle();
        if (error != null) {
            AttemptRecorder recorder = new AttemptRecorder(work, site, claimed, progress, System.nanoTime() - started);
            Stop stop = stopped();
            if (!persist(END, () -> recorder.record(error, stop)) && !claimed.timedOut()) {
                reportLost();
            }
            return null;
        }
        JobMemory memory = work.intake().memory();
        boolean prefetches = work.intake().open().getAsBoolean() && memory.tryPrefetch(QueueStore.MAX_BYTES);
        try {
            if (!complete(prefetches)) {
                reportLost();
                return null;
            }
            work.meters().ended(JobEvent.Type.Completed, System.nanoTime() - started);
            if (turn == null || !persist("the start of the job after", this::beginNext) || turn.next() == null) {
                return null;
            }
            memory.hold(turn.next().bytes() - bytes());
            return turn;
        } finally {
            memory.fetched(prefetches ? QueueStore.MAX_BYTES : 0);
        }
    }

    private void reportLost() {
        work.meters().lost();
        LOG.warn(
                "job {} of queue \"{}\" finished after it had been reassigned to another worker",
                claimed.id(),
                work.queue());
    }

    private synchronized Stop stopped() {
        return stopped;
    }

    private boolean beginNext() {
        turn.begin();
        return true;
    }

    /** Calls the handler; returns its error, or null. */
    private Throwable handle() {
        try {
            T payload = work.codec().decodeForHandler(claimed.payload());
            synchronized (this) {
                if (stopped != Stop.NONE) {
                    return new JobReturnedException("its worker was stopped before the handler started");
                }
                handling = Thread.currentThread();
            }
            work.handler().handle(new Handle(payload));
            return null;
        } catch (Throwable e) {
            // Errors, too, fail only this job; the worker goes on.
            return e;
        } finally {
            synchronized (this) {
                handling = null;
                // Clears our own interrupt: the thread still has to report to Redis.
                Thread.interrupted();
            }
        }
    }

    private boolean complete(boolean prefetches) {
        Duration keep = site.policy().keepCompleted();
        try {
            turn = prefetches ? nextJobs.turn(site.store()) : null;
            if (turn != null) {
                return turn.complete(claimed, keep, event(JobEvent.Type.Completed));
            }
        } catch (RuntimeException | Error e) {
            LOG.debug("could not record the completion of job {}, retrying", claimed.id(), e);
        }
        return persist(END, () -> site.store().complete(claimed, keep, event(JobEvent.Type.Completed)));
    }

    /**
     * Repeats a call until Redis accepts it, also after errors such as a lack of memory: otherwise a completed job
     * would run again.
     */
    private boolean persist(String what, BooleanSupplier call) {
        long end = System.nanoTime() + MAX_PERSIST_TIME.toNanos();
        int refusals = 0;
        while (true) {
            try {
                return call.getAsBoolean();
            } catch (RuntimeException | Error e) {
                long now = System.nanoTime();
                refusals = site.store().redis().current().isReachable() ? refusals + 1 : 0;
                boolean refused = refusals > MAX_REFUSALS && now - deadline >= 0;
                if (abandoned || refused || now - end >= 0 || !Sleep.forMillis(PAUSE_MILLIS)) {
                    LOG.warn(
                            "{} job {} of queue \"{}\" could not be recorded in Redis: {}",
                            what,
                            claimed.id(),
                            work.queue(),
                            e.getMessage());
                    return false;
                }
            }
        }
    }

    private byte[] event(JobEvent.Type type) {
        String result = type == JobEvent.Type.Completed ? resultJson : null;
        return JobEvents.encode(new JobEvent(type, claimed.id(), claimed.attempt(), progress, null, result));
    }

    private void prolong(long since) {
        deadline = since + site.policy().visibilityTimeout().toNanos();
    }

    /** To be called about once a second while the job runs: it ends where it was claimed. */
    void noteUnfinished() {
        site.noteUnfinished();
    }

    void interruptIfSilent() {
        if (System.nanoTime() - deadline >= 0 && !work.intake().handlerTimesOut()) {
            interrupt(Stop.SILENT);
        }
    }

    /** Returns the job of a silent handler while its workers stop; false if the handler is not silent. */
    boolean interruptForStopIfSilent() {
        boolean silent = System.nanoTime() - deadline >= 0;
        if (silent) {
            interruptForStop();
        }
        return silent;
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
            if (handling != null) {
                handling.interrupt();
            }
        }
    }

    /** The job as the handler sees it. */
    private final class Handle implements Job<T>, RunningJob {
        private final T payload;

        Handle(T payload) {
            this.payload = payload;
        }

        @Override
        public String id() {
            return claimed.id();
        }

        @Override
        public JobTrace trace() {
            return claimed.trace();
        }

        @Override
        public Duration visibilityTimeout() {
            return site.policy().visibilityTimeout();
        }

        @Override
        public T payload() {
            return payload;
        }

        @Override
        public int attempt() {
            return claimed.attempt();
        }

        @Override
        public void progress(int percent) {
            if (percent < 0 || percent > 100) {
                throw new IllegalArgumentException("progress " + percent + " is out of range; use 0 to 100");
            }
            progress = percent;
            extend(percent);
        }

        @Override
        public void extend() {
            extend(null);
        }

        @Override
        public void result(Object result) {
            resultJson = work.codec().encodeResult(result);
        }

        private void extend(Integer percent) {
            long before = System.nanoTime();
            if (!site.store()
                    .extend(claimed, site.policy().visibilityTimeout(), percent, event(JobEvent.Type.Progress))) {
                throw new JobLostException(work.queue(), claimed.id());
            }
            prolong(before);
        }
    }
}
