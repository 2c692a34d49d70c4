package io.redtier.operator.policy.redis;

import io.redtier.compiler.rules.ClusterId;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Exponential backoff for unreachable nodes: after a failure no workload tries that address until a pause has passed,
 * which doubles with each failure. Another address may be tried at once. Thread-safe.
 */
public final class EndpointBackoff {

    private final Clock clock;
    private final Duration first;
    private final Duration max;
    private final Map<ClusterId, Map<String, Failure>> failures = new HashMap<>();

    public EndpointBackoff(Clock clock, Duration first, Duration max) {
        this.clock = clock;
        this.first = first;
        this.max = max;
    }

    /**
     * A node that did not do what it should.
     *
     * @param why what it said
     * @param pause how long it is left alone
     * @param until when that ends
     */
    public record Failure(String why, Duration pause, Instant until) {}

    /** Why this address is not to be tried now; empty if it may be. */
    public synchronized Optional<Failure> closed(ClusterId cluster, String host) {
        return Optional.ofNullable(failures.getOrDefault(cluster, Map.of()).get(host))
                .filter(failure -> failure.until().isAfter(clock.instant()));
    }

    /** Returns why the address is not to be tried now for a key; empty if it may be. */
    public synchronized Optional<Failure> closed(ClusterId cluster, String host, String key) {
        return closed(cluster, host).or(() -> closed(cluster, scoped(host, key)));
    }

    /**
     * Notes a failure of a call for the workload that owns a key. An error about that workload's keys or user neither
     * delays other workloads, nor appears in their statuses.
     */
    public synchronized void failed(ClusterId cluster, String host, String key, String why, JedisException cause) {
        failed(cluster, RedisFailures.affectsAll(cause) ? host : scoped(host, key), why);
    }

    /** Notes a failure and closes the address. */
    public synchronized Failure failed(ClusterId cluster, String host, String why) {
        Instant now = clock.instant();
        Map<String, Failure> ofCluster = failures.computeIfAbsent(cluster, any -> new HashMap<>());
        // Addresses that nobody has tried for long are those of pods that are gone.
        ofCluster.values().removeIf(failure -> failure.until().plus(max).isBefore(now));
        Failure before = ofCluster.get(host);
        Duration pause = first;
        if (before != null) {
            Duration doubled = before.pause().multipliedBy(2);
            pause = doubled.compareTo(max) < 0 ? doubled : max;
        }
        Failure failure = new Failure(why, pause, now.plus(pause));
        ofCluster.put(host, failure);
        return failure;
    }

    /** Notes that the address works, also for this key. */
    public synchronized void succeeded(ClusterId cluster, String host, String key) {
        succeeded(cluster, host);
        succeeded(cluster, scoped(host, key));
    }

    private static String scoped(String host, String key) {
        return host + " " + key;
    }

    /** Notes that the address works. */
    public synchronized void succeeded(ClusterId cluster, String host) {
        failures.computeIfPresent(cluster, (any, ofCluster) -> {
            ofCluster.remove(host);
            return ofCluster.isEmpty() ? null : ofCluster;
        });
    }
}
