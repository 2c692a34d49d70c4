package io.redtier.runtime;

import java.time.Duration;

/**
 * Derives the TTL of a value that is about to be cached, see {@link Cache#withTtl(CacheExpiry)}.
 *
 * @param <T> type of the value
 */
@FunctionalInterface
public interface CacheExpiry<T> {
    /**
     * Returns how long to cache a value. The TTL of the policy applies if it is shorter, or if the result is null. If the
     * result is below one millisecond, or this method throws, the value is served but not cached.
     *
     * @param key   the key, without prefix
     * @param value the value; null if its absence is about to be cached, which requires {@code negativeTtl}
     */
    Duration ttl(String key, T value);
}
