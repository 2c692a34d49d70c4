package io.redtier.sidecar.cache;

import io.redtier.runtime.RedisUnavailableException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Passes the failure of a lease request to the requests that have waited for a thread meanwhile. Otherwise their timeouts
 * would add up during a write pause, and the waiting misses would take the memory and the places of hits. Thread-safe.
 */
final class LeaseRequests {
    /** A request that has waited less still asks Redis, because its shard may be healthy. */
    private static final long LONG_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final LongSupplier nanoTime;
    private final Map<String, Failed> lastFailures = new ConcurrentHashMap<>();

    private record Failed(RedisUnavailableException cause, long at) {}

    LeaseRequests(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns the task for a request that begins to wait for a thread now. */
    <T> Callable<T> queued(String cluster, Callable<T> request) {
        long queuedAt = nanoTime.getAsLong();
        return () -> {
            Failed last = lastFailures.get(cluster);
            if (last != null && last.at() - queuedAt >= LONG_WAIT_NANOS) {
                throw last.cause();
            }
            try {
                return request.call();
            } catch (RedisUnavailableException e) {
                lastFailures.put(cluster, new Failed(e, nanoTime.getAsLong()));
                throw e;
            }
        };
    }
}
