package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.thread.DaemonThreads;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs shared work of virtual threads on platform threads. An interrupt of a virtual thread that reads from a socket
 * closes the socket, and with it the calls of all threads that share it.
 */
public final class PlatformThreads {
    /** {@code Thread.isVirtual}; null before Java 21, which has no such threads. */
    private static final @Nullable MethodHandle IS_VIRTUAL = isVirtual();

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

    private static @Nullable MethodHandle isVirtual() {
        try {
            return MethodHandles.publicLookup()
                    .findVirtual(Thread.class, "isVirtual", MethodType.methodType(boolean.class));
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    /** Runs the task and waits for its end, whether the thread is interrupted or not. */
    public static void run(Runnable task) {
        if (!isVirtual(Thread.currentThread())) {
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
        if (!isVirtual(Thread.currentThread())) {
            task.run();
        } else {
            ONE.execute(task);
        }
    }

    private static boolean isVirtual(Thread thread) {
        try {
            return IS_VIRTUAL != null && (boolean) IS_VIRTUAL.invokeExact(thread);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot determine whether the thread is virtual", e);
        }
    }
}
