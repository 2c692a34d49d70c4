package io.redtier.quarkus.config;

import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.Optional;

/** Settings of all caches. */
@ConfigMapping(prefix = "redtier.cache")
@ConfigRoot(phase = ConfigPhase.RUN_TIME)
public interface CacheSettings {

    /** What a cache without a policy does: run the method for each call, or keep values in this process. */
    @WithDefault("none")
    Fallback fallback();

    /** How long the local fallback keeps a value. Evictions do not reach other instances. */
    @WithDefault("1m")
    Duration fallbackTtl();

    /** How many values the local fallback keeps per cache. */
    @WithDefault("10000")
    long fallbackMaxEntries();

    /** Secret key that signs cache entries containing class names; by default the key in the binding Secret. */
    Optional<String> signingKey();

    /** What a cache without a policy does. */
    enum Fallback {
        /** Runs the method for each call. */
        NONE,
        /** Keeps values in this process. */
        LOCAL
    }
}
