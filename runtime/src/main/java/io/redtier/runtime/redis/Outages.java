package io.redtier.runtime.redis;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.HostAndPort;

/**
 * Tracks since when calls have been failing, so that all callers share one period of waiting. Reads and other shards may succeed
 * meanwhile, so each {@link Scope} has its own outage. Times are those of {@link System#nanoTime}. Thread-safe.
 */
final class Outages {
    /** A failure after this long without a failed call begins a new outage. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Map<Scope, Failures> ongoing = new ConcurrentHashMap<>();

    /**
     * @param node     the primary in Cluster mode, if it is known; otherwise null
     * @param replicas how many acknowledgements the calls wait for
     */
    record Scope(HostAndPort node, boolean reads, int replicas) {
        Scope(HostAndPort node, boolean reads) {
            this(node, reads, 0);
        }
    }

    private record Failures(long first, long last) {
        boolean isOver(long now) {
            return now - last > QUIET_NANOS;
        }
    }

    /** Returns for how many nanoseconds the outage has lasted; 0 if there is none. */
    long age(Scope scope, long now) {
        Failures failures = ongoing.get(scope);
        return failures == null || failures.isOver(now) ? 0 : now - failures.first();
    }

    /** @param sent when the failed attempt began */
    void failed(Scope scope, long sent, long now) {
        ongoing.values().removeIf(failures -> failures.isOver(sent));
        ongoing.compute(scope, (same, known) -> new Failures(known == null ? sent : known.first(), now));
    }

    void succeeded(Scope scope) {
        ongoing.remove(scope);
    }
}
