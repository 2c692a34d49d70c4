package io.redtier.benchmarks.sidecar;

import io.redtier.benchmarks.RedisProcess;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.HttpCaching;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The policy documents that the sidecar runs with in the benchmarks. */
final class SidecarPolicies {
    private static final String CLUSTER = "bench/redis";

    private SidecarPolicies() {}

    /** A limit for each user that is never reached, and caches for {@code /cached/} and {@code /near/}. */
    static PolicyDocument document(RedisProcess redis) {
        LimitEntry.KeyPart user = new LimitEntry.KeyPart(LimitEntry.KeyPart.Source.Header, "X-User-Id");
        return document(redis, Map.of("per-user", limit("per-user", user, LimitEntry.When.ALWAYS)));
    }

    /** Returns a limit that is never reached. */
    static LimitEntry limit(String name, LimitEntry.KeyPart key, LimitEntry.When when) {
        return LimitEntry.builder(
                        CLUSTER,
                        "rl:bench:limits:" + name + ":",
                        LimitEntry.Algorithm.TokenBucket,
                        new LimitEntry.Rate(1_000_000, Duration.ofSeconds(1), 1_000_000L),
                        List.of(key))
                .policy("bench/limits")
                .when(when)
                .build();
    }

    static PolicyDocument document(RedisProcess redis, Map<String, LimitEntry> limits) {
        return PolicyDocument.of(
                        new Workload("bench", "Deployment", "bench"),
                        Map.of(
                                CLUSTER,
                                new ClusterEntry(
                                        ClusterEntry.Mode.Standalone, List.of(redis.address()), null, false, "")),
                        Map.of(
                                "pages",
                                cache("/cached/*", null),
                                "near",
                                cache("/near/*", new CacheEntry.NearCache(true, 10_000, Duration.ofMinutes(1)))),
                        Map.of(),
                        limits)
                .withGeneration(1);
    }

    /** @param near what each process keeps in its memory, as nginx does; null: nothing */
    private static CacheEntry cache(String paths, CacheEntry.NearCache near) {
        return CacheEntry.builder(CLUSTER, "bench:", Duration.ofHours(1))
                .policy("bench/cache")
                .ttlJitterPercent(10)
                .stampedeProtection(new CacheEntry.StampedeProtection(
                        CacheEntry.StampedeProtection.Mode.Lock, Duration.ofSeconds(10), Duration.ofSeconds(2), 1))
                .storage(new CacheEntry.Storage(CacheEntry.Storage.Format.Json, 1 << 20, null))
                .nearCache(near)
                .invalidation(CacheEntry.Invalidation.Delete)
                .build()
                .withHttp(new HttpCaching(
                        List.of("GET"),
                        List.of(paths),
                        List.of(),
                        HttpCaching.CacheMode.All,
                        List.of(),
                        List.of(),
                        List.of(),
                        false));
    }
}
