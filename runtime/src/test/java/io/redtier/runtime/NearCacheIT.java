package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.WORKLOAD;
import static io.redtier.runtime.testing.Documents.cacheDocument;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.runtime.testing.Instances.withProducts;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.RoundTrips;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

/** The near cache, and its invalidation by other processes. */
@Timeout(300)
class NearCacheIT {
    private static final String NEAR = "\"ttl\": \"1h\", \"negativeTtl\": \"1h\", \"nearCache\": {\"ttl\": \"1h\"}";
    private static final String STALE = NEAR + ", \"onRedisFailure\": {\"mode\": \"ServeStale\", \"staleFor\": \"1h\"}";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static Cache<String> products(Redtier redtier) {
        return redtier.cache("products", String.class);
    }

    /** The subscription stands some time after the first call. */
    private static void awaitNear(Cache<String> cache, String key, String value) {
        eventually("the value is served from memory")
                .until(() -> cache.get(key, id -> value).equals(new Lookup<>(value, Source.NEAR_HIT)));
    }

    @Test
    void aValueIsServedFromMemoryWithoutARoundTrip() throws IOException {
        try (Redtier redtier = withProducts(REDIS.server(), NEAR)) {
            Cache<String> products = products(redtier);
            awaitNear(products, "42", "lamp");
            awaitNear(products, "none", null);
            assertThat(RoundTrips.during(REDIS.server(), "products", () -> {
                        for (int i = 0; i < 100; i++) {
                            assertThat(products.get("42", key -> "never").source())
                                    .isEqualTo(Source.NEAR_HIT);
                        }
                        assertThat(products.get("none", key -> "never")).isEqualTo(new Lookup<>(null, Source.NEAR_HIT));
                    }))
                    .isEmpty();
        }
    }

    @Test
    void aStepTellsWhatIsInMemoryWithoutARoundTrip() throws IOException {
        try (Redtier redtier = withProducts(REDIS.server(), NEAR)) {
            products(redtier).put("42", "lamp");
            CacheSteps<String> steps = redtier.internals().cacheSteps("products", String.class);
            assertThat(steps.findNear("42")).isNull();
            eventually("the value is in memory").until(() -> {
                steps.find("42");
                return steps.findNear("42") != null;
            });
            assertThat(RoundTrips.during(REDIS.server(), "products", () -> {
                        assertThat(steps.findNear("42"))
                                .isEqualTo(new CacheSteps.Found<>("lamp", Source.NEAR_HIT, false));
                        assertThat(steps.findNear("43")).isNull();
                    }))
                    .isEmpty();
            products(redtier).invalidate("42");
            eventually("it is gone there, too").until(() -> steps.findNear("42") == null);
        }
    }

    @Test
    void everyChangeInvalidatesTheOtherProcesses() {
        try (Redtier one = withProducts(REDIS.server(), NEAR);
                Redtier other = withProducts(REDIS.server(), NEAR)) {
            Cache<String> here = products(one);
            Cache<String> there = products(other);
            awaitNear(there, "42", "old");
            awaitNear(there, "43", "another");

            here.invalidate("42");
            eventually("the value is gone there")
                    .until(() -> there.get("42", key -> "new").value(), "new"::equals);
            assertThat(there.get("43", key -> "never").source()).isEqualTo(Source.NEAR_HIT);

            awaitNear(there, "42", "new");
            here.put("42", "newer");
            eventually("the new value is there")
                    .until(() -> there.get("42", key -> "never").value(), "newer"::equals);
            awaitNear(there, "42", "newer");
            here.put("42", "newest", (key, value) -> {});
            eventually("the written value is there")
                    .until(() -> there.get("42", key -> "newest").value(), "newest"::equals);

            awaitNear(there, "43", "another");
            here.invalidateAll();
            eventually("all values are gone there")
                    .until(() -> there.get("43", key -> "new").value(), "new"::equals);
        }
    }

    @Test
    @Slow
    void aProcessNeverReadsWhatItHasItselfChanged() throws Exception {
        AtomicLong origin = new AtomicLong();
        AtomicBoolean done = new AtomicBoolean();
        ExecutorService readers = Executors.newFixedThreadPool(4);
        try (Redtier redtier = withProducts(REDIS.server(), NEAR)) {
            Cache<Long> versions = redtier.cache("products", Long.class);
            Cache<Object> sameAsOtherType = redtier.cache("products", Object.class);
            List<Future<?>> reading = new java.util.ArrayList<>();
            for (int i = 0; i < 4; i++) {
                reading.add(readers.submit(() -> {
                    while (!done.get()) {
                        versions.get("42", key -> origin.get());
                        // Several reads per version, but no spinning that starves the writer.
                        LockSupport.parkNanos(50_000);
                    }
                }));
            }
            for (long version = 1; version <= 1_000; version++) {
                origin.set(version);
                (version % 2 == 0 ? versions : sameAsOtherType).invalidate("42");
                assertThat(versions.get("42", key -> origin.get()).value()).isEqualTo(version);
            }
            done.set(true);
            for (Future<?> reader : reading) {
                reader.get();
            }
        } finally {
            done.set(true);
            readers.shutdownNow();
        }
    }

