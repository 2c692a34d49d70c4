package io.redtier.runtime.queue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Passes finished jobs and wake-ups to the thread that sends the batches of a queue. Thread-safe. */
final class FinishedJobs<J> {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<J> jobs = new ArrayList<>();
    /** How many jobs the thread waits for. */
    private int awaited;

    private boolean woken;
    private boolean closed;

    /** Returns false after {@link #close}: then the caller must record the job. */
    boolean offer(J job) {
        lock.lock();
        try {
            if (!closed && jobs.add(job) && jobs.size() == awaited) {
                changed.signal();
            }
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    void wake() {
        lock.lock();
        try {
            woken = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for a job or a wake-up, and moves all jobs to {@code target}.
     *
     * @param enough      with fewer jobs, but at least one, waits for more
     * @param lingerNanos the longest such wait
     */
    void await(long nanos, int enough, long lingerNanos, Collection<J> target) throws InterruptedException {
        lock.lock();
        try {
            awaitJobs(1, nanos);
            if (!jobs.isEmpty()) {
                awaitJobs(enough, lingerNanos);
            }
            woken = false;
            target.addAll(jobs);
            jobs.clear();
        } finally {
            lock.unlock();
        }
    }

    private void awaitJobs(int count, long nanos) throws InterruptedException {
        awaited = count;
        long left = nanos;
        while (jobs.size() < count && !woken && left > 0) {
            left = changed.awaitNanos(left);
        }
    }

    /** Accepts no more jobs, and returns those that the thread has not received. */
    List<J> close() {
        lock.lock();
        try {
            closed = true;
            wake();
            List<J> left = List.copyOf(jobs);
            jobs.clear();
            return left;
        } finally {
            lock.unlock();
        }
    }
}
