package io.redtier.runtime;

import static io.redtier.runtime.testing.MemoryFaults.limit;
import static io.redtier.runtime.testing.MemoryFaults.reachReserve;
import static io.redtier.runtime.testing.MemoryFaults.used;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.invalidation.VersionMarker;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.testing.Crowd;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.runtime.testing.TaggedCaches;
import io.redtier.testredis.RedisServers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Caches leave a share of {@code maxmemory} to locks, limits and jobs. */
@Timeout(300)
class CacheReserveIT {
    private static final String HOUR = "\"ttl\": \"1h\"";
    private static final long MAX = 48 << 20;
    private static final Product LARGE = new Product("x".repeat(20_000));

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final Jedis redis = REDIS.server().connect();

    @AfterEach
    void removeLimit() {
        limit(redis, 0);
        redis.configSet("maxmemory-policy", "noeviction");
        redis.close();
    }

    record Product(String name) {}

    record Version(int number) implements VersionMarker<Version> {
        @Override
        public Version renewed() {
            return new Version(number + 1);
        }

        @Override
        public Role role() {
            return Role.OPTIONAL;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Json", "Hash"})
    void manyInstancesStopAtTheReserveOnEveryPath(String format) {
        limit(redis, MAX);
        String fields = HOUR + ", \"strategy\": \"WriteThrough\", \"storage\": {\"format\": \"" + format + "\"}";
        List<Redtier> instances = Crowd.of(18, i -> Instances.withReserve(REDIS.server(), fields, 10))
                .results();
        try {
            redis.configResetStat();
            Crowd.of(instances.size(), i -> fill(instances.get(i), i)).results();
            assertThat(redis.info("errorstats")).doesNotContain("OOM");
            assertThat(100.0 * used(redis) / MAX).isBetween(80.0, 95.0);
        } finally {
            instances.forEach(Redtier::close);
        }
    }

    private static int fill(Redtier redtier, int instance) {
        Cache<Product> cache = redtier.cache("products", Product.class);
        AsyncCache<Product> async = redtier.asyncCache("products", Product.class);
        Map<String, Product> values = products(instance + "/", 300);
        switch (instance % 6) {
            case 0 -> values.forEach(cache::put);
            case 1 -> cache.putAll(values);
            case 2 -> values.forEach((key, value) -> cache.put(key, value, (same, written) -> {}));
            case 3 -> values.forEach((key, value) -> cache.get(key, same -> value));
            case 4 -> cache.getAll(values.keySet(), keys -> values);
            default ->
                values.forEach((key, value) -> async.get(key, same -> CompletableFuture.completedFuture(value))
                        .toCompletableFuture()
                        .join());
        }
        return instance;
    }

    private static Map<String, Product> products(String prefix, int count) {
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(i -> prefix + i, i -> LARGE));
    }

    @Test
    void valuesAreServedAndRemovedAtTheReserveAndStoredAgainWhenThereIsRoom() {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        redis.set("catalog:products:{42}", "1");
        reachReserve(redis);
        try (Redtier redtier = Instances.patient()
                .meterRegistry(meters)
                .document(Documents.cacheDocument(REDIS.server().address(), HOUR + ", \"strategy\": \"WriteThrough\""))
                .build()) {
            Instances.awaitConnected(redtier);
            Cache<Integer> cache = redtier.cache("products", Integer.class);
            assertThat(cache.get("42", key -> 0)).isEqualTo(new Lookup<>(1, Source.HIT));
            cache.put("42", 2, (key, value) -> {});
            assertThat(cache.get("42", key -> 3)).isEqualTo(new Lookup<>(3, Source.LOADED));
            assertThat(redis.keys("catalog:products:*")).isEmpty();
            assertThat(meters.counter("redtier.cache.calls", "cache", "products", "result", "no_memory")
                            .count())
                    .isEqualTo(2);

            redis.del("ballast");
            eventually().until(() -> cache.get("42", key -> 4).isHit());
        }
    }

