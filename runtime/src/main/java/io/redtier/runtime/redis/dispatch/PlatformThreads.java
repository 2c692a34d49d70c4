package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.thread.DaemonThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs shared work of virtual threads on platform threads. An interrupt of a virtual thread that reads from a socket
 * closes the socket, and with it the calls of all threads that share it.
 */
public final class PlatformThreads {
    /** As many as there are shared connections in use at the same time. */
    private static final ExecutorService LENT = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            10,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> DaemonThreads.create(task, "redtier-calls"));

    /** Enough for work that never waits. */
    private static final ExecutorService ONE = one();

    private PlatformThreads() {}

    private static ExecutorService one() {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                1,
                1,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> DaemonThreads.create(task, "redtier-connections"));
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    /** Runs the task and waits for its end, whether the thread is interrupted or not. */
    public static void run(Runnable task) {
        if (!Thread.currentThread().isVirtual()) {
            task.run();
            return;
        }
        try {
            CompletableFuture.runAsync(task, LENT).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error cause) {
                throw cause;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Runs a short task: at once, but soon and elsewhere for a virtual thread. */
    static void runSoon(Runnable task) {
        if (!Thread.currentThread().isVirtual()) {
            task.run();
        } else {
            ONE.execute(task);
        }
    }
}
