package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.objects.ObjectCache;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/** Invalidations that fail are completed later. Redis rejects writes here, but still serves the old values. */
@Timeout(300)
class PendingInvalidationsIT {
    private static final String PLAIN = "\"ttl\": \"1h\"";
    private static final String NEAR =
            PLAIN + ", \"tags\": {}, \"nearCache\": {\"ttl\": \"1h\"}, \"onRedisFailure\": {\"mode\": \"ServeStale\"}";
    private static final String KEY = "catalog:products:{1}";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final Jedis redis = REDIS.server().connect();
    private Redtier redtier;
    private Cache<String> cache;

    private void start(String policy) {
        start(Instances.patient(), policy);
    }

    private void start(Redtier.Builder builder, String policy) {
        redtier = builder.document(Documents.cacheDocument(REDIS.server().address(), policy))
                .meterRegistry(meters)
                .build();
        Instances.awaitConnected(redtier);
        cache = products(redtier);
        patiently().until(() -> cache.put("1", "old"));
    }

    @AfterEach
    void stop() {
        redis.clientUnpause();
        acceptWrites();
        redtier.close();
        redis.close();
    }

    static Stream<Named<Function<Redtier, Boolean>>> invalidations() {
        return Stream.of(
                Named.of("key", app -> products(app).invalidate("1")),
                Named.of("keys", app -> products(app).invalidateAll(List.of("1", "2"))),
                Named.of("purge", app -> products(app).invalidateAll()),
                Named.of("tag", app -> app.invalidateTags(List.of("tea"))),
                Named.of("writer", app -> products(app).put("1", "never stored", (key, value) -> {})),
                Named.of(
                        "async key",
                        app -> async(app).invalidate("1").toCompletableFuture().join()),
                Named.of(
                        "async purge",
                        app -> async(app).invalidateAll().toCompletableFuture().join()));
    }

    @ParameterizedTest
    @MethodSource("invalidations")
    void aFailedInvalidationIsAMissHereAndReachesOtherInstancesLater(Function<Redtier, Boolean> invalidation) {
        start(NEAR);
        cache.tagged("tea").put("1", "old");
        try (Redtier other = Instances.withProducts(REDIS.server(), NEAR)) {
            for (Redtier app : List.of(redtier, other)) {
                patiently().until(() -> products(app).get("1", key -> "old").source() == Lookup.Source.NEAR_HIT);
            }
            rejectWrites();

            assertThat(invalidation.apply(redtier)).isFalse();

            assertThat(read(redtier)).isEqualTo("new");
            assertThat(cache.getAll(List.of("1"), keys -> Map.of("1", "new"))
                            .get("1")
                            .value())
                    .isEqualTo("new");
            assertThat(read(other)).isEqualTo("old");
            assertThat(pending()).isPositive();
            recover();
            patiently().until(() -> read(other), "new"::equals);
            patiently().until(() -> cache.get("1", key -> "new").isHit());
        }
    }

    @Test
    void anInvalidationThatTimesOutInAWritePauseIsCompleted() {
        start(Redtier.builder(), PLAIN);
        redis.clientPause(60_000, ClientPauseMode.WRITE);
        assertThat(cache.invalidate("1")).isFalse();
        redis.clientUnpause();

        patiently().until(() -> !redis.exists(KEY));
    }

    @Test
    void aLoadThatBeganBeforeTheInvalidationIsNotServed() {
        start(NEAR);
        cache.invalidate("1");
        cache.get("1", key -> {
            rejectWrites();
            assertThat(cache.invalidate("1")).isFalse();
            acceptWrites();
            return "old";
        });

        assertThat(read(redtier)).isEqualTo("new");
        recover();
        assertThat(read(redtier)).isEqualTo("new");
    }

    @Test
    void onlyASuccessfulPutCancelsADeletion() {
        start(PLAIN);
        rejectWrites();
        cache.invalidate("1");
        assertThat(cache.put("1", "rejected")).isFalse();
        assertThat(pending()).isOne();
        acceptWrites();

        assertThat(cache.put("1", "put")).isTrue();

        assertThat(pending()).isZero();
        assertThat(read(redtier)).isEqualTo("put");
    }

    @Test
    void aFailedPutDeletesOnlyInTheCacheOfAFramework() {
        start(PLAIN);
        ObjectCache objects = redtier.internals()
                .objectCaches()
                .get("products", String.class, getClass().getClassLoader());
        objects.preparePut("2", "old").run();
        assertThat(objects.find("2")).isNotNull();
        rejectWrites();

        assertThat(cache.put("1", "rejected")).isFalse();
        assertThat(cache.putAll(Map.of("1", "rejected"))).isFalse();
        objects.preparePut("2", "rejected").run();

        assertThat(objects.find("2")).isNull();
        recover();
        assertThat(objects.find("2")).isNull();
        assertThat(read(redtier)).isEqualTo("old");
    }

