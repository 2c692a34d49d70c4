package io.redtier.runtime.proxy;

import io.redtier.runtime.Cache;
import java.time.Duration;
import java.util.Collection;

/**
 * The exclusive right to load a value, until the lease of the policy expires. Each method takes one round trip to
 * Redis, and never throws if it is unavailable. To be ended by {@link #store} or {@link #release}; thread-safe.
 *
 * @param <T> type of the value
 */
public interface CacheLease<T> {
    /**
     * Stores what was loaded, unless it was invalidated meanwhile or the lease is over, and ends the lease.
     *
     * @param atMost longest time to keep it, above 0: the policy's ttl counts if it is shorter
     * @return whether it was stored
     */
    boolean store(T value, Duration atMost);

    /**
     * Stores a part of what was loaded under another key, as of when the right to load was claimed: it counts as absent
     * if the cache was invalidated as a whole since then. Asks for no lease of that key, ends any load of it, and
     * leaves this lease as it is.
     *
     * @param key  where to store it
     * @param kept how long to keep it, above 0, whatever the policy's ttl
     * @return false if Redis is unavailable, or the value is too large
     */
    boolean storeAt(String key, T value, Duration kept);

    /** Ends the lease without a value, so that the next one that misses may load. */
    void release();

    /**
     * Returns this lease for a value with tags. If the cache does not enable tags, they are ignored. Otherwise a value with an invalid tag is not stored.
     *
     * @see Cache#tagged
     */
    default CacheLease<T> tagged(Collection<String> tags) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support tags");
    }

    /**
     * Returns whether this process knows that one of these valid tags was invalidated since the lease was claimed. Does not
     * call Redis.
     */
    default boolean isInvalidated(Collection<String> tags) {
        return false;
    }
}
