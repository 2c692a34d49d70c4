package io.redtier.runtime.proxy;

import io.redtier.runtime.Cache;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import java.time.Duration;
import java.util.List;

/**
 * A cache in single steps, for callers such as a proxy that must not block a thread while a value is loaded: {@link
 * #find}, after a miss {@link #claim}, and with the lease that it gives the value is stored when it is there. Keys,
 * leases, ttl and figures are those of the {@link Cache} of the same name. Each method takes one round trip to Redis,
 * waits for nothing else, and calls nothing of the caller's. Thread-safe.
 *
 * @param <T> type of the values, written as JSON; never null
 */
public interface CacheSteps<T> {
    /**
     * A value that says that other values are outdated. It never has tags, so that versions with and without support for
     * tags can read each other's markers.
     */
    interface Marker {}

    /**
     * What was found.
     *
     * @param value      not null
     * @param source     where it came from; {@code STALE}: Redis is unavailable, and the policy allows that
     * @param refreshDue whether it is time to load it again in the background, as strategy {@code RefreshAhead} or
     *                   {@code Probabilistic} stampede protection has it
     */
    record Found<V>(V value, Lookup.Source source, boolean refreshDue) {}

    /**
     * The end of a claim; both null: another process loads, or the policy is gone.
     *
     * @param found a value that has appeared meanwhile, or null
     * @param lease the right to load, or null
     */
    record Claim<V>(Found<V> found, CacheLease<V> lease) {}

    /**
     * One of several reads.
     *
     * @param found    null: there is nothing
     * @param complete false: the key is to be asked for by itself with {@link #find}, since its value is long, or Redis
     *                 did not answer
     */
    record Read<V>(Found<V> found, boolean complete) {}

    /**
     * As {@link #find} of each key, in one round trip for each node. For a caller that has many to ask for and few
     * threads. Throws nothing if Redis is unavailable. On a Redis Cluster the primaries are asked, whatever {@code
     * readFrom} says.
     *
     * @param longest values that are stored in so many bytes or more are not read; 1 or more
     * @param latest  whether the primary is to answer even if the policy has replicas answer reads, see {@link
     *                #findLatest}
     * @return in the order of the keys; a cached absence is found with the value null
     */
    List<Read<T>> findAll(List<String> keys, int longest, boolean latest);

    /**
     * In how many bytes a value is stored; 0: there is none.
     *
     * @throws RedisUnavailableException if Redis is
     */
    long size(String key);

    /**
     * What is cached, or null. Counts nothing, since the caller may find it unusable; see {@link #used}.
     *
     * @throws RedisUnavailableException if Redis is, and no stale value may be served, whatever the policy says
     */
    Found<T> find(String key);

    /**
     * What is cached, also that there is no such thing ({@link Lookup.Source#NEGATIVE_HIT}), or null. Counted as a hit.
     *
     * @throws RedisUnavailableException as {@link #find}
     */
    default Lookup<T> lookup(String key) {
        Found<T> found = find(key);
        if (found == null) {
            return null;
        }
        used(found);
        return new Lookup<>(found.value(), found.source());
    }

    /**
     * What this process has in its memory and may serve, or null. Asks nobody, for callers that must not wait; counts
     * nothing, see {@link #used}.
     */
    default Found<T> findNear(String key) {
        return null;
    }

    /**
     * As {@link #find}, from the primary even if the policy has replicas answer reads. For what says that other values
     * are outdated.
     *
     * @throws RedisUnavailableException as {@link #find}
     */
    Found<T> findLatest(String key);

    /** Counts a request for a key, whatever its outcome, so that the hottest keys can be reported. */
    default void requested(String key) {}

    /** Counts what was found as a hit. */
    void used(Found<T> found);

    /** Counts a miss that got what another has loaded, as a hit. */
    void averted();

    /** Counts a load that nothing is stored of: without Redis, or since another took too long. */
    void bypassed();

    /** Counts a response that was not shared, because these request headers may identify a user. */
    void withheld(List<String> headers);

    /**
     * After a miss: what has appeared meanwhile, or the right to load.
     *
     * @throws RedisUnavailableException if Redis is
     */
    Claim<T> claim(String key);

    /** Returns the lease to refresh a value in the background; null if another caller has it, or Redis is unavailable. */
    CacheLease<T> claimRefresh(String key);

    /**
     * Stores a value for exactly this time, whatever the policy's ttl, and ends any load of its key. For what must
     * outlive the values of the cache, such as the mark that they are outdated.
     *
     * @return false if Redis or the policy is unavailable, or the value is too large
     */
    boolean put(String key, T value, Duration kept);

    /** As {@link Cache#invalidate}, without an exception: false if Redis or the policy is unavailable. */
    boolean invalidate(String key);
}
