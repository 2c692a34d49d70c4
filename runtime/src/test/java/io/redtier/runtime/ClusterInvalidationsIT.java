package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;

/** Pending invalidations in Cluster mode. */
@Timeout(300)
class ClusterInvalidationsIT {
    private static final String PREFIX = "catalog:";
    private static final int HEALTHY = RedisClusters.shardOf(KeySchema.tagLogKey(PREFIX));
    private static final int DEAD = (HEALTHY + 1) % 3;
    private static final int DEAD_KEYS = 1_200;

    @Test
    void aDeadShardHoldsBackOnlyItsOwnTargets() throws IOException {
        MeterRegistry meters = new SimpleMeterRegistry();
        String name = cacheOn(HEALTHY);
        try (RedisServers servers = new RedisServers()) {
            List<RedisServers.Server> shards =
                    RedisClusters.start(servers, false).primaries();
            try (Jedis healthy = shards.get(HEALTHY).connect();
                    Redtier redtier = Instances.patient()
                            .meterRegistry(meters)
                            .document(document(shards.get(HEALTHY).address()))
                            .build()) {
                Instances.awaitConnected(redtier);
                Cache<String> cache = redtier.cache(name, String.class);
                String key = keysOn(HEALTHY).findFirst().orElseThrow();
                assertThat(cache.put(key, "old")).isTrue();
                shards.get(DEAD).kill();
                healthy.configSet("min-replicas-to-write", "1");
                assertThat(cache.invalidateAll(keysOn(DEAD).limit(DEAD_KEYS).toList()))
                        .isFalse();
                assertThat(cache.invalidate(key)).isFalse();
                assertThat(cache.invalidateTags(List.of("tea"))).isFalse();
                assertThat(cache.invalidateAll()).isFalse();

                healthy.configSet("min-replicas-to-write", "0");

                var pending = meters.get("redtier.cache.invalidations.pending")
                        .tag("cache", name)
                        .gauge();
                await().atMost(Duration.ofSeconds(20))
                        .untilAsserted(() -> assertThat(pending.value()).isEqualTo(DEAD_KEYS));
                assertThat(healthy.exists(KeySchema.cacheKey(PREFIX, name, key)))
                        .isFalse();
                assertThat(healthy.exists(KeySchema.generationKey(PREFIX, name)))
                        .isTrue();
                // The tag is still pending for the other cache, which must not invalidate it over and over.
                assertThat(cache.tagged("tea").put(key, "new")).isTrue();
                eventually()
                        .during(Duration.ofSeconds(1))
                        .until(() -> cache.get(key, missed -> "loaded").value(), "new"::equals);
            }
        }
    }

    private static Stream<String> names() {
        return IntStream.range(0, 100_000).mapToObj(i -> "n" + i);
    }

    private static Stream<String> keysOn(int shard) {
        return names().filter(key -> RedisClusters.shardOf(key) == shard);
    }

    private static String cacheOn(int shard) {
        return names().filter(name -> RedisClusters.shardOf(KeySchema.generationKey(PREFIX, name)) == shard)
                .findFirst()
                .orElseThrow();
    }

    private static PolicyDocument document(String endpoint) {
        String cache = """
                {"cluster": "shop/shop", "policy": "shop/catalog", "keyPrefix": "%s", "ttl": "1h", "tags": {}}
                """.formatted(PREFIX);
        String json = """
                {"schemaVersion": 1, "generation": 1,
                 "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
                 "clusters": {"shop/shop": {"mode": "Cluster", "endpoints": ["%s"]}},
                 "caches": {"%s": %s, "%s": %s}}
                """.formatted(endpoint, cacheOn(HEALTHY), cache, cacheOn(DEAD), cache);
        return PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8));
    }
}
