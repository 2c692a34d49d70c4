package io.redtier.runtime.method;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The locks that one transaction holds until it has completed. Thread-safe. */
public final class TransactionLocks {
    /** The transaction keeps its database connection during this wait, so a Redis outage must not prolong it. */
    private static final Duration MAX_RELEASE_WAIT = Duration.ofMillis(500);

    private final Map<HeldLocks.Name, SharedLock> locks = new LinkedHashMap<>();
    private final List<Runnable> actions = new ArrayList<>();
    private boolean completed;

    /** Returns the transaction's lock of this name. If it has none, it keeps the given one, unless it has completed. */
    synchronized SharedLock keep(HeldLocks.Name name, SharedLock offered) {
        if (completed) {
            return offered;
        }
        return locks.computeIfAbsent(name, absent -> {
            offered.addTransaction();
            return offered;
        });
    }

    /** Returns null unless the transaction holds the lock. */
    synchronized SharedLock held(HeldLocks.Name name) {
        SharedLock lock = locks.get(name);
        return lock != null && lock.isHeld() ? lock : null;
    }

    synchronized List<HeldLocks.Name> heldNames() {
        return locks.keySet().stream().filter(name -> held(name) != null).toList();
    }

    /** Runs an action when the transaction completes, or now if it has completed. */
    void afterCompletion(Runnable action) {
        synchronized (this) {
            if (!completed) {
                actions.add(action);
                return;
            }
        }
        action.run();
    }

    /** Returns whether {@link #complete} was called. */
    public synchronized boolean isCompleted() {
        return completed;
    }

    /**
     * Releases the locks after the commit or rollback, in any thread. A method that still runs keeps its lock until it ends.
     *
     * @param mayBlock whether this thread may wait for Redis
     */
    public void complete(boolean mayBlock) {
        List<SharedLock> released;
        synchronized (this) {
            if (completed) {
                return;
            }
            completed = true;
            released = List.copyOf(locks.values());
            locks.clear();
        }
        CompletableFuture<Void> answered = CompletableFuture.allOf(
                released.stream().map(SharedLock::removeTransaction).toArray(CompletableFuture<?>[]::new));
        if (mayBlock) {
            answered.completeOnTimeout(null, MAX_RELEASE_WAIT.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
        }
        actions.forEach(Runnable::run);
    }
}
