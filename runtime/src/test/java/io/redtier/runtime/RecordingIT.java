package io.redtier.runtime;

import static io.redtier.runtime.recording.format.CacheEvent.Kind.INVALIDATION;
import static io.redtier.runtime.recording.format.CacheEvent.Kind.LOAD;
import static io.redtier.runtime.recording.format.CacheEvent.Kind.READ;
import static io.redtier.runtime.recording.format.CacheEvent.Kind.UNCACHED;
import static io.redtier.runtime.recording.format.CacheEvent.Kind.WRITE;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.recording.format.CacheEvent;
import io.redtier.runtime.recording.format.CacheSample;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.Recorded;
import io.redtier.runtime.testing.RoundTrips;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** What an instance records for {@code kubectl redtier advise}, and what that costs its requests. */
class RecordingIT {
    private static final String PLAIN = "\"ttl\": \"1h\"";
    private static final String KEY = "catalog:products:{secret-key}";
    private static final Duration LONG = Duration.ofMinutes(10);

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private Jedis redis;

    record Item(String text) {}

    @BeforeEach
    void connect() {
        redis = REDIS.server().connect();
    }

    @AfterEach
    void disconnect() {
        redis.configSet("maxmemory", "0");
        redis.close();
    }

    private Recorded start(Duration duration) {
        return Recorded.start(redis, Documents.WORKLOAD, "shop/catalog", "catalog:", duration);
    }

    /** Closing an instance ends its recording with an upload. */
    private CacheSample record(String policy, Consumer<Cache<Item>> traffic) {
        Recorded recorded;
        try (Redtier redtier = Instances.withProducts(REDIS.server(), policy)) {
            recorded = start(LONG);
            traffic.accept(redtier.cache("products", Item.class));
        }
        eventually().until(() -> !recorded.uploads().isEmpty());
        return recorded.uploads().get(0).caches().get(0);
    }

    private static List<CacheEvent.Value> values(CacheSample sample) {
        return sample.events().stream()
                .map(CacheEvent::value)
                .filter(Objects::nonNull)
                .toList();
    }

