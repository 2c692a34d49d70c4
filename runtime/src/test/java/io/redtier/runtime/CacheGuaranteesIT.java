package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.cacheDocument;
import static io.redtier.runtime.testing.Instances.withProducts;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OldScripts;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/** Guarantees of a cache when processes die or stall, keys are evicted, and values are large. */
@Timeout(300)
class CacheGuaranteesIT {
    private static final String VALUE = "catalog:products:{42}";
    private static final List<String> KEYS = List.of(VALUE, VALUE + ":lease");

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @ParameterizedTest(name = "{0}")
    @CsvSource({"Lock", "Probabilistic", "None"})
    void whileTheOriginIsWrittenNobodyCachesWhatWasBefore(String mode) {
        String cache = "\"ttl\": \"1h\", \"stampedeProtection\": {\"mode\": \"" + mode
                + "\", \"lease\": \"2400ms\", \"maxWait\": \"1ms\"}";
        try (Redtier writing = withProducts(REDIS.server(), cache);
                Redtier reading = withProducts(REDIS.server(), cache);
                Jedis redis = REDIS.server().connect()) {
            Cache<String> products = reading.cache("products", String.class);
            products.put("42", "old");
            AtomicReference<Lookup<String>> read = new AtomicReference<>();
            writing.cache("products", String.class).put("42", "new", (key, value) -> {
                Set<Long> expiries = new HashSet<>();
                // Until the lease has been renewed twice; then the process might die after its commit.
                eventually().pollInterval(Duration.ofMillis(100)).until(() -> {
                    read.set(products.get("42", id -> "old"));
                    assertThat(products.getAll(List.of("42"), ids -> Map.of("42", "old")))
                            .containsEntry("42", new Lookup<>("old", Source.BYPASS));
                    assertThat(redis.exists(VALUE)).isFalse();
                    long expiry = redis.pexpireTime(VALUE + ":lease");
                    assertThat(expiry).isPositive();
                    expiries.add(expiry);
                    return expiries.size() > 2;
                });
            });
            assertThat(read.get()).isEqualTo(new Lookup<>("old", Source.BYPASS));
            assertThat(products.get("42", key -> "new")).isEqualTo(new Lookup<>("new", Source.LOADED));
            assertThat(redis.keys("*:lease")).isEmpty();
        }
    }

    /** Of two writers one may die: the hold of the other, and of whoever is left, goes on. */
    @Test
    void aWriterThatEndsLeavesTheHoldOfOthers() {
        try (Redtier redtier = withProducts(REDIS.server(), "\"ttl\": \"1h\", \"strategy\": \"WriteThrough\"");
                Jedis redis = REDIS.server().connect()) {
            Cache<String> products = redtier.cache("products", String.class);
            products.put("42", "outer", (key, value) -> {
                products.put("42", "inner", (same, newer) -> products.invalidate("42"));
                assertThat(redis.get(VALUE + ":lease")).startsWith("w0:");
                assertThat(redis.exists(VALUE)).isFalse();
            });
            assertThat(redis.keys("catalog:products*")).isEmpty();
        }
    }

    @Test
    void aWriterStaysAloneThoughOthersStoreTheValueInABulk() {
        String cache = "\"ttl\": \"1h\", \"strategy\": \"WriteThrough\","
                + " \"stampedeProtection\": {\"lease\": \"60s\", \"maxWait\": \"1ms\"}";
        try (Redtier redtier = withProducts(REDIS.server(), cache);
                Jedis redis = REDIS.server().connect()) {
            Cache<String> products = redtier.cache("products", String.class);
            products.put("42", "new", (key, value) -> {
                assertThat(products.putAll(Map.of("42", "known", "43", "other")))
                        .isTrue();
                // As an eviction would: the next one reads the origin, which has the old value still.
                redis.del(VALUE);
                assertThat(products.get("42", id -> "old")).isEqualTo(new Lookup<>("old", Source.BYPASS));
                assertThat(redis.exists(VALUE)).isFalse();
            });
            assertThat(redis.keys("catalog:products*")).containsExactly("catalog:products:{43}");
        }
    }

