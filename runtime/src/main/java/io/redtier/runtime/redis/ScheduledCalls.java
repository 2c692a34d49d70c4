package io.redtier.runtime.redis;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.redis.script.ScriptCall;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews and releases leases in the background. Calls that are due are sent in one batch, so that thousands of leases
 * are renewed in time. Each Redis has its own batches: one that hangs does not delay the others. Thread-safe.
 */
public final class ScheduledCalls {
    /** The size of an executor: one thread for each Redis that hangs, and one more. */
    public static final int THREADS = 4;

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledCalls.class);
    /** Tasks that are due within this time after another go into the same batch. */
    private static final long EARLY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** Calls per round trip: Redis runs them without a pause, for some ms at most. */
    private static final int MAX_CALLS = 256;

    private static final int MAX_BYTES = 128 * 1024;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Time time;
    private final ScheduledExecutorService executor;
    private final Map<RedisConnection, TaskQueue> queues = new HashMap<>();

    /** @param executor calls Redis; closed by the caller */
    public ScheduledCalls(Time time, ScheduledExecutorService executor) {
        this.time = time;
        this.executor = executor;
    }

    /** A call to Redis that is sent once or periodically. Used by one thread at a time. */
    public abstract static class Task {
        /** Of {@link Time#nanoTime}; guarded by the queues, like all fields. */
        private long due;

        private long number;
        private boolean waiting;

        /** The call to send now; null ends the task, unless the task has added itself again. */
        protected abstract ScriptCall call();

        /**
         * Handles the reply.
         *
         * @param reply as of {@link RedisConnection#eval}, or a {@link RedisUnavailableException}
         * @return delay in ns until the next call; below 0: none
         */
        protected abstract long onReply(Object reply);

        /** Returns whether the call is sent even after a failed round trip, which may have gone to another shard. */
        protected boolean isAlwaysSent() {
            return false;
        }
    }

    /** Whether tasks are no longer run. */
    public boolean isClosed() {
        return executor.isShutdown();
    }

    /** Schedules a task. The connection may be null if the task then returns no call. */
    public void add(RedisConnection redis, long after, Task task) {
        synchronized (queues) {
            queues.computeIfAbsent(redis, TaskQueue::new).add(task, time.nanoTime() + after);
        }
    }

    /** Removes a task, unless its call is under way. */
    public void remove(RedisConnection redis, Task task) {
        synchronized (queues) {
            TaskQueue queue = queues.get(redis);
            if (queue != null && task.waiting) {
                queue.tasks.remove(task);
                task.waiting = false;
            }
        }
    }

    /** Runs a short action that throws nothing after some ns; null if this is closed. */
    public Future<?> after(long nanos, Runnable task) {
        while (true) {
            try {
                return executor.schedule(task, Math.max(0, nanos), TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException e) {
                LOG.debug("this Redtier instance is closed, so leases are left to expire");
                return null;
            } catch (OutOfMemoryError e) {
                // Nothing else would run the action.
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    /** The tasks of one Redis. Guarded by the map of queues. */
    private final class TaskQueue {
        private final RedisConnection redis;
        private final TreeSet<Task> tasks =
                new TreeSet<>(Comparator.<Task>comparingLong(task -> task.due).thenComparingLong(task -> task.number));
        private long added;
        private boolean busy;
        private boolean scheduled;
        private long wake;
        private Future<?> timer;

        TaskQueue(RedisConnection redis) {
            this.redis = redis;
        }

        void add(Task task, long due) {
            if (!task.waiting) {
                task.due = due;
                task.number = added++;
                tasks.add(task);
                task.waiting = true;
            }
            schedule();
        }

        private void schedule() {
            if (busy || tasks.isEmpty()) {
                return;
            }
            long due = tasks.first().due;
            if (!scheduled || due - wake < 0) {
                scheduled = true;
                wake = due;
                if (timer != null) {
                    timer.cancel(false);
                }
                timer = after(due - time.nanoTime(), this::run);
            }
        }

        private void run() {
            try {
                work();
            } catch (RuntimeException | Error e) {
                // Such as a temporary lack of memory. Nothing else would run the queue again.
                LOG.error("lease maintenance failed, retrying", e);
                Future<?> unused = after(RETRY_NANOS, this::run);
            }
        }

        private void work() {
            List<Task> due = begin();
            if (due.isEmpty()) {
                return;
            }
            int next = 0;
            try {
                while (next < due.size()) {
                    next = send(due, next);
                }
            } catch (RuntimeException | Error e) {
                LOG.error("a batch of lease maintenance calls failed, retrying", e);
                due.subList(next, due.size()).forEach(task -> reschedule(task, RETRY_NANOS));
            } finally {
                end();
            }
        }

        private List<Task> begin() {
            List<Task> due = new ArrayList<>();
            synchronized (queues) {
                if (busy) {
                    return due;
                }
                scheduled = false;
                long until = time.nanoTime() + EARLY_NANOS;
                for (Task task : tasks) {
                    if (task.due - until > 0) {
                        break;
                    }
                    due.add(task);
                }
                for (Task task : due) {
                    tasks.remove(task);
                    task.waiting = false;
                }
                busy = !due.isEmpty();
                schedule();
                forgetIfIdle();
            }
            return due;
        }

        private void end() {
            synchronized (queues) {
                busy = false;
                schedule();
                forgetIfIdle();
            }
        }

        private void forgetIfIdle() {
            if (tasks.isEmpty() && !busy) {
                queues.remove(redis, this);
            }
        }

        /** Sends as many calls as fit in one round trip; returns the index of the next task. */
        private int send(List<Task> due, int first) {
            List<Task> asked = new ArrayList<>();
            List<ScriptCall> calls = new ArrayList<>();
            int next = first;
            for (long bytes = 0; next < due.size() && calls.size() < MAX_CALLS && bytes < MAX_BYTES; next++) {
                ScriptCall call = due.get(next).call();
                if (call != null) {
                    asked.add(due.get(next));
                    calls.add(call);
                    bytes += size(call);
                }
            }
            if (calls.isEmpty()) {
                return next;
            }
            List<Object> replies = ask(calls);
            for (int i = 0; i < asked.size(); i++) {
                tell(asked.get(i), replies.get(i));
            }
            if (replies.stream().allMatch(RedisUnavailableException.class::isInstance)) {
                // The others would run into the same timeout, some of them too late.
                List<Task> rest = due.subList(next, due.size());
                rest.stream().filter(task -> !task.isAlwaysSent()).forEach(task -> tell(task, replies.get(0)));
                rest.removeIf(task -> !task.isAlwaysSent());
            }
            return next;
        }

        private List<Object> ask(List<ScriptCall> calls) {
            try {
                return PipelinedCalls.eval(redis, calls, () -> {});
            } catch (RuntimeException | Error e) {
                LOG.error("a round trip for lease maintenance failed, retrying", e);
                return Collections.nCopies(
                        calls.size(), new RedisUnavailableException("of a lease", String.valueOf(e), e));
            }
        }

        private void tell(Task task, Object reply) {
            long reschedule = RETRY_NANOS;
            try {
                reschedule = task.onReply(reply);
            } catch (RuntimeException | Error e) {
                LOG.error("handling a reply for a lease failed, retrying", e);
            }
            if (reschedule >= 0) {
                reschedule(task, reschedule);
            }
        }

        private void reschedule(Task task, long after) {
            synchronized (queues) {
                add(task, time.nanoTime() + after);
            }
        }

        private static int size(ScriptCall call) {
            int size = 100;
            for (String key : call.keys()) {
                size += key.length();
            }
            for (byte[] argument : call.args()) {
                size += argument.length;
            }
            return size;
        }
    }
}
