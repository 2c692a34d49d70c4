package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Cache;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.sidecar.ApiWorld.Reply;
import io.redtier.sidecar.api.ApiLimits;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.resps.Slowlog;

@Timeout(300)
class LocalApiCachesIT {
    private static final String POLICIES = """
            caches.products.ttl=1h
            caches.products.negative-ttl=1h
            caches.products.tags.enabled=true
            caches.products.storage.max-value-size=256Ki
            caches.products.stampede-protection.lease=100s
            caches.products.stampede-protection.max-wait=100s
            caches.hashes.ttl=1h
            caches.hashes.storage.format=hash
            caches.near.ttl=1h
            caches.near.near-cache.ttl=1h
            caches.near.storage.compress-above=64
            caches.hasty.ttl=1h
            caches.hasty.stampede-protection.lease=300ms
            caches.hasty.stampede-protection.max-wait=0s
            caches.impatient.ttl=1h
            caches.impatient.stampede-protection.lease=100s
            caches.impatient.stampede-protection.max-wait=0s
            caches.ahead.ttl=4s
            caches.ahead.ttl-jitter-percent=0
            caches.ahead.strategy=refresh-ahead
            caches.ahead.refresh-ahead.threshold=2s
            caches.behind.ttl=1h
            caches.behind.strategy=write-behind
            """;
    private static final Product TEA = new Product("Sencha ä", new BigDecimal("12345678901234567890.10"));
    private static final String TEA_JSON = "{\"name\":\"Sencha ä\",\"price\":12345678901234567890.10}";

    private static ApiWorld world;

