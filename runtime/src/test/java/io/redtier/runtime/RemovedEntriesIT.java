package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import io.redtier.runtime.testing.Documents;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Instances whose policy documents lose entries, and get them back. */
@Timeout(300)
class RemovedEntriesIT {
    private final RedisServers servers = new RedisServers();
    private final RedisServers.Server server = servers.primary();
    private final Jedis redis = server.connect();
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final List<Redtier> instances = new ArrayList<>();
    private long generation;

    @AfterEach
    void stop() throws IOException {
        instances.forEach(Redtier::close);
        redis.close();
        servers.close();
    }

    private static CacheEntry nearCache(String keyPrefix) {
        String json = new String(
                PolicyDocuments.write(
                        Documents.cacheDocument("unused:1", "\"ttl\": \"1h\", \"nearCache\": {\"ttl\": \"1h\"}")),
                StandardCharsets.UTF_8);
        return PolicyDocuments.read(json.replace("catalog:", keyPrefix).getBytes(StandardCharsets.UTF_8))
                .caches()
                .get("products");
    }

    /** Returns a document with a cache, a limit, a lock and a queue for each name. */
    private PolicyDocument document(String workload, String keyPrefix, String... names) {
        return PolicyDocument.of(
                        new Workload("shop", "Deployment", workload),
                        Map.of(Documents.CLUSTER, Documents.standalone(server.address())),
                        each(names, nearCache(keyPrefix)),
                        each(names, Documents.lock(Duration.ofMinutes(1), Duration.ZERO, true)),
                        each(
                                names,
                                Documents.limits(
                                                "{'any': {'algorithm': 'FixedWindow', 'rate': {'limit': 100, 'window': '1m'}}}")
                                        .get("any")))
                .withQueues(each(names, Documents.queue(1, Duration.ofMinutes(1))))
                .withGeneration(++generation);
    }

    private static <E> Map<String, E> each(String[] names, E entry) {
        return Stream.of(names).collect(Collectors.toMap(name -> name, name -> entry));
    }

    private Redtier start(MeterRegistry meters, PolicyDocument document) {
        Redtier redtier = Redtier.builder()
                .commandTimeout(Duration.ofSeconds(10))
                .meterRegistry(meters)
                .document(document)
                .build();
        instances.add(redtier);
        return redtier;
    }

    private void apply(Redtier redtier, PolicyDocument document) {
        redis.set(
                KeySchema.policyKey(document.workload()).getBytes(StandardCharsets.UTF_8),
                PolicyDocuments.write(document));
        eventually().until(() -> {
            redis.publish(KeySchema.policyChannel(document.workload()), "0");
            return redtier.generation() == document.generation();
        });
    }

    private static void awaitNearHit(Cache<String> cache) {
        eventually().until(() -> cache.get("42", key -> "lamp").source() == Source.NEAR_HIT);
    }

    private static void use(Redtier redtier, String name) {
        awaitNearHit(redtier.cache(name, String.class));
        redtier.lock(name).acquire("7").close();
        redtier.limiter().check(name, "ann", 1);
    }

    /** Returns the tag keys under which meters name an entry. */
    private List<String> kindsWithMeters(String name) {
        List<Meter> meters = registry.getMeters();
        return Stream.of("cache", "limit", "lock", "queue")
                .filter(kind -> meters.stream()
                        .anyMatch(meter -> name.equals(meter.getId().getTag(kind))))
                .toList();
    }

    private double calls(String result) {
        return registry.get("redtier.cache.calls")
                .tags("cache", "gone", "result", result)
                .counter()
                .count();
    }

    private void awaitSubscriptions(String... keyPrefixes) {
        eventually().untilAsserted(() -> {
            List<String> channels =
                    Stream.of(keyPrefixes).map(KeySchema::nearChannel).toList();
            assertThat(redis.pubsubChannels("moving*")).containsExactlyInAnyOrderElementsOf(channels);
            assertThat(Thread.getAllStackTraces().keySet().stream()
                            .map(Thread::getName)
                            .filter(name -> name.startsWith("redtier-near-moving")))
                    .hasSameSizeAs(channels);
        });
    }

