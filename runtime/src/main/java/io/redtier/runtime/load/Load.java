package io.redtier.runtime.load;

import io.redtier.runtime.CacheLoadException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A load that may run now. Its caller ends it with {@link #share}, {@link #fail}, {@link #abandon} or {@link #decline}, of
 * which only the first call has an effect. Thread-safe.
 */
public final class Load implements Turn {

    private final KeyLoads owner;
    private final Set<String> keys;
    private final LoadGate.Slot slot;
    private volatile LoadContext context;
    private final long startedAt = System.nanoTime();
    private final AtomicBoolean ended = new AtomicBoolean();
    private Timeout expiry;

    /** @param keys those for which other callers wait; empty if the load is not shared */
    Load(KeyLoads owner, Set<String> keys, LoadGate.Slot slot, LoadContext outer) {
        this.owner = owner;
        this.keys = keys;
        this.slot = slot;
        this.context = new LoadContext(slot, keys, false, outer);
    }

    public Set<String> keys() {
        return keys;
    }

    void markAsRefresh() {
        context.markAsRefresh();
    }

    long startedAt() {
        return startedAt;
    }

    /**
     * Declares that the current thread runs this load for a key, so that nested reads recognize the key even if the load is not
     * shared.
     *
     * @param replaces whether the key has a stored value, which the loader must not read and thereby renew
     */
    public void runsFor(String key, boolean replaces) {
        context = new LoadContext(slot, Set.of(key), replaces, LoadContext.current());
    }

    /** Calls the loader, whose reads of the same cache then use the slot of this load. */
    public <R> R call(Supplier<R> loader) {
        return context.call(loader);
    }

    /** Lets a load of another key start, because the origin has answered. */
    public void freeSlot() {
        slot.close();
    }

    /**
     * Passes the result to the callers that may share it.
     *
     * @param results is called only for keys that callers wait for; gives null if a result cannot be shared
     */
    public void share(Function<String, Shared> results) {
        if (end()) {
            owner.ended(this, key -> result(results, key));
        }
    }

    private static Turn result(Function<String, Shared> results, String key) {
        try {
            return Objects.requireNonNullElse(results.apply(key), ALONE);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            // Serializing runs the application's code, and the callers must not wait for ever.
            return ALONE;
        }
    }

    /** Ends a load that failed. An interruption or cancellation is not passed on: after two, the callers run their own loads. */
    public void fail(Throwable cause) {
        fail(cause, Set.of());
    }

    /** As {@link #fail(Throwable)}, for a query of several keys. */
    public void fail(Throwable cause, Set<String> bulkKeys) {
        boolean interrupted = isInterruption(cause);
        if (end()) {
            owner.ended(this, key -> interrupted ? null : new Failed(cause, bulkKeys));
        }
    }

    /** Returns whether a load was ended by its caller, and not by the origin. */
    public static boolean isInterruption(Throwable cause) {
        return cause instanceof CancellationException
                || cause instanceof InterruptedException
                || cause instanceof CacheLoadException && cause.getCause() instanceof InterruptedException
                || Thread.currentThread().isInterrupted();
    }

    /** Lets the waiting callers run their own loads, because this one will have nothing for them soon. */
    public void stopSharing() {
        if (!ended.get()) {
            owner.ended(this, key -> ALONE);
        }
    }

    /** Ends a load without an outcome, so that the next caller loads. */
    public void abandon() {
        if (end()) {
            owner.ended(this, key -> null);
        }
    }

    /** Ends a load that its caller has not begun. It does not count among the loads that others wait for. */
    public void decline() {
        if (end() && !keys.isEmpty()) {
            owner.update(events -> keys.forEach(key -> events.state(key).declined(this)));
        }
    }

    /** Makes room for other loads when the policy's lease is over, for a caller that may never end this one. */
    public synchronized void expireAfterLease() {
        if (expiry == null && !ended.get()) {
            expiry = Timeout.after(owner.leaseNanos(), () -> {
                freeSlot();
                owner.ended(this, key -> null);
            });
        }
    }

    private boolean end() {
        if (!ended.compareAndSet(false, true)) {
            return false;
        }
        synchronized (this) {
            if (expiry != null) {
                expiry.cancel();
            }
        }
        slot.close();
        return true;
    }
}