    record Product(String name, BigDecimal price) {}

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new ApiWorld(directory, POLICIES, ApiLimits.DEFAULT, Map.of());
    }

    @AfterEach
    void nothingStaysOpen() {
        world.awaitIdle();
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"products", "hashes", "near"})
    void valuesAreSharedWithJavaWithAllTheirDigits(String name) {
        Cache<Product> cache = world.java.cache(name, Product.class);
        cache.put("java", TEA);
        String path = "caches/" + name + "/keys/api";

        assertThat(world.call("PUT", path + "?lease=" + lease(path), TEA_JSON + " \n\t \t")
                        .get("stored"))
                .isEqualTo("true");

        assertThat(cache.get("api", key -> null).value()).isEqualTo(TEA);
        assertThat(world.call("GET", "caches/" + name + "/keys/java").body().replaceAll("\\s+([,}])", "$1"))
                .isEqualTo("{\"status\":\"hit\",\"value\":" + TEA_JSON + "}");
        cache.invalidate("api");
        patiently().until(() -> peek(path), "miss"::equals);
    }

    @Test
    void theEventLoopReadsSmallValuesAndCachedAbsences() {
        Cache<Product> cache = world.java.cache("products", Product.class);
        cache.put("small", TEA);
        cache.get("absent", key -> null);

        try (Jedis redis = world.redis.connect()) {
            redis.configSet("slowlog-log-slower-than", "0");
            for (String key : List.of("small", "absent")) {
                patiently().untilAsserted(() -> {
                    redis.slowlogReset();
                    assertThat(peek("caches/products/keys/" + key)).isEqualTo("hit");
                    assertThat(redis.slowlogGet(100))
                            .filteredOn(call -> call.getArgs().toString().contains("{" + key + "}"))
                            .extracting(Slowlog::getClientName)
                            .containsExactly("redtier-event-loop");
                });
            }
        }
    }

    @Test
    void theLibraryAndTheSidecarReportUndeclaredCaches() {
        world.call("GET", "caches/Products/keys/1");
        for (int i = 10; i < 50; i++) {
            world.java.cache("z" + i, String.class).get("1", key -> key);
        }
        world.java.cache("user:settings", String.class).get("1", key -> key);

        String reports =
                KeySchema.reportsKey(world.java.document().orElseThrow().workload());
        try (Jedis redis = world.redis.connect()) {
            patiently().untilAsserted(() -> assertThat(redis.hvals(reports).stream()
                            .flatMap(json -> InstanceReport.read(json).stream())
                            .map(InstanceReport::undeclaredCaches))
                    .anyMatch(names -> names.contains("Products") && !names.contains("products"))
                    .anyMatch(names -> names.contains("user-settings-8d744ba4") && names.size() == 20));
        }
    }

    @Test
    void aPutThatRedisRejectsForAMomentIsStoredWithItsTags() {
        String path = "caches/products/keys/cart";
        world.call("PUT", path, "1");
        CompletableFuture<Reply> put;
        try (Jedis redis = world.redis.connect()) {
            redis.configSet("min-replicas-to-write", "1");
            try {
                put = world.start("PUT", path + "?tag=carts", "2");
                patiently().until(() -> redis.info("errorstats"), value -> value.contains("NOREPLICAS"));
            } finally {
                redis.configSet("min-replicas-to-write", "0");
            }
        }

        assertThat(put.join().get("stored")).isEqualTo("true");
        assertThat(world.call("GET", path).get("value")).isEqualTo("2");
        world.java.invalidateTags(List.of("carts"));
        patiently().until(() -> peek(path), "miss"::equals);
    }

    @Test
    void ofManyConcurrentMissesOneLoadsALargeValue() {
        String path = "caches/products/keys/popular";
        String value = '"' + "x".repeat(100_000) + '"';
        AtomicInteger loads = new AtomicInteger();
        List<CompletableFuture<Reply>> reads = IntStream.range(0, 100)
                .mapToObj(i -> world.start("GET", path, "").thenCompose(read -> {
                    if (read.get("status").equals("hit")) {
                        assertThat(read.get("value")).hasSize(100_000);
                        return CompletableFuture.completedFuture(read);
                    }
                    loads.incrementAndGet();
                    return world.start("PUT", path + "?lease=" + read.get("lease"), value);
                }))
                .toList();

        assertThat(reads).allSatisfy(read -> assertThat(read.join().status()).isEqualTo(200));
        assertThat(loads).hasValue(1);
        assertThat(world.call("GET", path).get("value")).hasSize(100_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            by-key | DELETE | caches/products/keys/by-key | ''
            by-tag | POST   | tags/invalidate             | {"tags":["tea"]}
            by-all | POST   | caches/products/purge       | ''
            """)
    void anInvalidationDropsStoredValuesAndOutdatesLoads(String key, String method, String target, String body) {
        String path = "caches/products/keys/" + key;
        world.call("PUT", path + "?tag=green&tag=tea", "1");
        assertThat(peek(path)).isEqualTo("hit");

        assertThat(world.call(method, target, body).status()).isEqualTo(204);
        String lease = lease(path);
        world.call(method, target, body);
        world.call("PUT", path + "?tag=tea&lease=" + lease, "2");

        assertThat(peek(path)).isEqualTo("miss");
    }

    @Test
    void aLeaseIsValidOnceAndForItsKey() {
        String lease = lease("caches/products/keys/once");

        assertThat(world.call("PUT", "caches/products/keys/other?lease=" + lease, "1")
                        .problem())
                .isEqualTo("409 lease-expired");
        assertThat(world.call("DELETE", "caches/products/keys/once/leases/" + lease)
                        .status())
                .isEqualTo(204);
        assertThat(world.call("PUT", "caches/products/keys/once?lease=" + lease, "1")
                        .problem())
                .isEqualTo("409 lease-expired");
        assertThat(lease("caches/products/keys/once")).isNotEqualTo(lease);
    }

    @Test
    void anExpiredLeaseStoresNothing() {
        String path = "caches/hasty/keys/1";
        String expired = lease(path);
        patiently().until(() -> world.call("GET", path).get("status"), "miss"::equals);

        Reply late = world.call("PUT", path + "?lease=" + expired, "1");

        assertThat(late.status() == 409 || late.get("stored").equals("false")).isTrue();
        patiently()
                .until(() -> world.call("PUT", path + "?lease=" + expired, "1").status(), code -> code == 409);
        assertThat(peek(path)).isEqualTo("miss");
    }

    @Test
    void aCallerThatWaitedTooLongGetsALeaseThatStoresNothing() {
        assertThat(world.java
                        .internals()
                        .cacheSteps("impatient", Product.class)
                        .claim("1")
                        .lease())
                .isNotNull();

        String path = "caches/impatient/keys/1";
        assertThat(world.call("PUT", path + "?lease=" + lease(path), "1").get("stored"))
                .isEqualTo("false");
    }

    /** Each read would wait for 100 s if the lease before it were stuck. */
    @Test
    @Timeout(60)
    void aFailedWriteOrAHangUpReleasesTheLease() throws IOException {
        String path = "caches/products/keys/failing";
        assertThat(world.call("PUT", path + "?lease=" + lease(path), "{").status())
                .isEqualTo(400);
        assertThat(world.call("PUT", path + "?lease=" + lease(path), "1".repeat(300_000))
                        .problem())
                .isEqualTo("413 too-large");
        String lease = lease(path);
        world.awaitIdle();
        try (Socket waiting = world.open("GET", path, "\r\n")) {
            world.awaitBusy();
        }
        world.open("PUT", path + "?lease=" + lease, "Content-Length: 10\r\n\r\n1")
                .close();
        world.awaitIdle();

        assertThat(lease(path)).isNotEqualTo(lease);
    }

    @Test
    void aValueThatIsTooLargeInvalidatesTheOldOne() {
        String path = "caches/products/keys/growing";
        world.call("PUT", path, "1");

        assertThat(world.call("PUT", path, "1".repeat(300_000)).status()).isEqualTo(413);

        assertThat(peek(path)).isEqualTo("miss");
    }

    @Test
    void anAbsenceIsCachedAndAValueCanHaveAShorterTtl() {
        String path = "caches/products/keys/absent";
        world.call("PUT", path + "?lease=" + lease(path), "null");

        assertThat(world.call("GET", path).body()).isEqualTo("{\"status\":\"hit\",\"value\":null}");
        assertThat(peek(path)).isEqualTo("hit");
        assertThat(world.call("PUT", path + "?ttl=200ms", "1").get("stored")).isEqualTo("true");
        patiently().until(() -> peek(path), "miss"::equals);
    }

    @Test
    void aHitThatIsDueForARefreshHasALease() {
        String path = "caches/ahead/keys/1";
        Reply due = patiently()
                .until(
                        () -> {
                            if (peek(path).equals("miss")) {
                                world.call("PUT", path, "1");
                            }
                            return world.call("GET", path + "?lease=false&refresh=true");
                        },
                        read -> read.get("status").equals("hit") && read.json().containsKey("lease"));

        assertThat(world.call("PUT", path + "?lease=" + due.get("lease"), "2").get("stored"))
                .isEqualTo("true");
    }

    @Test
    void aChangeThatWaitsToBeWrittenIsServedAndReachesJava() {
        world.call("PUT", "caches/behind/keys/1", TEA_JSON);

        assertThat(world.call("GET", "caches/behind/keys/1").body()).contains("\"hit\"", TEA_JSON);
        world.call("DELETE", "caches/behind/keys/1");
        assertThat(world.call("GET", "caches/behind/keys/1?lease=false").body()).contains("\"hit\"", TEA_JSON);
        assertThat(world.java
                        .cache("behind", Product.class)
                        .get("1", key -> null)
                        .value())
                .isEqualTo(TEA);
    }

    private static String lease(String path) {
        Reply read = world.call("GET", path);
        assertThat(read.get("status")).isEqualTo("miss");
        return read.get("lease");
    }

    private static String peek(String path) {
        return world.call("GET", path + "?lease=false").get("status");
    }
}
