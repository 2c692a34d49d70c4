package io.redtier.runtime.load;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs a short action after a delay, on the JDK's shared timer thread. Thread-safe. */
final class Timeout {

    private final CompletableFuture<Boolean> expired = new CompletableFuture<>();

    private Timeout() {}

    static Timeout after(long nanos, Runnable action) {
        Timeout timeout = new Timeout();
        Future<?> unused = timeout.expired.thenAccept(isDue -> {
            if (isDue) {
                action.run();
            }
        });
        Future<?> unusedTimer = timeout.expired.completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS);
        return timeout;
    }

    void cancel() {
        expired.complete(false);
    }
}
