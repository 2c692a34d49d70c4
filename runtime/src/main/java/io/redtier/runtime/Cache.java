package io.redtier.runtime;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * A cache that all processes of its policy share. The policy is looked up at each call, so a change takes effect
 * immediately. Thread-safe.
 *
 * <p>A key has 1 to 1024 characters. Methods throw {@link IllegalArgumentException} for any other key.
 *
 * @param <T> the type of the values, which are stored as JSON
 */
public interface Cache<T> {
    /**
     * Returns the value of a key, and loads it after a miss. If several processes miss concurrently, one loads while the others wait
     * for up to {@code maxWait} of the policy. After that, and while Redis is unavailable, the callers of one process share a load
     * without storing its value. Each gets its own copy, and shares only a load that starts after its call began.
     *
     * <p>While Redis is unavailable, the call fails if the policy says {@code Fail}. With {@code ServeStale}, it returns the value
     * in the memory of this process, if there is one. Without a policy, the loader is called for each read.
     *
     * <p>With strategy {@code RefreshAhead} or {@code Probabilistic} stampede protection the loader may also be called
     * after this method has returned, in a thread of the library.
     *
     * @throws CacheLoadException        if the loader threw a checked exception; unchecked ones pass unchanged
     * @throws LoadRejectedException     only with a {@code loadLimit}, if the call cannot wait any longer for its load
     * @throws RedisUnavailableException only with {@code onRedisFailure: Fail}
     */
    Lookup<T> get(String key, CacheLoader<? extends T> loader);

    /**
     * Returns one property of a value. With the storage format {@code Hash}, a hit usually reads only that field and
     * one short field, in one round trip. Otherwise, the property is taken from the result of {@link #get}.
     *
     * @param field the name of the property in JSON
     * @param type the type to read the property as
     * @return the property, whose value is null if the item or the property does not exist
     * @throws IllegalArgumentException if the property cannot be read as this type
     */
    <F> Lookup<F> getField(String key, String field, Class<F> type, CacheLoader<? extends T> loader);

    /**
     * Returns the values of many keys with one pipelined read. If other callers are loading all missing keys, the call waits
     * for them. Otherwise the loader is called once for all missing keys of a batch, which costs two more round trips.
     *
     * @param keys any number of keys, which are read in batches of up to 1000, or fewer if the values are large
     * @return a {@link Lookup} for each key, in the same order
     * @throws CacheLoadException if the loader threw a checked exception or returned null. Unchecked exceptions pass
     *     unchanged. No value of that load is stored
     * @throws LoadRejectedException only with a {@code loadLimit}, if the call cannot wait any longer for its load
     * @throws RedisUnavailableException only with {@code onRedisFailure: Fail}
     */
    Map<String, Lookup<T>> getAll(Collection<String> keys, BulkCacheLoader<? extends T> loader);

    /**
     * Stores many values like {@link #put(String, Object)}, with one round trip per 1000 values or 4 MiB. Checks
     * of the memory reserve can add round trips.
     *
     * @return whether all values were stored
     */
    boolean putAll(Map<String, ? extends T> values);

    /**
     * Removes many values like {@link #invalidate}, with one round trip per 1000 keys.
     *
     * @return false if Redis is unavailable. This process then repeats the
     *     invalidation, and meanwhile treats the affected values as absent
     */
    boolean invalidateAll(Collection<String> keys);

    /**
     * Preloads values in the background, as soon as the policy and Redis are available. Call this method when the app
     * starts. If the policy has {@code warmUp}, one process loads the missing keys as {@link #getAll} does.
     *
     * @return the result. If {@code keys} or {@code loader} throws, the future fails, and a process that starts later
     *     tries again. Closing the {@link Redtier} cancels the future
     */
    CompletableFuture<WarmUp> warmUp(WarmUpKeys keys, BulkCacheLoader<? extends T> loader);

    /**
     * Stores a value. A load of this key that is in progress does not store its result. Null caches the item's absence
     * if the policy has a {@code negativeTtl}, and otherwise invalidates the key.
     *
     * <p>With the strategy {@code WriteBehind}, the change is recorded in Redis and {@linkplain WriteBehind written to
     * the origin later}. The first read after the change counts as a load.
     *
     * @return false if the value was not stored, for example because Redis is unavailable. A value that is too large,
     *     or for which Redis has no memory, invalidates the key. With {@code Fail}, a full Redis keeps the previous value
     * @throws IllegalArgumentException with {@code WriteBehind}, if the value is too large or would lose data as JSON
     * @throws RedisUnavailableException only with {@code onRedisFailure: Fail} or {@code WriteBehind}
     * @throws WriteBehindFullException if too many changes are pending or have become dead letters
     */
    boolean put(String key, T value);

