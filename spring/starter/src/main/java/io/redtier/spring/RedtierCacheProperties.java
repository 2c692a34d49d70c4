package io.redtier.spring;

import io.redtier.runtime.objects.ObjectCacheSettings;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of all caches of an application.
 *
 * @param fallback           What a cache without a policy does: run the method for each call, or keep values in this process.
 *                           If unset, a provider that the application has configured serves the cache.
 * @param fallbackTtl        How long the local fallback keeps a value. Evictions do not reach other instances.
 * @param fallbackMaxEntries How many values the local fallback keeps per cache.
 * @param transactionAware   Whether puts and evictions in a transaction wait for its commit.
 * @param signingKey         Secret key that signs cache entries containing class names; by default the key in the binding Secret.
 */
@ConfigurationProperties("redtier.cache")
public record RedtierCacheProperties(
        @DefaultValue("none") Fallback fallback,
        @DefaultValue("1m") Duration fallbackTtl,
        @DefaultValue("10000") long fallbackMaxEntries,
        @DefaultValue("false") boolean transactionAware,
        String signingKey) {

    /** What a cache without a policy does. */
    public enum Fallback {
        /** Runs the method for each call. */
        NONE,
        /** Keeps values in this process. */
        LOCAL
    }

    ObjectCacheSettings settings() {
        return new ObjectCacheSettings(
                signingKey == null || signingKey.isBlank() ? null : signingKey,
                fallback == Fallback.LOCAL ? fallbackTtl : null,
                fallbackMaxEntries);
    }

    @Override
    public String toString() {
        return "RedtierCacheProperties[" + settings() + ", transactionAware=" + transactionAware + "]";
    }
}