    @Test
    void onlyKeyPrefixesInUseHaveASubscription() {
        Redtier redtier = start(registry, document("a", "moving1:", "gone", "kept"));
        Cache<String> gone = redtier.cache("gone", String.class);
        Cache<String> kept = redtier.cache("kept", String.class);
        awaitNearHit(gone);
        awaitNearHit(kept);

        apply(redtier, document("a", "moving1:", "kept"));
        assertThat(kept.get("42", key -> "chair")).isEqualTo(new Lookup<>("lamp", Source.NEAR_HIT));
        apply(redtier, document("a", "moving2:", "kept"));
        awaitSubscriptions("moving2:");
        apply(redtier, document("a", "moving2:"));
        awaitSubscriptions();

        apply(redtier, document("a", "moving1:", "gone"));
        awaitNearHit(gone);
        start(new SimpleMeterRegistry(), document("b", "moving1:", "gone"))
                .cache("gone", String.class)
                .put("42", "chair");
        eventually().until(() -> gone.get("42", key -> "loaded").value(), "chair"::equals);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void metersGoWithTheirEntryAndReturnWithIt(boolean composite) {
        MeterRegistry given = composite ? new CompositeMeterRegistry().add(registry) : registry;
        Redtier redtier = start(given, document("a", "shop:", "gone", "kept"));
        Cache<String> cache = redtier.cache("gone", String.class);
        Lock lock = redtier.lock("gone");
        use(redtier, "gone");
        use(redtier, "kept");
        lock.acquire("7").close();
        Queue<String> queue = redtier.queue("gone", String.class);
        queue.add("mail");
        try (Workers workers = queue.work(job -> {})) {
            eventually().until(() -> registry.find("redtier.queue.jobs").timer() != null);
        }
        assertThat(kindsWithMeters("gone")).containsExactly("cache", "limit", "lock", "queue");

        apply(redtier, document("a", "shop:", "kept"));
        assertThat(kindsWithMeters("gone")).isEmpty();
        assertThat(kindsWithMeters("kept")).containsExactly("cache", "limit", "lock");

        apply(redtier, document("a", "shop:", "gone"));
        awaitNearHit(cache);
        lock.acquire("7").close();
        redtier.limiter().check("gone", "ann", 1);
        assertThat(calls("near_hit")).isEqualTo(1);
        assertThat(registry.get("redtier.lock.hold").timer().count()).isEqualTo(1);
        assertThat(registry.get("redtier.limit.decisions").counter().count()).isEqualTo(1);
        assertThat(registry.get("redtier.cache.invalidations.pending").gauge().value())
                .isZero();
    }

    @Test
    void aRemovedCacheThatIsStillReadCountsItsBypasses() {
        Redtier redtier = start(registry, document("a", "shop:", "gone"));
        Cache<String> cache = redtier.cache("gone", String.class);
        awaitNearHit(cache);
        apply(redtier, document("a", "shop:"));

        assertThat(cache.get("42", key -> "chair").value()).isEqualTo("chair");

        assertThat(calls("bypass")).isEqualTo(1);
    }

    @Test
    void aSharedRegistryKeepsTheMetersUntilTheLastInstanceLosesTheEntry() {
        Redtier first = start(registry, document("a", "shop:", "gone"));
        Redtier second = start(registry, document("b", "shop:", "gone"));
        use(first, "gone");
        use(second, "gone");

        apply(first, document("a", "shop:"));
        awaitNearHit(second.cache("gone", String.class));
        assertThat(calls("near_hit")).isEqualTo(3);
        assertThat(second.cache("gone", String.class)
                        .get("43", key -> "running: " + running())
                        .value())
                .isEqualTo("running: 1.0");

        apply(second, document("b", "shop:"));
        assertThat(kindsWithMeters("gone")).isEmpty();
    }

    private double running() {
        return registry.get("redtier.cache.loads.running").gauge().value();
    }

    @Test
    void aMeterThatAFilterHasMergedStaysForTheOtherEntries() {
        registry.config().meterFilter(MeterFilter.ignoreTags("limit"));
        Redtier redtier = start(registry, document("a", "shop:", "gone", "kept"));
        use(redtier, "gone");
        use(redtier, "kept");

        apply(redtier, document("a", "shop:", "kept"));
        use(redtier, "kept");

        assertThat(registry.get("redtier.limit.decisions").counter().count()).isEqualTo(3);
    }

    @Test
    void theMemoryOfARemovedCacheIsFreed() {
        Redtier redtier = start(registry, document("a", "shop:", "gone"));
        use(redtier, "gone");
        WeakReference<Object> steps = new WeakReference<>(redtier.internals().cacheSteps("gone", String.class));
        WeakReference<Object> pending = new WeakReference<>(((PolicySteps<?>) steps.get()).pending());

        apply(redtier, document("a", "shop:"));

        eventually().until(() -> {
            System.gc();
            return steps.get() == null && pending.get() == null;
        });
    }
}
