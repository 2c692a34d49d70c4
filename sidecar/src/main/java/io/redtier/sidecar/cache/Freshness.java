package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.RequestCacheControl;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import java.time.Duration;

/**
 * Decides whether a stored response is fresh, or may be served stale: stale-while-revalidate and stale-if-error (RFC 9111,
 * section 4.2; RFC 5861). The response's own lifetime limits its age, which includes the time in upstream caches. The
 * policy's ttl limits the time in this cache. It is checked at each use, so a shorter ttl applies to stored responses. Pure
 * functions.
 */
final class Freshness {
    private Freshness() {}

    /** How long a response of this status is stored and used at most, ms; 0: not at all. */
    static long maxLifetime(int status, CacheEntry policy) {
        Duration maxLifetime = isAbsence(status) ? policy.negativeTtl() : policy.ttl();
        return maxLifetime == null ? 0 : maxLifetime.toMillis();
    }

    /** How long a response is fresh, ms. */
    static long lifetime(CachedResponse response, CacheEntry policy) {
        long maxLifetime = maxLifetime(response.status(), policy);
        long told = response.cacheControl().fresh();
        return told == ResponseCacheControl.UNSAID ? maxLifetime : Math.min(told, maxLifetime);
    }

    /** Returns how long a response would be fresh after its arrival if the policy's ttl were unlimited, in ms. */
    static long lifetimeWithoutTtl(CachedResponse response, CacheEntry policy) {
        long own = Math.max(0, ownRemaining(response, response.initialAge()));
        return isAbsence(response.status()) ? Math.min(own, maxLifetime(response.status(), policy)) : own;
    }

    private static boolean isAbsence(int status) {
        return status == 404 || status == 410;
    }

    /** A date in the future counts as age too. Otherwise a pod whose clock is ahead would extend the freshness. */
    static long age(CachedResponse response, long now) {
        return Math.abs(now - response.born());
    }

    /** Returns how long a response stays fresh, in ms. At 0 or less, the response is stale. */
    static long remaining(CachedResponse response, CacheEntry policy, long now) {
        return Math.min(ownRemaining(response, age(response, now)), remainingTtl(response, policy, now));
    }

    /** Returns what is left of the lifetime in the response's headers, or {@link Long#MAX_VALUE} if they have none. */
    private static long ownRemaining(CachedResponse response, long age) {
        long told = response.cacheControl().fresh();
        return told == ResponseCacheControl.UNSAID ? Long.MAX_VALUE : told - age;
    }

    /** Returns what is left of the policy's ttl. As in {@link #age}, an arrival in the future does not extend it. */
    private static long remainingTtl(CachedResponse response, CacheEntry policy, long now) {
        return maxLifetime(response.status(), policy) - Math.abs(now - response.born() - response.initialAge());
    }

    static boolean isFresh(
            CachedResponse response, CacheEntry policy, RequestCacheControl requestCacheControl, long now) {
        long remaining = remaining(response, policy, now);
        return remaining > 0
                && remaining >= requestCacheControl.minFresh()
                && age(response, now) <= requestCacheControl.maxAge();
    }

    /** Whether a stale response may be used while it is revalidated. */
    static boolean mayServeWhileRevalidating(
            CachedResponse response, CacheEntry policy, RequestCacheControl requestCacheControl, long now) {
        return !requestCacheControl.isStrict()
                && isAllowed(policy)
                && isWithin(response.cacheControl().whileRevalidate(), response, policy, now);
    }

    /** Whether a stale response may be used since the app fails. */
    static boolean mayServeOnError(
            CachedResponse response, CacheEntry policy, RequestCacheControl requestCacheControl, long now) {
        return !requestCacheControl.isStrict()
                && isAllowed(policy)
                && isWithin(response.cacheControl().ifError(), response, policy, now);
    }

    /** Returns whether a response is fresh, or stale for less than {@code staleMillis}. Stale use ends with the ttl. */
    private static boolean isWithin(long staleMillis, CachedResponse response, CacheEntry policy, long now) {
        return remaining(response, policy, now) + staleMillis > 0 && remainingTtl(response, policy, now) > 0;
    }

    /** Whether a stale response that is in memory may be used while Redis is unavailable, as the policy says. */
    static boolean mayServeWithoutRedis(CachedResponse response, RequestCacheControl requestCacheControl) {
        return !requestCacheControl.isStrict() && !response.cacheControl().strict();
    }

    /** Rather nothing than something old is what {@code Fail} stands for. */
    private static boolean isAllowed(CacheEntry policy) {
        return policy.onRedisFailure().mode() != OnRedisFailure.Mode.Fail;
    }

    /** How long to store it: while it is fresh, and up to the policy's ttl if it can be of use when stale. */
    static Duration storageTime(CachedResponse response, CacheEntry policy) {
        boolean usableWhenStale = response.hasValidator()
                || response.cacheControl().whileRevalidate() > 0
                || response.cacheControl().ifError() > 0;
        long millis = usableWhenStale ? maxLifetime(response.status(), policy) : lifetime(response, policy);
        return Duration.ofMillis(Math.max(1, millis));
    }
}
