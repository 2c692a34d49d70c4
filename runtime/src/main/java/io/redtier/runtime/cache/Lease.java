package io.redtier.runtime.cache;

import io.redtier.runtime.RedisUnavailableException;

/** What a caller has of a key's lease in Redis. */
sealed interface Lease<T> {

    /** Null only for {@link None}. */
    LeasedLoad<T> load();

    /** Redis is not asked. */
    record None<T>() implements Lease<T> {
        @Override
        public LeasedLoad<T> load() {
            return null;
        }
    }

    /** The lease is not granted, but a further request may get it. */
    record Wanted<T>(LeasedLoad<T> load) implements Lease<T> {}

    /** The request has failed, in a cache with {@code staleIfError}. Redis may still answer reads. */
    record Unreachable<T>(LeasedLoad<T> load, RedisUnavailableException cause) implements Lease<T> {}

    record Granted<T>(LeasedLoad<T> load) implements Lease<T> {}

    /** Other loads may store under the same lease, so it must not be released. */
    record Joined<T>(LeasedLoad<T> load) implements Lease<T> {}

    default boolean isHeld() {
        return this instanceof Granted || this instanceof Joined;
    }
}
