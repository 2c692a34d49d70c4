package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.OverBudget;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** An instance whose namespace exceeds its memory budget, beside an instance with the previous document. */
@Timeout(300)
class OverBudgetCacheIT {
    private static final String HOUR = "\"ttl\": \"1h\", \"negativeTtl\": \"1m\"";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final AtomicInteger origin = new AtomicInteger(100);

    private int load(String key) {
        return origin.incrementAndGet();
    }

    @ParameterizedTest
    @ValueSource(strings = {HOUR, HOUR + ", \"strategy\": \"WriteThrough\", \"tags\": {}"})
    void cachedValuesAreServedAndInvalidatedButNoneAreAdded(String fields) {
        try (Redtier over = overBudget(fields)) {
            assertStoresNothing(over, fields);
            Cache<Integer> cache = over.cache("products", Integer.class);
            cache.get("none", key -> null);
            assertThat(cache.get("none", key -> null).source()).isEqualTo(Source.LOADED);
        }
    }

    @Test
    void aStoredDocumentWithALoweredSizeGetsTheSizeOfThePolicyBack() {
        CacheEntry stored =
                entry(HOUR + ", \"storage\": {\"maxValueSize\": \"1\"}, \"overBudget\": {\"maxValueSize\": \"2Mi\"}");
        CacheEntry policy = entry(HOUR + ", \"storage\": {\"maxValueSize\": \"2Mi\"}");

        assertThat(OverBudget.mark(stored, false)).isEqualTo(policy);
        assertThat(OverBudget.mark(stored, true))
                .isEqualTo(
                        policy.toBuilder().overBudget(new OverBudget(2 << 20)).build());
    }

    private void assertStoresNothing(Redtier over, String fields) {
        try (Redtier other = Instances.withProducts(REDIS.server(), fields)) {
            Cache<Integer> off = over.cache("products", Integer.class);
            Cache<Integer> on = other.cache("products", Integer.class);
            on.put("42", 10);
            assertThat(off.get("42", this::load)).isEqualTo(new Lookup<>(10, Source.HIT));

            off.get("a", this::load);
            off.getAll(List.of("b"), keys -> Map.of("b", load("b")));
            over.asyncCache("products", Integer.class)
                    .get("c", key -> CompletableFuture.completedFuture(load(key)))
                    .toCompletableFuture()
                    .join();
            assertThat(List.of("a", "b", "c"))
                    .noneMatch(key -> on.get(key, this::load).isHit());

            for (Runnable change : List.<Runnable>of(
                    () -> assertThat(off.put("42", 11)).isFalse(),
                    () -> off.put("42", 12, (key, value) -> {}),
                    () -> off.putAll(Map.of("42", 13)),
                    () -> off.invalidate("42"))) {
                on.put("42", 10);
                change.run();
                assertThat(on.get("42", this::load).source()).isEqualTo(Source.LOADED);
            }
        }
    }

    @Test
    void writeBehindLosesNothing() {
        Map<String, Integer> written = new ConcurrentHashMap<>();
        String fields = HOUR + ", \"strategy\": \"WriteBehind\", \"writeBehind\": {\"flushInterval\": \"100ms\"}";
        try (Redtier over = overBudget(fields)) {
            Cache<Integer> cache = over.cache("products", Integer.class);
            assertThat(cache.put("42", 1234)).isTrue();
            assertThat(cache.get("42", this::load).value()).isEqualTo(1234);
            try (Listening unused = over.writeBehind("products", Integer.class)
                    .flushWith(batch -> batch.changes().forEach(change -> written.put(change.key(), change.value())))) {
                eventually().until(() -> written, Map.of("42", 1234)::equals);
            }
        }
    }

    @Test
    void aValueIsNotRefreshedAheadAndStaysCached() {
        String fields = HOUR + ", \"strategy\": \"RefreshAhead\", \"refreshAhead\": {\"threshold\": \"30m\"}";
        try (Redtier over = overBudget(fields);
                Redtier other = Instances.withProducts(
                        REDIS.server(), fields.replace("1h", "10m").replace("30m", "1m"))) {
            other.cache("products", Integer.class).put("42", 10);
            Cache<Integer> cache = over.cache("products", Integer.class);
            await().during(Duration.ofMillis(500))
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> cache.get("42", this::load).equals(new Lookup<>(10, Source.HIT)));
            assertThat(origin).hasValue(100);
        }
    }

    @Test
    void locksLimitsAndQueuesContinue() {
        PolicyDocument document = PolicyDocument.of(
                        Documents.WORKLOAD,
                        Map.of(
                                Documents.CLUSTER,
                                Documents.standalone(REDIS.server().address())),
                        Map.of("products", OverBudget.mark(entry(HOUR), true)),
                        Map.of("payment", Documents.lock(Duration.ofMinutes(5), Duration.ZERO, true)),
                        Documents.limits("{'api': {'algorithm': 'FixedWindow', 'rate': {'limit': 1, 'window': '1h'}}}"))
                .withQueues(Map.of("mail", Documents.queue(1, Duration.ofMinutes(5))))
                .withGeneration(1);
        try (Redtier over = instance(document);
                Redtier other = instance(document)) {
            assertThat(over.cache("products", Integer.class).put("42", 10)).isFalse();

            try (LockHandle held = over.lock("payment").acquire("order")) {
                assertThat(held.isHeld()).isTrue();
                assertThat(other.lock("payment").tryAcquire("order")).isEmpty();
            }
            other.lock("payment").tryAcquire("order").orElseThrow().close();

            assertThat(over.limiter().check("api", "ann", 1).allowed()).isTrue();
            assertThat(other.limiter().check("api", "ann", 1).allowed()).isFalse();

            Set<String> done = ConcurrentHashMap.newKeySet();
            over.queue("mail", String.class).add("welcome");
            other.queue("mail", String.class).work(job -> done.add(job.payload()));
            eventually().until(() -> done, actual -> actual.contains("welcome"));
        }
    }

    @Test
    void theReportNamesAHotKeyThatIsNeverStored() {
        try (Redtier over = overBudget(HOUR);
                Jedis redis = new Jedis(HostAndPort.from(REDIS.server().address()))) {
            for (int i = 0; i < 20; i++) {
                over.cache("products", Integer.class).get("hot", this::load);
            }
            eventually().untilAsserted(() -> assertThat(redis.hvals(KeySchema.reportsKey(Documents.WORKLOAD)))
                    .map(json ->
                            InstanceReport.read(json).orElseThrow().caches().get("products"))
                    .anyMatch(counts -> counts != null && counts.hotKeys().equals(Map.of("hot", 20L))));
        }
    }

    private static CacheEntry entry(String fields) {
        return Documents.cacheDocument(REDIS.server().address(), fields)
                .caches()
                .get("products");
    }

    private static Redtier overBudget(String fields) {
        return instance(Documents.products(
                Documents.standalone(REDIS.server().address()), OverBudget.mark(entry(fields), true)));
    }

    private static Redtier instance(PolicyDocument document) {
        Redtier redtier = Instances.patient()
                .document(PolicyDocuments.read(PolicyDocuments.write(document)))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }
}
