package io.redtier.runtime.objects;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.load.Load;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The first half of a cached call whose method the framework runs itself. After a miss, the caller ends it with the
 * action that {@link #prepareStore} returns, {@link #fail} or {@link #abandon}.
 *
 * @param hit       the cached value; null for a miss
 * @param storing   encodes a result and returns the action that stores it
 * @param abandoned releases what the miss holds
 * @param load      the method's slot under the {@code loadLimit}; null if it needs none
 * @param failing   implements {@link #fail}; null if a failure only abandons the miss
 * @param refreshed the unexpired value if the miss is an early refresh; otherwise null
 */
public record Read(
        Lookup<Object> hit,
        Function<Object, Runnable> storing,
        Runnable abandoned,
        Load load,
        Function<Throwable, Lookup<Object>> failing,
        Lookup<Object> refreshed) {
    static final Runnable NOTHING = () -> {};

    Read(Lookup<Object> hit, Function<Object, Runnable> storing, Runnable abandoned, Load load) {
        this(hit, storing, abandoned, load, null, null);
    }

    /** Returns a hit, or for null a miss whose result is not stored. */
    static Read of(Lookup<Object> hit) {
        return new Read(hit, value -> NOTHING, NOTHING, null);
    }

    /** Returns this read with a slot. A hit frees the slot immediately. */
    Read holding(Load slot) {
        if (hit != null) {
            slot.abandon();
            return this;
        }
        return new Read(null, storing, abandoned, slot);
    }

    /** Runs the method, whose calls of the same cache then use the slot of this miss. */
    public <R> R call(Supplier<R> method) {
        return load == null ? method.get() : load.call(method);
    }

    /** Stops counting the method as a load. */
    public void freeSlot() {
        if (load != null && load.keys().isEmpty()) {
            load.abandon();
        } else if (load != null) {
            // Other callers still wait for the outcome.
            load.freeSlot();
        }
    }

    /** Encodes the method's result now. The returned action stores it, unless the key was evicted since the miss. */
    public Runnable prepareStore(Object value) {
        freeSlot();
        return storing.apply(value);
    }

    /** Ends a miss whose method has failed. Returns the value that the policy serves instead, or null. */
    public Lookup<Object> fail(Throwable failure) {
        if (failing == null) {
            abandon();
            return null;
        }
        return failing.apply(failure);
    }

    /** Ends a miss that has no result to store. */
    public void abandon() {
        freeSlot();
        abandoned.run();
    }
}
