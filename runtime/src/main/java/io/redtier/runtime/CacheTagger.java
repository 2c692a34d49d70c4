package io.redtier.runtime;

import java.util.Collection;

/**
 * Derives the tags of a value that is about to be cached, see {@link Cache#taggedBy}.
 *
 * @param <T> type of the value
 */
@FunctionalInterface
public interface CacheTagger<T> {
    /**
     * Returns up to 1000 tags. If this method throws or returns an invalid tag, the value is served but not cached.
     *
     * @param key   the key, without prefix
     * @param value the value; null if its absence is about to be cached, which requires {@code negativeTtl}
     */
    Collection<String> tags(String key, T value);
}
