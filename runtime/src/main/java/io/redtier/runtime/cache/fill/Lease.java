package io.redtier.runtime.cache.fill;

import io.redtier.runtime.RedisUnavailableException;

/** What a caller has of a key's lease in Redis. */
public sealed interface Lease<T> {

    /** @throws IllegalStateException for {@link None} */
    LeasedLoad<T> load();

    /** Redis is not asked. */
    record None<T>() implements Lease<T> {
        @Override
        public LeasedLoad<T> load() {
            throw new IllegalStateException("no lease was requested");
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
