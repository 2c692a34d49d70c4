package io.redtier.runtime.objects;

import io.redtier.runtime.Lookup;
import java.util.function.Function;

/**
 * The first half of a cached call whose method the framework runs itself. After a miss, the caller ends it with either the
 * action that {@link #prepareStore} returns or {@link #abandon}.
 *
 * @param hit       the cached value; null for a miss
 * @param storing   encodes a result and returns the action that stores it
 * @param abandoned releases what the miss holds
 */
public record Read(Lookup<Object> hit, Function<Object, Runnable> storing, Runnable abandoned) {
    static final Runnable NOTHING = () -> {};

    /** Returns a hit, or for null a miss whose result is not stored. */
    static Read of(Lookup<Object> hit) {
        return new Read(hit, value -> NOTHING, NOTHING);
    }

    /** Encodes the method's result now. The returned action stores it, unless the key was evicted since the miss. */
    public Runnable prepareStore(Object value) {
        return storing.apply(value);
    }

    /** Ends a miss that has no result to store. */
    public void abandon() {
        abandoned.run();
    }
}
