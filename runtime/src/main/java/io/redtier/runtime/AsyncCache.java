package io.redtier.runtime;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/**
 * A {@link Cache} for callers that must not wait, such as event loops. It is the same cache: values, leases, near cache
 * and figures are shared with the other form, and the policy applies alike. Thread-safe.
 *
 * <p>No method throws or waits for Redis; failures are in the stages. A few threads of the library send the calls of
 * all callers together. Others complete the stages, and so run what depends on them, and loaders; what is known at once
 * is complete when the method returns. A callback that blocks delays no others, since threads are added, up to 256. It
 * must not wait for another stage of the library, which may need the last of them: compose them instead. Operations
 * that do not follow each other by their stages may take effect in any order.
 *
 * <p>At most 100 000 operations of a {@link Redtier} may be under way; more fail with {@link
 * java.util.concurrent.RejectedExecutionException}. Closing the {@link Redtier} fails those under way with {@link
 * IllegalStateException}.
 *
 * @param <T> type of the values, written as JSON
 */
public interface AsyncCache<T> {
    /**
     * As {@link Cache#get}: a miss is loaded by one of all processes, while the others wait for up to {@code maxWait} of
     * the policy.
     *
     * @return fails with what the loader failed with, with {@link LoadRejectedException} only with a {@code loadLimit}, and with {@link RedisUnavailableException} only with {@code
     * onRedisFailure: Fail}
     */
    CompletionStage<Lookup<T>> get(String key, AsyncCacheLoader<? extends T> loader);

    /**
     * Handles a miss of {@link CacheSteps#find} for a caller that has no loader function. While another caller loads the
     * key, waits for up to {@code maxWait} of the policy. The methods of the lease wait for Redis.
     *
     * @return the cached value, which is null for a cached absence; or the lease to load it; or neither, if the cache is
     *     suspended or has no policy. After {@code maxWait}, and while Redis is unavailable, the lease stores nothing, and passes
     *     the value to the other callers of this process. Fails as {@link #get} does
     */
    default CompletionStage<CacheSteps.Claim<T>> claim(String key) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support leases");
    }

    /** As {@link Cache#put(String, Object)}; what that throws is in the stage. */
    CompletionStage<Boolean> put(String key, T value);

    /** As {@link Cache#invalidate}. */
    CompletionStage<Boolean> invalidate(String key);

    /** As {@link Cache#invalidateAll()}. */
    CompletionStage<Boolean> invalidateAll();

    /** As {@link Cache#tagged}; unlike the other methods, it throws. */
    default AsyncCache<T> tagged(String... tags) {
        List<String> fixed = List.of(tags);
        return taggedBy((key, value) -> fixed);
    }

    /** As {@link #tagged}, with tags that are derived from each value. The tags of this view are kept. */
    default AsyncCache<T> taggedBy(CacheTagger<? super T> tagger) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support tags");
    }

    /** As {@link Cache#invalidateTags(Collection)}; what that throws is in the stage. */
    default CompletionStage<Boolean> invalidateTags(Collection<String> tags) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support tags");
    }

    /** As {@link #invalidateTags(Collection)}. */
    default CompletionStage<Boolean> invalidateTags(String... tags) {
        return invalidateTags(Arrays.asList(tags));
    }

    /** As {@link Cache#withTtl(Duration)}. */
    default AsyncCache<T> withTtl(Duration ttl) {
        Objects.requireNonNull(ttl, "ttl");
        return withTtl((key, value) -> ttl);
    }

    /** As {@link Cache#withTtl(CacheExpiry)}. */
    default AsyncCache<T> withTtl(CacheExpiry<? super T> expiry) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support a TTL per value");
    }
}
