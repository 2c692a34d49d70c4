package io.redtier.runtime;

import java.util.Optional;

/**
 * The result of a cache lookup.
 *
 * @param value  the value, or null if the item does not exist
 * @param source where the value came from
 * @param <T>    type of the value
 */
public record Lookup<T>(T value, Source source) {
    /** Where a value came from. */
    public enum Source {
        /** The value came from Redis. */
        HIT,
        /** Redis has cached that the item does not exist. */
        NEGATIVE_HIT,
        /** The value, or the item's absence, came from the near cache of this process. */
        NEAR_HIT,
        /**
         * The value may be outdated, because Redis is unavailable or the load was rejected. With {@code staleIfError},
         * also because a load has failed or another caller is reloading the value.
         */
        STALE,
        /** The loader returned the value. It was stored, unless it is too large or was invalidated during the load. */
        LOADED,
        /**
         * The loader of this or another caller returned the value, and it was not stored. Redis or the policy is
         * unavailable, or another load took too long.
         */
        BYPASS
    }

    /** Returns the value, or empty if the item does not exist. */
    public Optional<T> asOptional() {
        return Optional.ofNullable(value);
    }

    /** Returns whether the value came from Redis or the near cache. */
    public boolean isHit() {
        return source != Source.LOADED && source != Source.BYPASS;
    }
}
