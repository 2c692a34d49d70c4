package io.redtier.runtime.queue;

import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.queue.StreamQueue.Site;
import io.redtier.runtime.thread.DaemonThreads;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Runs the jobs of one queue in this process. A job occupies a worker and its memory until its end is recorded in Redis, so a
 * crash repeats at most one job for each worker. A handler that outlives its timeout keeps its worker, which bounds the threads.
 * Thread-safe.
 */
final class JobSlots<T> {
    private final QueueWork<T> work;
    private final JobMemory memory;
    private final Set<JobRun<T>> busy = ConcurrentHashMap.newKeySet();
    /** Jobs whose end is not recorded because no thread was available. */
    private final Set<JobRun<T>> unrecorded = ConcurrentHashMap.newKeySet();

    private final FinishedJobs<JobRun<T>> finished = new FinishedJobs<>();
    private final ExecutorService executor;
    private final JobWatch watch;
    private volatile boolean closed;
    private volatile boolean abandoned;

    JobSlots(QueueWork<T> work) {
        this.work = work;
        this.memory = work.intake().memory();
        AtomicInteger number = new AtomicInteger();
        this.executor = Executors.newCachedThreadPool(
                task -> DaemonThreads.create(task, "redtier-queue-" + work.queue() + "-" + number.incrementAndGet()));
        this.watch = new JobWatch(work.queue(), work.time(), busy, this::check);
    }

    /** Returns the time by which leases are measured. */
    long nanoTime() {
        return work.time().nanoTime();
    }

    /** Returns the jobs that wait for a batch to complete them. */
    FinishedJobs<JobRun<T>> finished() {
        return finished;
    }

    int size() {
        return busy.size();
    }

    void forEach(Consumer<JobRun<T>> action) {
        busy.forEach(action);
    }

    /**
     * Starts a job, or throws if no thread is available. After {@link #close}, returns the job to its queue instead.
     *
     * @param before {@link #nanoTime} before the job was begun in Redis
     */
    void start(JobReservation origin, Site site, Claimed job, long before) {
        JobRun<T> run = new JobRun<>(work, origin, site, job, before);
        busy.add(run);
        memory.hold(job.bytes());
        try {
            watch.wake();
            if (!closed && !work.isAsync()) {
                executor.execute(() -> run.start(() -> handled(run, this::record)));
                return;
            }
        } catch (RuntimeException | Error e) {
            release(run);
            throw e;
        }
        if (closed) {
            if (abandoned) {
                run.abandon();
            }
            run.interruptForStop();
            run.start(() -> handled(run, this::record));
        } else {
            run.start(() -> handled(run, this::recordSeparately));
        }
    }

    /** @param recorder gets a job that no batch completes */
    private void handled(JobRun<T> run, Consumer<JobRun<T>> recorder) {
        if (run.hasTimedOut()) {
            release(run);
            finished.wake();
            return;
        }
        boolean batched = false;
        try {
            batched = run.hasSucceeded() && finished.offer(run);
        } finally {
            if (!batched) {
                recorder.accept(run);
            }
        }
    }

    private void check() {
        for (JobRun<T> run : busy) {
            if (run.timeOutIfDue()) {
                // The handler may ignore its interrupt.
                recordSeparately(run);
            }
            run.interruptIfLost();
            run.noteUnfinished();
        }
        retryUnrecorded();
    }

    /** Records the end of a job on another thread, which retries until Redis accepts it. */
    void recordSeparately(JobRun<T> run) {
        try {
            executor.execute(() -> record(run));
        } catch (RuntimeException | Error e) {
            if (abandoned) {
                release(run);
            } else {
                unrecorded.add(run);
            }
        }
    }

    /** Retries the jobs for which {@link #recordSeparately} found no thread. */
    private void retryUnrecorded() {
        for (JobRun<T> run : Set.copyOf(unrecorded)) {
            if (unrecorded.remove(run)) {
                recordSeparately(run);
            }
        }
    }

    private void record(JobRun<T> run) {
        try {
            run.record();
        } finally {
            release(run);
            finished.wake();
        }
    }

    /** Frees the worker and the memory of a job. After a timeout, both the handler and the recorder must call this method. */
    void release(JobRun<T> run) {
        if (!run.leave()) {
            return;
        }
        memory.hold(-run.bytes());
        busy.remove(run);
        if (closed) {
            synchronized (this) {
                notifyAll();
            }
        }
    }

    /** Starts no more handlers. Running jobs continue, and each records its own end. */
    void close() {
        closed = true;
        finished.close().forEach(this::recordSeparately);
    }

    boolean isClosed() {
        return closed;
    }

    /** Returns whether all jobs have ended before the deadline of {@link System#nanoTime}. Call {@link #close} first. */
    synchronized boolean awaitEmpty(long deadline) throws InterruptedException {
        while (!busy.isEmpty() && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        return busy.isEmpty();
    }

    /** Leaves the jobs whose end is not recorded by now to the visibility timeout. */
    void abandon() {
        abandoned = true;
        watch.close();
        busy.forEach(JobRun::abandon);
        retryUnrecorded();
        executor.shutdown();
    }
}
