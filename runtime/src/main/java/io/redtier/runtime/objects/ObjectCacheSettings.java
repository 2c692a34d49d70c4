package io.redtier.runtime.objects;

import java.time.Duration;

/**
 * Settings of all Spring and Quarkus caches of a process.
 *
 * @param signingKey         signs entries that name classes; null to use the key of the binding Secret
 * @param fallbackTtl        how long a cache without a policy keeps values in memory; null if it keeps none
 * @param fallbackMaxEntries how many it keeps
 */
public record ObjectCacheSettings(String signingKey, Duration fallbackTtl, long fallbackMaxEntries) {
    public static final ObjectCacheSettings DEFAULT = new ObjectCacheSettings(null, null, 0);

    private static final int MIN_KEY_LENGTH = 16;

    /** @throws IllegalArgumentException naming the property that is out of range */
    public ObjectCacheSettings {
        if (signingKey != null && signingKey.length() < MIN_KEY_LENGTH) {
            throw new IllegalArgumentException(
                    "redtier.cache.signing-key is too short; use at least " + MIN_KEY_LENGTH + " random characters");
        }
        if (fallbackTtl != null && (fallbackTtl.isNegative() || fallbackTtl.isZero())) {
            throw new IllegalArgumentException("redtier.cache.fallback-ttl must be positive; use for example 1m");
        }
        if (fallbackTtl != null && fallbackMaxEntries < 1) {
            throw new IllegalArgumentException(
                    "redtier.cache.fallback-max-entries must be positive; use for example 10000");
        }
    }

    @Override
    public String toString() {
        return "ObjectCacheSettings[fallbackTtl=" + fallbackTtl + ", fallbackMaxEntries=" + fallbackMaxEntries + "]";
    }
}
