package io.redtier.operator;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Caches the results of a pure function that periodic reconciliations call with the same arguments again and again. The
 * function gets nothing but the key, so a result cannot become outdated. Thread-safe.
 */
public final class PureCache {

    /** Longer than the time between two reconciliations. */
    private static final Duration UNUSED = Duration.ofMinutes(1);

    private static final long MOST_CHARACTERS = 1_000_000;

    private PureCache() {}

    /**
     * Returns a caching version of {@code function}. Exceptions are not cached.
     *
     * @param characters the size of an argument, which bounds the cache's memory
     * @param function must not read a clock or other state; its arguments and results must never be changed
     */
    public static <K, V> Function<K, V> of(ToIntFunction<K> characters, Function<K, V> function) {
        LoadingCache<K, V> cache = Caffeine.newBuilder()
                .executor(Runnable::run)
                .expireAfterAccess(UNUSED)
                .maximumWeight(MOST_CHARACTERS)
                .<K, V>weigher((key, value) -> characters.applyAsInt(key))
                .build(function::apply);
        return cache::get;
    }
}