    @Test
    void modeFailRepeatsNothing() {
        start(PLAIN + ", \"onRedisFailure\": {\"mode\": \"Fail\"}");
        rejectWrites();

        invalidations().forEach(invalidation -> assertThatThrownBy(
                        () -> invalidation.getPayload().apply(redtier))
                .hasMessageContaining("is unavailable"));

        assertThat(pending()).isZero();
        assertThat(read(redtier)).isEqualTo("old");
    }

    @Test
    void aRepeatedDeletionLeavesAWriteBehindChangeAlone() {
        start(PLAIN + ", \"strategy\": \"WriteBehind\"");
        rejectWrites();
        assertThat(cache.invalidate("1")).isFalse();
        recover();

        assertThat(read(redtier)).isEqualTo("old");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "onRedisFailure": {}                                                   | true
            "onRedisFailure": {"purgeOnOverflow": false}                           | false
            "onRedisFailure": {"purgeOnOverflow": false}, "http": {"paths": ["/"]} | true
            """)
    void anOverflowPurgesUnlessThePolicyOptsOut(String settings, boolean purge) {
        start(PLAIN + ", " + settings);
        rejectWrites();

        cache.invalidateAll(
                IntStream.range(0, 8_000).mapToObj(i -> "x".repeat(500) + i).toList());

        assertThat(pending()).isLessThan(8_000);
        assertThat(dropped()).isEqualTo(purge ? 0 : 8_000 - pending());
        recover();
        assertThat(read(redtier)).isEqualTo(purge ? "new" : "old");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFloodInAnotherCacheNeitherPurgesACacheNorDropsItsInvalidations(boolean purge) {
        redtier = Instances.patient()
                .declaredPolicies(Map.of(
                        "redtier.redis.address",
                        REDIS.server().address(),
                        "redtier.caches.products.ttl",
                        "1h",
                        "redtier.caches.flooded.ttl",
                        "1h",
                        "redtier.caches.flooded.on-redis-failure.purge-on-overflow",
                        Boolean.toString(purge)))
                .meterRegistry(meters)
                .build();
        cache = products(redtier);
        String changed = "y".repeat(500);
        patiently().until(() -> cache.putAll(Map.of("1", "old", changed, "old")));
        rejectWrites();

        redtier.cache("flooded", String.class)
                .invalidateAll(IntStream.range(0, 8_000)
                        .mapToObj(i -> "x".repeat(490) + i)
                        .toList());
        cache.invalidate(changed);

        acceptWrites();
        patiently().until(() -> meters.get("redtier.cache.invalidations.pending").gauges().stream()
                .allMatch(gauge -> gauge.value() == 0));
        assertThat(cache.get(changed, key -> "new").value()).isEqualTo("new");
        assertThat(read(redtier)).isEqualTo("old");
    }

    @Test
    void aPendingInvalidationFollowsANewPolicy() {
        start(PLAIN);
        var copy = REDIS.servers().primary();
        try (Redtier other = Instances.withProducts(copy, PLAIN)) {
            products(other).put("1", "old");
            rejectWrites();
            cache.invalidate("1");

            // The old Redis accepts the document, but never the deletion.
            redis.aclSetUser("default", "-eval", "-evalsha");
            acceptWrites();
            redis.set(
                    KeySchema.policyKey(Documents.WORKLOAD).getBytes(StandardCharsets.UTF_8),
                    PolicyDocuments.write(
                            Documents.cacheDocument(copy.address(), PLAIN).withGeneration(2)));
            rejectWrites();
            redis.aclSetUser("default", "+@all");
            redis.publish(KeySchema.policyChannel(Documents.WORKLOAD), "2");

            patiently().until(() -> read(other), "new"::equals);
        }
    }

    @Test
    void closingCompletesWhatIsPending() {
        start(NEAR);
        cache.tagged("tea").put("2", "old");
        rejectWrites();
        cache.invalidate("1");
        cache.invalidateTags(List.of("tea"));
        acceptWrites();

        redtier.close();

        assertThat(redis.exists(KEY)).isFalse();
        try (Redtier other = Instances.withProducts(REDIS.server(), NEAR)) {
            assertThat(products(other).get("2", key -> "new").value()).isEqualTo("new");
        }
    }

    @Test
    void closingCountsWhatItCannotComplete() {
        start(PLAIN);
        rejectWrites();
        cache.invalidate("1");

        redtier.close();

        assertThat(dropped()).isOne();
    }

    private void rejectWrites() {
        redis.configSet("min-replicas-to-write", "1");
    }

    private void acceptWrites() {
        redis.configSet("min-replicas-to-write", "0");
    }

    private void recover() {
        acceptWrites();
        patiently().until(this::pending, actual -> actual == 0);
    }

    private double pending() {
        return meters.get("redtier.cache.invalidations.pending").gauge().value();
    }

    private double dropped() {
        return meters.get("redtier.cache.invalidations.dropped").counter().count();
    }

    private static Cache<String> products(Redtier app) {
        return app.cache("products", String.class);
    }

    private static AsyncCache<String> async(Redtier app) {
        return app.asyncCache("products", String.class);
    }

    private static String read(Redtier app) {
        return products(app).get("1", key -> "new").value();
    }

    private static ConditionFactory patiently() {
        return eventually().pollInterval(Duration.ofMillis(20));
    }
}