    @Test
    void whatALostSubscriptionMissedIsNotServedAfterIt() {
        try (Redtier redtier = withProducts(REDIS.server(), NEAR);
                Jedis redis = REDIS.server().connect()) {
            Cache<String> products = products(redtier);
            awaitNear(products, "42", "old");
            // A change that nobody tells of, and then a cut: as if its message had been lost with the connection.
            redis.set("catalog:products:{42}", "\"new\"");
            assertThat(products.get("42", key -> "never")).isEqualTo(new Lookup<>("old", Source.NEAR_HIT));
            redis.clientKill(ClientKillParams.clientKillParams().type(ClientType.PUBSUB));
            eventually("memory is not trusted any more")
                    .until(() -> products.get("42", key -> "never").value(), "new"::equals);
            awaitNear(products, "42", "new");
        }
    }

    @Test
    void whatWasInvalidatedAsAWholeWhileASubscriptionWasLostIsNotServedAfterIt() {
        try (Redtier one = withProducts(REDIS.server(), NEAR);
                Redtier other = withProducts(REDIS.server(), NEAR);
                Jedis redis = REDIS.server().connect()) {
            Cache<String> there = products(other);
            awaitNear(there, "42", "old");

            redis.clientKill(ClientKillParams.clientKillParams().type(ClientType.PUBSUB));
            eventually("it asks Redis again")
                    .until(() -> there.get("42", key -> "never").source(), Source.HIT::equals);
            products(one).invalidateAll();

            await("the value is gone there")
                    .atMost(Duration.ofSeconds(10))
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> there.get("42", key -> "new").value().equals("new"));
        }
    }

    @Test
    void whatIsInMemoryIsServedWhileRedisIsDown() {
        RedisServers.Server own = REDIS.servers().primary();
        try (Redtier redtier = withProducts(own, STALE)) {
            Cache<String> products = products(redtier);
            awaitNear(products, "42", "lamp");
            awaitNear(products, "43", "chair");
            own.kill();
            eventually("the loss is noticed")
                    .until(() -> products.get("42", key -> "loaded").source(), source -> source == Source.STALE);
            assertThat(products.get("42", key -> "loaded").value()).isEqualTo("lamp");
            assertThat(products.get("new", key -> "loaded")).isEqualTo(new Lookup<>("loaded", Source.BYPASS));
            assertThat(products.invalidate("43")).isFalse();
            assertThat(products.get("43", key -> "loaded"))
                    .as("invalidated by this process")
                    .isEqualTo(new Lookup<>("loaded", Source.BYPASS));

            REDIS.servers().restart(own);
            eventually("what was kept is forgotten once Redis is back")
                    .until(() -> products.get("42", key -> "new").value(), "new"::equals);
        }
    }

    @Test
    void aPolicyMaySwitchItOnAndOff(@TempDir Path policies) throws IOException {
        Path file = policies.resolve("policies.json");
        Files.write(file, PolicyDocuments.write(cacheDocument(REDIS.server().address(), "\"ttl\": \"1h\"")));
        try (Redtier redtier = Instances.patient().policyDirectory(policies).build()) {
            Instances.awaitConnected(redtier);
            Cache<String> products = products(redtier);
            products.get("42", key -> "lamp");
            assertThat(products.get("42", key -> "never").source()).isEqualTo(Source.HIT);
            Files.write(
                    file,
                    PolicyDocuments.write(
                            cacheDocument(REDIS.server().address(), NEAR).withGeneration(2)));
            awaitNear(products, "42", "lamp");
            Files.write(
                    file,
                    PolicyDocuments.write(cacheDocument(REDIS.server().address(), "\"ttl\": \"1h\"")
                            .withGeneration(3)));
            eventually("the value comes from Redis again")
                    .until(() -> products.get("42", key -> "never").source(), source -> source == Source.HIT);
            Files.write(
                    file,
                    PolicyDocuments.write(
                            cacheDocument(REDIS.server().address(), NEAR).withGeneration(4)));
            awaitNear(products, "42", "lamp");
            Files.write(file, PolicyDocuments.write(withoutCaches().withGeneration(6)));
            eventually("the cache is gone")
                    .until(() -> products.get("42", key -> "loaded").source(), source -> source == Source.BYPASS);
            Files.write(
                    file,
                    PolicyDocuments.write(
                            cacheDocument(REDIS.server().address(), NEAR).withGeneration(7)));
            awaitNear(products, "42", "lamp");
        }
    }

    private static PolicyDocument withoutCaches() {
        return PolicyDocument.of(
                WORKLOAD, Map.of(CLUSTER, standalone(REDIS.server().address())), Map.of(), Map.of(), Map.of());
    }
}