    @Test
    void recordsReadsLoadsAndChangesWithoutKeysOrValues() {
        CacheSample sample = record(PLAIN, cache -> {
            cache.get("secret-key", key -> new Item("secret-value"));
            cache.invalidate("secret-key");
            cache.put("secret-key", new Item("secret-value"));
            cache.get("secret-absent", key -> null);
        });

        assertThat(sample.events())
                .extracting(CacheEvent::kind)
                .containsExactly(READ, LOAD, INVALIDATION, INVALIDATION, WRITE, READ, UNCACHED, INVALIDATION);
        assertThat(sample.totals().get(sample.totals().size() - 1))
                .extracting("reads", "hits", "uncached")
                .containsExactly(2L, 0L, 1L);
        redis.hgetAll("catalog:@recording").forEach((field, value) -> {
            if (field.contains("/")) {
                assertThat(new String(Base64.getDecoder().decode(value), StandardCharsets.ISO_8859_1))
                        .contains("products")
                        .doesNotContain("secret");
            }
        });
        assertThat(redis.pttl("catalog:@recording")).isBetween(1L, 2 * LONG.toMillis());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ", \"stampedeProtection\": {\"mode\": \"Probabilistic\"}",
                ", \"storage\": {\"format\": \"Hash\"}, \"tags\": {\"enabled\": true}",
                ", \"storage\": {\"compressAbove\": \"256\"}, \"tags\": {\"enabled\": true}"
            })
    void theDigestDependsOnlyOnTheValueAndTheSizeIsThatInRedis(String fields) {
        List<CacheEvent.Value> values = values(record(PLAIN + fields, cache -> {
            for (String letter : List.of("a", "a", "b")) {
                redis.del(KEY);
                cache.get("secret-key", key -> new Item(letter.repeat(700)));
            }
        }));

        assertThat(values.get(1).digest())
                .isEqualTo(values.get(0).digest())
                .isNotEqualTo(values.get(2).digest());
        assertThat(values)
                .extracting(CacheEvent.Value::version)
                .containsOnly(values.get(0).version());
        assertThat((long) values.get(2).bytes()).isCloseTo(redis.memoryUsage(KEY), withinPercentage(10));
    }

    @Test
    void aPurgeOrAnInvalidatedTagChangesTheVersion() {
        List<CacheEvent.Value> values = values(record(PLAIN + ", \"tags\": {\"enabled\": true}", cache -> {
            Runnable load =
                    () -> cache.tagged("own").withTtl(Duration.ofMinutes(3)).get("secret-key", Item::new);
            load.run();
            cache.invalidateTags(List.of("other"));
            redis.del(KEY);
            load.run();
            cache.invalidateTags(List.of("own"));
            load.run();
            cache.invalidateAll();
            load.run();
        }));

        assertThat(values.get(1).version()).isEqualTo(values.get(0).version());
        assertThat(values.subList(1, 4)).extracting(CacheEvent.Value::version).doesNotHaveDuplicates();
        assertThat(values).extracting(CacheEvent.Value::maxTtlMillis).containsOnly(180_000);
    }

    @Test
    void aHitNeedsNoFurtherRoundTrip() throws IOException {
        try (Redtier redtier = Instances.withProducts(REDIS.server(), PLAIN)) {
            Cache<Item> cache = redtier.cache("products", Item.class);
            cache.get("secret-key", Item::new);
            start(LONG);

            List<String> commands = RoundTrips.during(REDIS.server(), "catalog:", () -> {
                for (int i = 0; i < 100; i++) {
                    cache.get("secret-key", Item::new);
                }
            });

            // The generation is read about once a second, with or without a recording.
            assertThat(commands.stream().filter(command -> command.contains(KEY) || !command.contains("generation")))
                    .hasSize(100);
        }
    }

    @Test
    void endsAtItsTimeAndOmitsOtherPolicies() {
        PolicyDocument own = Documents.cacheDocument(REDIS.server().address(), PLAIN);
        PolicyDocument both = PolicyDocument.of(
                own.workload(),
                own.clusters(),
                Map.of(
                        "products",
                        own.caches().get("products"),
                        "foreign",
                        own.caches().get("products").toBuilder()
                                .policy("shop/other")
                                .keyPrefix("other:")
                                .build()),
                Map.of(),
                Map.of());
        try (Redtier redtier = Instances.patient().document(both).build()) {
            Instances.awaitConnected(redtier);
            Recorded recorded = start(Duration.ofSeconds(5));

            eventually().until(() -> {
                redtier.cache("products", Item.class).get("a", Item::new);
                redtier.cache("foreign", Item.class).get("a", Item::new);
                return !recorded.uploads().isEmpty();
            });

            assertThat(recorded.uploads().get(0).caches())
                    .extracting(CacheSample::name)
                    .containsExactly("products");
            assertThat(Recorded.isRecording()).isFalse();
        }
    }

    @Test
    void aStoppedRecordingUploadsNothing() {
        Recorded recorded;
        try (Redtier redtier = Instances.withProducts(REDIS.server(), PLAIN)) {
            recorded = start(LONG);
            redtier.cache("products", Item.class).get("a", Item::new);

            recorded.send(recorded.request().stopped());

            eventually().until(() -> Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(thread -> thread.getName().equals("redtier-recording")));
        }
        assertThat(recorded.uploads()).isEmpty();
    }

    @Test
    void anUploadDoesNotTakeTheLastMemoryOfARedisWithoutEviction() {
        Recorded recorded;
        try (Redtier redtier = Instances.withProducts(REDIS.server(), PLAIN)) {
            redis.setrange("ballast", 20_000_000, "x");
            recorded = start(LONG);
            redtier.cache("products", Item.class).get("a", Item::new);
            long used = Long.parseLong(redis.info("memory").replaceAll("(?s).*\nused_memory:(\\d+).*", "$1"));
            redis.configSet("maxmemory", Long.toString(used + used / 50));
        }

        assertThat(recorded.uploads()).isEmpty();
        assertThat(redis.set("own", "write")).isEqualTo("OK");
    }
}
