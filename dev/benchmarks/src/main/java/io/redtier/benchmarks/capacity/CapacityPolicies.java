package io.redtier.benchmarks.capacity;

import io.redtier.benchmarks.Policies;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntryBuilder;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.HttpCaching;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The policies of the instances and of the sidecar. No limit is ever reached. */
final class CapacityPolicies {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final LimitEntry PER_USER =
            Policies.limit("per-user", LimitEntry.Algorithm.TokenBucket, 600, MINUTE);

    private CapacityPolicies() {}

    static PolicyDocument library(Shards shards) {
        CacheEntry.Tags tags = new CacheEntry.Tags(true, false);
        Map<String, CacheEntry> caches = Map.of(
                "products", cache("products").build(),
                "near", cache("near").nearCache(Policies.NEAR).build(),
                "tagged", cache("tagged").tags(tags).build(),
                "near-tagged",
                        cache("near-tagged").tags(tags).nearCache(Policies.NEAR).build());
        Map<String, LimitEntry> limits = Map.of(
                "per-user", PER_USER,
                "exact", forAll("exact"),
                "reserved", forAll("reserved").withReservation(new LimitEntry.Reservation(5)));
        LockEntry lock = new LockEntry(Policies.CLUSTER, "bench/app", "bench:", MINUTE, MINUTE, true, true, 0);
        QueueEntry.Backoff backoff = new QueueEntry.Backoff(Duration.ofSeconds(1), 2, MINUTE);
        QueueEntry queue = new QueueEntry(
                Policies.CLUSTER,
                "bench/app",
                "bench:",
                5,
                3,
                backoff,
                MINUTE,
                HOUR,
                QueueEntry.DEFAULT_MAX_DEAD_LETTERS,
                false,
                null,
                null);
        return PolicyDocument.of(workload("app"), clusters(shards), caches, Map.of("payment", lock), limits)
                .withQueues(Map.of("mails", queue))
                .withGeneration(1);
    }

    static PolicyDocument sidecar(Shards shards) {
        HttpCaching http = new HttpCaching(
                List.of("GET"),
                List.of("/cached/*"),
                List.of(),
                HttpCaching.CacheMode.All,
                List.of(),
                List.of(),
                List.of(),
                false);
        Map<String, CacheEntry> caches =
                Map.of("pages", cache("pages").http(http).build());
        return PolicyDocument.of(workload("sidecar"), clusters(shards), caches, Map.of(), Map.of("per-user", PER_USER))
                .withGeneration(1);
    }

    /** A bucket that refills within a second would reserve tokens only from 400 calls per second and instance. */
    private static LimitEntry forAll(String name) {
        return Policies.limit(name, LimitEntry.Algorithm.TokenBucket, 6_000_000, MINUTE);
    }

    /** Each cache has a dedicated policy, and therefore a dedicated tag record. */
    private static CacheEntryBuilder cache(String name) {
        return CacheEntry.builder(Policies.CLUSTER, "bench-" + name + ":", HOUR).policy("bench/" + name);
    }

    private static Workload workload(String name) {
        return new Workload("bench", "Deployment", name);
    }

    private static Map<String, ClusterEntry> clusters(Shards shards) {
        return Map.of(Policies.CLUSTER, shards.entry());
    }
}