    @Test
    void aWriteThatFailsWithoutRedisDoesNotBlockLaterLoads() {
        String cache = "\"ttl\": \"1h\", \"onRedisFailure\": {\"mode\": \"Fail\"},"
                + " \"stampedeProtection\": {\"lease\": \"300ms\", \"maxWait\": \"1ms\"}";
        try (Redtier redtier = withProducts(REDIS.server(), cache);
                Jedis redis = REDIS.server().connect()) {
            Cache<String> products = redtier.cache("products", String.class);
            redis.configSet("min-replicas-to-write", "1");
            try {
                assertThatThrownBy(() -> products.put("42", "new", (key, value) -> {}))
                        .isInstanceOf(RedisUnavailableException.class);
            } finally {
                redis.configSet("min-replicas-to-write", "0");
            }
            products.put("42", "old");
            await("longer than a lease")
                    .during(Duration.ofMillis(600))
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> products.get("42", key -> "loaded").equals(new Lookup<>("old", Source.HIT))
                            && redis.keys("*:lease").isEmpty());
        }
    }

    @Test
    void aFullRedisLetsGoOfWhatIsWritten() {
        try (Redtier redtier =
                        withProducts(REDIS.server(), "\"ttl\": \"1h\", \"onRedisFailure\": {\"mode\": \"Fail\"}");
                Jedis redis = REDIS.server().connect()) {
            Cache<String> products = redtier.cache("products", String.class);
            products.put("42", "old");
            redis.configSet("maxmemory", "1");
            try {
                products.put("42", "new", (key, value) -> assertThat(redis.exists(VALUE))
                        .isFalse());
            } finally {
                redis.configSet("maxmemory", "0");
            }
            assertThat(products.get("42", key -> "new").value()).isEqualTo("new");
        }
    }

    @Test
    void theValuesLeasesAndPurgesThatVersion010WroteApply() {
        String fields = "\"ttl\": \"1h\", \"stampedeProtection\": {\"maxWait\": \"1ms\"}";
        try (Jedis redis = REDIS.server().connect()) {
            OldScripts old = new OldScripts(redis);
            try (Redtier redtier = withProducts(REDIS.server(), fields)) {
                Cache<String> products = redtier.cache("products", String.class);
                assertThat(old.eval("cache_lease", KEYS, "old", 600_000, 1, "s", 0))
                        .isEqualTo(List.of(2L));
                assertThat(products.get("42", key -> "loaded").source()).isEqualTo(Source.BYPASS);
                old.eval("cache_store", KEYS, "old", 0, 600_000, "", "", "\"stored\"");
                assertThat(products.get("42", key -> "loaded").value()).isEqualTo("stored");
            }
            old.eval("cache_generation", List.of("catalog:products:generation"), 600_000, "", "");
            try (Redtier redtier = withProducts(REDIS.server(), fields)) {
                assertThat(redtier.cache("products", String.class)
                                .get("42", key -> "loaded")
                                .value())
                        .isEqualTo("loaded");
            }
        }
    }

    @Test
    void aValueInMemoryEndsWithItsOwnTtl() {
        try (Redtier redtier = withProducts(
                        REDIS.server(),
                        "\"ttl\": \"1500ms\", \"negativeTtl\": \"1500ms\", \"ttlJitterPercent\": 0,"
                                + " \"nearCache\": {\"enabled\": true, \"maxEntries\": 100, \"ttl\": \"1h\"}");
                Redtier other = withProducts(REDIS.server(), "\"ttl\": \"1h\"");
                Jedis redis = REDIS.server().connect()) {
            Cache<String> products = redtier.cache("products", String.class);
            // As a library or policy stores it that knows of no memory.
            redis.set(
                    "catalog:products:{plain}",
                    "\"lamp\"",
                    SetParams.setParams().px(1500));
            eventually("the memory is trusted").until(() -> {
                products.get("probe", key -> "x");
                return products.get("probe", key -> "x").source() == Source.NEAR_HIT;
            });
            redis.set(
                    "catalog:products:{plain}",
                    "\"lamp\"",
                    SetParams.setParams().px(1500));
            List<String> keys = List.of("plain", "loaded", "none");
            for (int i = 0; i < 3; i++) {
                products.get("plain", key -> "never");
                products.get("loaded", key -> "lamp");
                products.get("none", key -> null);
            }
            assertThat(keys).allMatch(key -> products.get(key, id -> "late").source() == Source.NEAR_HIT);
            await("they end").atMost(Duration.ofSeconds(10)).until(() -> keys.stream()
                    .noneMatch(key -> redis.exists("catalog:products:{" + key + "}")));
            assertThat(keys).allMatch(key -> "late"
                    .equals(products.get(key, id -> "late").value()));
        }
    }

    @Test
    void keysThatDifferInHalfACharacterAreDifferent() {
        try (Redtier redtier = withProducts(REDIS.server(), "\"ttl\": \"1h\"")) {
            Cache<String> products = redtier.cache("products", String.class);
            products.put("Ann \uD83D", "one");
            assertThat(products.get("Ann \uD83C", key -> "another").value()).isEqualTo("another");
            assertThat(products.get("Ann ?", key -> "a third").value()).isEqualTo("a third");
            assertThat(products.get("Ann \uD83D", key -> "never").value()).isEqualTo("one");
        }
    }

    @Test
    void anEvictedGenerationBringsNothingBack() {
        try (Redtier redtier = withProducts(REDIS.server(), "\"ttl\": \"1h\"");
                Jedis redis = REDIS.server().connect()) {
            redtier.cache("products", String.class).put("42", "old");
            redtier.cache("products", String.class).invalidateAll();
            redis.del("catalog:products:generation");
            try (Redtier started = withProducts(REDIS.server(), "\"ttl\": \"1h\"")) {
                assertThat(started.cache("products", String.class)
                                .get("42", key -> "new")
                                .value())
                        .isEqualTo("new");
                eventually("the repair in the background").until(() -> redis.exists("catalog:products:generation"));
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"Json", "Hash"})
    @Slow
    void aBulkOfLargeValuesIsSentInPortions(String format) {
        Map<String, Map<String, String>> values = IntStream.range(0, 40)
                .boxed()
                .collect(Collectors.toMap(
                        i -> "k" + i, i -> Map.of("text", "x".repeat(300_000)), (a, b) -> a, LinkedHashMap::new));
        try (Redtier redtier = Instances.patient()
                        .document(cacheDocument(
                                REDIS.server().address(),
                                "\"ttl\": \"1h\", \"storage\": {\"format\": \"" + format
                                        + "\", \"maxValueSize\": \"1Mi\"}"))
                        .build();
                Jedis redis = REDIS.server().connect()) {
            Instances.awaitConnected(redtier);
            // The server ends connections to which it has to send more at once.
            redis.configSet("client-output-buffer-limit", "normal 8mb 0 0");
            redis.configSet("client-query-buffer-limit", "8mb");
            Cache<Object> products = redtier.cache("products", Object.class);
            assertThat(products.getAll(values.keySet(), keys -> new LinkedHashMap<>(values))
                            .values())
                    .allMatch(lookup -> lookup.source() == Source.LOADED);
            assertThat(products.getAll(values.keySet(), keys -> Map.of()))
                    .allSatisfy((key, lookup) -> assertThat(lookup.source()).isEqualTo(Source.HIT));
            assertThat(products.putAll(values)).isTrue();
        } finally {
            try (Jedis redis = REDIS.server().connect()) {
                redis.configSet("client-output-buffer-limit", "normal 0 0 0");
                redis.configSet("client-query-buffer-limit", "1gb");
            }
        }
    }
}
