package io.redtier.runtime.cache.fill;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/**
 * Whether one caller may wait for the loads of others. The check can be expensive, so it runs only when the caller is about to
 * block. Thread-safe, except that only the caller's thread may call {@link #check}.
 */
final class WaitPermission {
    private final BooleanSupplier mayWait;
    private final CompletableFuture<Void> granted = new CompletableFuture<>();

    WaitPermission(BooleanSupplier mayWait) {
        this.mayWait = mayWait;
    }

    /** Returns whether the caller may wait. */
    boolean check() {
        if (!granted.isDone() && mayWait.getAsBoolean()) {
            granted.complete(null);
        }
        return granted.isDone();
    }

    /** Runs an action as soon as the caller is known to wait, which may be never. */
    void whenGranted(Runnable action) {
        Future<?> unused = granted.thenRun(action);
    }
}
