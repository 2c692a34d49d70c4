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
        return new LimitEntry(
                CLUSTER,
                "bench/limits",
                "rl:bench:limits:" + name + ":",
                LimitEntry.Mode.Enforce,
                LimitEntry.Algorithm.TokenBucket,
                new LimitEntry.Rate(1_000_000, Duration.ofSeconds(1), 1_000_000L),
                List.of(key),
                when,
                1,
                new LimitEntry.Response(429, LimitEntry.Response.Headers.Draft),
                LimitEntry.OnRedisFailure.Allow);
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
        return new CacheEntry(
                        CLUSTER,
                        "bench/cache",
                        "bench:",
                        CacheEntry.Strategy.CacheAside,
                        Duration.ofHours(1),
                        10,
                        null,
                        null,
                        new CacheEntry.StampedeProtection(
                                CacheEntry.StampedeProtection.Mode.Lock,
                                Duration.ofSeconds(10),
                                Duration.ofSeconds(2),
                                1),
                        new CacheEntry.Storage(CacheEntry.Storage.Format.Json, 1 << 20, null),
                        near,
                        CacheEntry.ReadFrom.Primary,
                        new CacheEntry.OnRedisFailure(CacheEntry.OnRedisFailure.Mode.Bypass, null),
                        CacheEntry.Invalidation.Delete,
                        null,
                        null)
                .withHttp(new HttpCaching(List.of("GET"), List.of(paths), List.of(), HttpCaching.CacheMode.All));
    }
}
