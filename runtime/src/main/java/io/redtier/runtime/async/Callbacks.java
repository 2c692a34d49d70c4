package io.redtier.runtime.async;

import io.redtier.runtime.thread.DaemonThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes stages, and so runs what the application does after them, in as many threads as there are processors. While
 * all of them are held up, such as by callbacks that block, another one is added every few ms. Thread-safe; to be
 * closed.
 */
final class Callbacks implements Executor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Callbacks.class);
    private static final int THREADS = (int) Math.max(
            2,
            Math.min(
                    Runtime.getRuntime().availableProcessors(),
                    Runtime.getRuntime().maxMemory() / (8 << 20)));
    private static final int MAX_THREADS = 256;
    private static final long IDLE_SECONDS = 10;
    private static final long PATIENCE_MILLIS = 10;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            MAX_THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> DaemonThreads.create(task, "redtier-async-callbacks"),
            // After the end, when all stages are completed.
            new ThreadPoolExecutor.DiscardPolicy());

    private final ScheduledExecutorService timer;
    private final AtomicBoolean watched = new AtomicBoolean();

    /** @param timer looks whether there is progress; closed by the caller */
    Callbacks(ScheduledExecutorService timer) {
        this.timer = timer;
        threads.allowCoreThreadTimeOut(true);
    }

    @Override
    public void execute(Runnable task) {
        try {
            threads.execute(task);
        } catch (OutOfMemoryError e) {
            // There can be no further thread now.
            if (threads.getPoolSize() == 0) {
                task.run();
            } else {
                threads.getQueue().add(task);
            }
        }
        watchIfTasksWait();
    }

    private void watchIfTasksWait() {
        if (!watched.get() && !threads.getQueue().isEmpty() && watched.compareAndSet(false, true)) {
            watch(threads.getCompletedTaskCount());
        }
    }

    private void watch(long completed) {
        try {
            Future<?> unused = timer.schedule(() -> look(completed), PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            // What still waits is run by the threads there are.
            watched.set(false);
        }
    }

    private void look(long before) {
        if (threads.getQueue().isEmpty()) {
            threads.setCorePoolSize(THREADS);
            watched.set(false);
            // One may have come after the look.
            watchIfTasksWait();
            return;
        }
        long completed = threads.getCompletedTaskCount();
        if (completed == before && threads.getCorePoolSize() < MAX_THREADS) {
            addThread();
        }
        watch(completed);
    }

    private void addThread() {
        try {
            // Starts one, since tasks wait.
            threads.setCorePoolSize(threads.getCorePoolSize() + 1);
        } catch (OutOfMemoryError e) {
            LOG.debug("cannot start another callback thread", e);
        }
    }

    /** Runs what was given before, and nothing that comes later. */
    @Override
    public void close() {
        threads.shutdown();
    }
}
