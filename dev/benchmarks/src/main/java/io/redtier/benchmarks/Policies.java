package io.redtier.benchmarks;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The policies that are measured. */
public final class Policies {
    /** Name of the Redis that they are on. */
    public static final String CLUSTER = "bench/redis";

    /** More than a turn of all threads asks of one subject. */
    public static final long NEVER_REACHED = 50_000_000;

    /** Of the cache {@code near}: larger than what is measured. */
    public static final CacheEntry.NearCache NEAR = new CacheEntry.NearCache(true, 20_000, Duration.ofHours(1));

    private static final long LARGEST_LOG = 100_000;

    private Policies() {}

    /** A limit that never rejects, so that every decision counts and writes. */
    public static LimitEntry limit(String name, LimitEntry.Algorithm algorithm) {
        return limit(
                name,
                algorithm,
                algorithm == LimitEntry.Algorithm.SlidingWindowLog ? LARGEST_LOG : NEVER_REACHED,
                Duration.ofMinutes(1));
    }

    /** A limit of so many in a time. */
    public static LimitEntry limit(String name, LimitEntry.Algorithm algorithm, long limit, Duration window) {
        return limit(name, algorithm, limit, window, LimitEntry.When.ALWAYS);
    }

    /** The same for some requests. */
    public static LimitEntry limit(
            String name, LimitEntry.Algorithm algorithm, long limit, Duration window, LimitEntry.When when) {
        return LimitEntry.builder(
                        CLUSTER,
                        "rl:bench:limits:" + name + ":",
                        algorithm,
                        new LimitEntry.Rate(limit, window, null),
                        List.of(new LimitEntry.KeyPart(LimitEntry.KeyPart.Source.Header, "x-user-id")))
                .policy("bench/limits")
                .when(when)
                .onRedisFailure(LimitEntry.OnRedisFailure.Deny)
                .build();
    }

    private static CacheEntry cache(CacheEntry.NearCache near) {
        return CacheEntry.builder(CLUSTER, "bench:", Duration.ofHours(1))
                .policy("bench/app")
                .ttlJitterPercent(10)
                .stampedeProtection(new CacheEntry.StampedeProtection(
                        CacheEntry.StampedeProtection.Mode.Lock, Duration.ofSeconds(10), Duration.ofSeconds(30), 1))
                .storage(new CacheEntry.Storage(CacheEntry.Storage.Format.Json, 1 << 20, null))
                .nearCache(near)
                .onRedisFailure(new CacheEntry.OnRedisFailure(CacheEntry.OnRedisFailure.Mode.Fail, null))
                .invalidation(CacheEntry.Invalidation.Delete)
                .build();
    }

    /** Caches {@code products}, {@code near} with a near cache and {@code tagged} with tags, a lock {@code payment} with fencing and renewal, and the given limits. */
    public static Redtier redtier(RedisProcess redis, int connections, Map<String, LimitEntry> limits) {
        return redtier(redis, connections, limits, true);
    }

    /** As {@link #redtier(RedisProcess, int, Map)}, where {@code shared} says whether calls share round trips. */
    public static Redtier redtier(RedisProcess redis, int connections, Map<String, LimitEntry> limits, boolean shared) {
        return redtier(redis.address(), connections, limits, shared);
    }

    /** As {@link #redtier(RedisProcess, int, Map, boolean)}, for a Redis that another process started. */
    public static Redtier redtier(String address, int connections, Map<String, LimitEntry> limits, boolean shared) {
        return redtier(address, connections, limits, shared, null);
    }

    /** As {@link #redtier(String, int, Map, boolean)}, with TLS if there is a {@code binding}: a folder with {@code ca.crt}. */
    public static Redtier redtier(
            String address, int connections, Map<String, LimitEntry> limits, boolean shared, Path binding) {
        Redtier.Builder builder = Redtier.builder()
                .document(document(address, limits, binding != null))
                // Two more, which listen for policies and for changes.
                .maxConnections(connections + 2)
                .commandTimeout(Duration.ofSeconds(5))
                .sharedRoundTrips(shared);
        return connected(binding == null ? builder : builder.bindingDirectory(binding));
    }

    /** Builds one and waits until it has its Redis. */
    public static Redtier connected(Redtier.Builder builder) {
        Redtier redtier = builder.build();
        while (redtier.health().clusters().containsValue(false)) {
            Pause.millis(10);
        }
        return redtier;
    }

    /** The document of all these policies. */
    public static PolicyDocument document(String address, Map<String, LimitEntry> limits, boolean tls) {
        return PolicyDocument.of(
                        new Workload("bench", "Deployment", "bench"),
                        Map.of(
                                CLUSTER,
                                new ClusterEntry(ClusterEntry.Mode.Standalone, List.of(address), null, tls, "")),
                        Map.of(
                                "products",
                                cache(null),
                                "near",
                                cache(NEAR),
                                "tagged",
                                cache(null).withTags(new CacheEntry.Tags(true, false))),
                        Map.of(
                                "payment",
                                new LockEntry(
                                        CLUSTER,
                                        "bench/app",
                                        "bench:",
                                        Duration.ofSeconds(10),
                                        Duration.ofSeconds(30),
                                        true,
                                        true,
                                        0)),
                        limits)
                .withGeneration(1);
    }
}