    /**
     * Writes a value to the origin through the writer, and updates the cache in two round trips. With the strategy
     * {@code WriteThrough} or with {@code invalidation: Update}, the new value is cached. Otherwise, the next read
     * loads it.
     *
     * <p>The cached value is removed before the writer is called, and reads wait for the writer as for a load. Neither
     * a crash nor a concurrent load can therefore leave the old value behind. Nothing is cached if the writer fails, or
     * if writes to the key overlap, because only the origin knows their order.
     *
     * @param value the new value, or null if the item no longer exists
     * @return false if Redis was unavailable after the writer had succeeded. This process then repeats the
     *     invalidation, and meanwhile treats the affected values as absent
     * @throws CacheWriteException if the writer threw a checked exception. Unchecked exceptions pass unchanged
     * @throws IllegalArgumentException if the value cannot be written as JSON. The writer is not called
     * @throws RedisUnavailableException only with {@code onRedisFailure: Fail}, before the writer is called. It is
     *     also thrown afterwards if Redis has become full meanwhile, and its message then says so
     */
    boolean put(String key, T value, CacheWriter<? super T> writer);

    /**
     * Removes a value. Call this method after the origin has changed. A load that is in progress does not store its
     * result.
     *
     * @return false if Redis is unavailable. This process then repeats the
     *     invalidation, and meanwhile treats the affected values as absent
     * @throws RedisUnavailableException only with {@code onRedisFailure: Fail}
     */
    boolean invalidate(String key);

    /**
     * Invalidates all values with a single write. The results of loads in progress are not served to other callers.
     * This process sees the effect immediately. Other processes see it within a second, or immediately if they have a
     * near cache.
     *
     * @return false if Redis is unavailable. This process then repeats the
     *     invalidation, and meanwhile treats the affected values as absent
     * @throws RedisUnavailableException only with {@code onRedisFailure: Fail}
     */
    boolean invalidateAll();

    /**
     * Returns the current state of a key for diagnostics, without changing, loading or counting anything. The call
     * takes one round trip to the primary, or two if nothing was read in the last second. A pending write-behind change
     * appears only after it was read.
     *
     * @throws UnknownPolicyException if no policy declares this cache
     */
    CacheExplanation explain(String key);

    /**
     * Returns a view of this cache that adds these tags to each value that it stores. Creating a view is cheap. The policy
     * must set {@code tags} for this cache; otherwise values with tags are served but not cached.
     *
     * @param tags up to 1000 tags of 1 to 256 characters, without commas, whitespace or control characters
     * @throws IllegalArgumentException if a tag is invalid, or there are too many
     */
    default Cache<T> tagged(String... tags) {
        List<String> fixed = List.of(tags);
        return taggedBy((key, value) -> fixed);
    }

    /** Returns a view like {@link #tagged} that derives tags from each value, in addition to the tags of this view. */
    default Cache<T> taggedBy(CacheTagger<? super T> tagger) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support tags");
    }

    /**
     * Invalidates all values with any of these tags, in all caches of this cache's policy, with the guarantees of {@link
     * Cache#invalidateAll()}. Call it after the origin has changed. The cost does not depend on the number of values.
     *
     * @return false if Redis or the policy is unavailable. Without Redis, this process repeats the invalidation
     * @throws IllegalArgumentException  if a tag is invalid; nothing is invalidated then
     * @throws RedisUnavailableException only with {@code onRedisFailure: Fail}
     */
    default boolean invalidateTags(Collection<String> tags) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support tags");
    }

    /** Invalidates these tags, as {@link #invalidateTags(Collection)} does. */
    default boolean invalidateTags(String... tags) {
        return invalidateTags(Arrays.asList(tags));
    }

    /**
     * Returns a view of this cache whose values expire after this time, or after the TTL of the policy if that is shorter.
     * A value is not cached if the time is below one millisecond. Creating a view is cheap.
     */
    default Cache<T> withTtl(Duration ttl) {
        Objects.requireNonNull(ttl, "ttl");
        return withTtl((key, value) -> ttl);
    }

    /**
     * As {@link #withTtl(Duration)}, with a TTL that is derived from each value. It replaces the TTL of this view, and applies
     * to every value that the view puts, loads or refreshes. With write-behind, only reads cache a value.
     */
    default Cache<T> withTtl(CacheExpiry<? super T> expiry) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support a TTL per value");
    }
}
