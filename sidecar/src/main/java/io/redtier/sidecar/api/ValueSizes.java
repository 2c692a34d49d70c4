package io.redtier.sidecar.api;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.sidecar.memory.MemoryBudget;

/**
 * Checks the size of a cached value before it is read. Immutable.
 *
 * @param bodyBytes    see {@link ApiLimits#bodyBytes}
 * @param largestValue the most that a call can reserve
 */
record ValueSizes(int bodyBytes, int largestValue) {

    /** Returns what a read reserves while the size of its value is unknown. */
    int usual(CacheEntry policy) {
        return (int) Math.min(policy.usualMaxValueSize(), bodyBytes);
    }

    /** Returns whether a value, which may be null, comes from the near cache and needs a larger reservation. */
    static boolean isLargeInNearCache(Found<RawJson> found, int reservedBytes) {
        return found != null
                && found.source() != Lookup.Source.HIT
                && found.value() != null
                && found.value().bytes() > Math.max(reservedBytes, MemoryBudget.UNRESERVED_VALUE_BYTES);
    }

    /**
     * Checks a value in the near cache, or else its stored size, which an earlier policy may have allowed. May wait for Redis.
     *
     * @throws UnpackLimit.ExceededException if the read needs a larger reservation
     * @throws ApiException                  if the value is too large for any reservation
     */
    void check(CacheEntry policy, CacheSteps<RawJson> steps, String key, int reservedBytes) {
        Found<RawJson> near = steps.findNear(key);
        if (isLargeInNearCache(near, reservedBytes)) {
            throw new UnpackLimit.ExceededException(near.value().bytes());
        }
        if (near != null) {
            return;
        }
        long storedBytes = storedSize(policy, steps, key);
        if (policy.storage().format() == CacheEntry.Storage.Format.Hash) {
            checkHash(storedBytes, reservedBytes);
        } else if (storedBytes > bodyBytes + ReadAnswers.LARGE) {
            throw ApiException.tooLarge(
                    "the cached value exceeds " + bodyBytes
                            + " bytes, the most that the local API serves; the value stays in Redis for Java apps. Cache smaller values, and invalidate this key");
        }
    }

    /** A reservation covers two copies, and the fields of a Hash are a third. */
    private void checkHash(long storedBytes, int reservedBytes) {
        long needed = storedBytes / 2 * 3;
        if (needed > largestValue) {
            throw ApiException.tooLarge("the cached Hash has " + storedBytes
                    + " bytes, but this sidecar has memory for at most " + largestValue / 3 * 2
                    + "; the value stays in Redis for Java apps. Raise the annotation"
                    + " redtier.io/sidecar-memory-limit, or cache smaller values");
        }
        if (needed > reservedBytes) {
            throw new UnpackLimit.ExceededException(needed);
        }
    }

    /** Without Redis, the read that follows may still find a stale value in the near cache. */
    private static long storedSize(CacheEntry policy, CacheSteps<RawJson> steps, String key) {
        try {
            return steps.size(key);
        } catch (RedisUnavailableException e) {
            if (policy.onRedisFailure().mode() == CacheEntry.OnRedisFailure.Mode.ServeStale) {
                return 0;
            }
            throw e;
        }
    }
}