    @Test
    void aRefusedRefreshKeepsTheValueAndIsNotRepeatedAtEachHit() {
        String fields = HOUR + ", \"strategy\": \"RefreshAhead\", \"refreshAhead\": {\"threshold\": \"30m\"}";
        try (Redtier redtier = Instances.withProducts(REDIS.server(), fields);
                Redtier other = Instances.withProducts(
                        REDIS.server(), fields.replace("1h", "10m").replace("30m", "1m"))) {
            other.cache("products", Integer.class).put("42", 10);
            reachReserve(redis);
            AtomicInteger loads = new AtomicInteger();
            await().atMost(Duration.ofSeconds(10))
                    .pollInterval(Duration.ofMillis(10))
                    .during(Duration.ofMillis(500))
                    .until(() -> redtier.cache("products", Integer.class)
                                    .get("42", key -> loads.incrementAndGet())
                                    .equals(new Lookup<>(10, Source.HIT))
                            && loads.get() > 0);
            assertThat(loads).hasValueLessThan(3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"onRedisFailure\": {\"mode\": \"Fail\"}", "\"strategy\": \"WriteBehind\""})
    void cachesWithTheOnlyCopyUseTheReserve(String field) {
        reachReserve(redis);
        try (Redtier redtier = Instances.withReserve(REDIS.server(), HOUR + ", " + field, 10)) {
            Cache<Integer> cache = redtier.cache("products", Integer.class);
            assertThat(cache.put("42", 1)).isTrue();
            assertThat(cache.get("42", key -> 0).value()).isEqualTo(1);
            assertThat(redis.exists("catalog:products:{42}")).isTrue();
        }
    }

    @Test
    void aFullRedisReplacesAMarkerButAddsNone() {
        try (Redtier redtier = Instances.withProducts(REDIS.server(), HOUR)) {
            CacheSteps<Version> steps = redtier.internals().cacheSteps("products", Version.class);
            assertThat(steps.put("a", new Version(1), Duration.ofHours(1))).isTrue();
            limit(redis, used(redis) * 90 / 100);
            assertThat(steps.put("b", new Version(1), Duration.ofHours(1))).isFalse();
            assertThat(steps.put("a", new Version(2), Duration.ofHours(1))).isTrue();
            assertThat(steps.find("a").value()).isEqualTo(new Version(2));
        }
    }

    @Test
    void theTagLogDoesNotUseUpTheReserve() {
        try (Redtier redtier = Instances.withProducts(REDIS.server(), TaggedCaches.TAGS)) {
            Cache<Integer> cache = redtier.cache("products", Integer.class);
            cache.tagged("0/0").put("42", 1);
            reachReserve(redis);
            for (int round = 0; round < 400; round++) {
                assertThat(cache.invalidateTags(products(round + "/", 100).keySet()))
                        .isTrue();
            }
            assertThat(redis.set("lock", "owner")).isEqualTo("OK");
            assertThat(cache.get("42", key -> 2).value()).isEqualTo(2);
        }
    }

    @Test
    void aRedisThatEvictsOrHidesItsMemoryHasNoReserve() {
        reachReserve(redis);
        redis.configSet("maxmemory-policy", "allkeys-lru");
        assertThat(isStoredByANewInstance()).isTrue();
        redis.configSet("maxmemory-policy", "noeviction");
        assertThat(isStoredByANewInstance()).isFalse();
        redis.aclSetUser("default", "-info");
        try {
            assertThat(isStoredByANewInstance()).isTrue();
        } finally {
            redis.aclSetUser("default", "+info");
        }
    }

    private static boolean isStoredByANewInstance() {
        try (Redtier redtier = Instances.withReserve(REDIS.server(), HOUR, 10)) {
            return redtier.cache("products", Integer.class)
                    .put(UUID.randomUUID().toString(), 1);
        }
    }

    @Test
    void aNewDocumentChangesTheReserveWithoutMovingTheCache() {
        reachReserve(redis);
        try (Redtier redtier = Instances.withProducts(REDIS.server(), HOUR)) {
            Cache<Integer> cache = redtier.cache("products", Integer.class);
            for (int percent : new int[] {20, 1, 50, 0}) {
                PolicyDocument old = redtier.document().orElseThrow();
                PolicyDocument next = Documents.products(
                                old.clusters().get(Documents.CLUSTER).withReservePercent(percent),
                                old.caches().get("products"))
                        .withGeneration(old.generation() + 1);
                redis.set(
                        KeySchema.policyKey(Documents.WORKLOAD),
                        new String(PolicyDocuments.write(next), StandardCharsets.UTF_8));
                redis.publish(KeySchema.policyChannel(Documents.WORKLOAD), Long.toString(next.generation()));
                eventually()
                        .until(() -> redtier.generation() == next.generation()
                                && cache.invalidate("42")
                                && cache.put("42", 1) == (percent < 5));
            }
            assertThat(redis.ttl("catalog:products:{42}"))
                    .as("a moved cache has short TTLs")
                    .isGreaterThan(60);
        }
    }

    @Test
    void eachPrimaryHasItsOwnReserve() {
        List<RedisServers.Server> primaries =
                RedisClusters.start(REDIS.servers(), false).primaries();
        try (Redtier redtier = TaggedCaches.instance(
                        primaries.stream().map(RedisServers.Server::address).toList(), HOUR);
                Jedis small = primaries.get(0).connect();
                Jedis large = primaries.get(1).connect()) {
            limit(small, MAX / 4);
            limit(large, MAX);
            Map<String, Product> values = products("", 2400);
            redtier.cache("products", Product.class).getAll(values.keySet(), keys -> values);
            assertThat(400.0 * used(small) / MAX).isBetween(80.0, 95.0);
            assertThat(large.dbSize()).isGreaterThan(750);
        }
    }
}
