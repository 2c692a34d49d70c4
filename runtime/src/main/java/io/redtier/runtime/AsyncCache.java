package io.redtier.runtime;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/**
 * The non-blocking form of a {@link Cache}, for callers such as event loops. Both forms share their values, leases,
 * near cache, metrics and policy. Thread-safe.
 *
 * <p>No method waits for Redis. On failure, the returned stage completes exceptionally. A stage whose result is known
 * immediately is already complete. Operations that are not chained through their stages can take effect in any order.
 *
 * <p>A few library threads send the calls of all callers in batches. Other threads run loaders and callbacks. If a
 * callback blocks, the library adds threads, up to 256. A callback must not wait for another stage of the library,
 * which may need the last thread. Compose the stages instead.
 *
 * <p>At most 100,000 operations of a {@link Redtier} can be in progress. Further operations fail with {@link
 * java.util.concurrent.RejectedExecutionException}. Closing the {@link Redtier} fails the operations in progress with
 * {@link IllegalStateException}.
 *
 * @param <T> the type of the values, which are stored as JSON
 */
public interface AsyncCache<T> {
    /**
     * Returns the value of a key, and loads it after a miss, as {@link Cache#get} does.
     *
     * @return a stage that fails with the loader's error, with {@link LoadRejectedException} only with a {@code
     *     loadLimit}, and with {@link RedisUnavailableException} only with {@code onRedisFailure: Fail}
     */
    CompletionStage<Lookup<T>> get(String key, AsyncCacheLoader<? extends T> loader);

    /** Stores a value, as {@link Cache#put(String, Object)} does. */
    CompletionStage<Boolean> put(String key, T value);

    /** Removes a value, as {@link Cache#invalidate} does. */
    CompletionStage<Boolean> invalidate(String key);

    /** Invalidates all values, as {@link Cache#invalidateAll()} does. */
    CompletionStage<Boolean> invalidateAll();

    /** Returns a view that tags its values, as {@link Cache#tagged} does. An invalid tag throws immediately. */
    default AsyncCache<T> tagged(String... tags) {
        List<String> fixed = List.of(tags);
        return taggedBy((key, value) -> fixed);
    }

    /** Returns a view like {@link #tagged} that derives tags from each value, in addition to the tags of this view. */
    default AsyncCache<T> taggedBy(CacheTagger<? super T> tagger) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support tags");
    }

    /** Invalidates the values with any of these tags, as {@link Cache#invalidateTags(Collection)} does. */
    default CompletionStage<Boolean> invalidateTags(Collection<String> tags) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support tags");
    }

    /** Invalidates these tags, as {@link #invalidateTags(Collection)} does. */
    default CompletionStage<Boolean> invalidateTags(String... tags) {
        return invalidateTags(Arrays.asList(tags));
    }

    /** Returns a view with a shorter TTL, as {@link Cache#withTtl(Duration)} does. */
    default AsyncCache<T> withTtl(Duration ttl) {
        Objects.requireNonNull(ttl, "ttl");
        return withTtl((key, value) -> ttl);
    }

    /** Returns a view with a TTL for each value, as {@link Cache#withTtl(CacheExpiry)} does. */
    default AsyncCache<T> withTtl(CacheExpiry<? super T> expiry) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support a TTL per value");
    }
}
