package io.redtier.testkit;

import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Schedules tasks on a {@link Timeline}. Shutting it down leaves the tasks of other schedulers alone. Thread-safe. */
final class ManualScheduler extends AbstractExecutorService implements ScheduledExecutorService {
    private final Timeline timeline;
    /** Guarded by the timeline. */
    private boolean shutdown;

    ManualScheduler(Timeline timeline) {
        this.timeline = timeline;
    }

    private final class Task<V> extends FutureTask<V> implements ScheduledFuture<V> {
        private final long due;
        private final long order;

        Task(Callable<V> call, long due, long order) {
            super(call);
            this.due = due;
            this.order = order;
        }

        ManualScheduler owner() {
            return ManualScheduler.this;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(due - timeline.now(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            Task<?> that = (Task<?>) other;
            return due == that.due ? Long.compare(order, that.order) : Long.compare(due, that.due);
        }
    }

    /** A clock that only {@link #advance} moves. It runs the tasks in the thread that moves it. Thread-safe. */
    static final class Timeline {
        /** Guarded by this, as is all else. */
        private final PriorityQueue<Task<?>> tasks = new PriorityQueue<>();

        private long now;
        private long added;

        /** ns since the start. */
        synchronized long now() {
            return now;
        }

        void advance(long nanos) {
            long end = now() + nanos;
            for (Task<?> next = nextUntil(end); next != null; next = nextUntil(end)) {
                // Not under the lock: it may want to know the time, or to be called again.
                next.run();
            }
        }

        /** The next task, at whose time it is now; null at the end. */
        private synchronized Task<?> nextUntil(long end) {
            Task<?> next = tasks.peek();
            if (next == null || next.due > end) {
                now = Math.max(now, end);
                return null;
            }
            now = Math.max(now, next.due);
            return tasks.poll();
        }
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> call, long delay, TimeUnit unit) {
        synchronized (timeline) {
            if (shutdown) {
                throw new RejectedExecutionException("closed");
            }
            Task<V> task = new Task<>(call, timeline.now + Math.max(0, unit.toNanos(delay)), timeline.added++);
            timeline.tasks.add(task);
            return task;
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return schedule(
                () -> {
                    task.run();
                    return null;
                },
                delay,
                unit);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long initial, long period, TimeUnit unit) {
        throw new UnsupportedOperationException("the test kit's scheduler does not support periodic tasks");
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long initial, long delay, TimeUnit unit) {
        throw new UnsupportedOperationException("the test kit's scheduler does not support periodic tasks");
    }

    @Override
    public void execute(Runnable task) {
        ScheduledFuture<?> unused = schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public void shutdown() {
        synchronized (timeline) {
            shutdown = true;
            timeline.tasks.removeIf(task -> task.owner().equals(this));
        }
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        synchronized (timeline) {
            return shutdown;
        }
    }

    @Override
    public boolean isTerminated() {
        return isShutdown();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return isShutdown();
    }
}
