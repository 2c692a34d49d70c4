package io.redtier.runtime.thread;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Restarts a blocking task, such as a subscription, whenever it ends. */
public final class RetryLoop {
    private RetryLoop() {}

    /** Returns when {@code closed} has reached zero, or when the thread is interrupted. */
    public static void run(Runnable task, Duration pause, CountDownLatch closed) {
        boolean open = true;
        while (open) {
            try {
                task.run();
                open = !closed.await(pause.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (Throwable e) {
                // Even logging may fail for lack of memory, and the loop must continue.
                LockSupport.parkNanos(pause.toNanos());
            }
        }
    }
}
