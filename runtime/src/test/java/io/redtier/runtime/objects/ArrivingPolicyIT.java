package io.redtier.runtime.objects;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;

/** An arriving policy purges a cache only if the instance has missed a change. */
class ArrivingPolicyIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final String TAGGED = Instance.PLAIN + ", \"tags\": {}";
    private static final PolicyDocument EMPTY =
            PolicyDocument.of(Documents.WORKLOAD, Map.of(), Map.of(), Map.of(), Map.of());

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private Instance late;

    @BeforeEach
    void startWithoutAPolicy() {
        late = new Instance(
                Instances.patient().document(EMPTY).meterRegistry(meters).build(), meters);
    }

    @AfterEach
    void stop() {
        late.close();
    }

    private void offer(PolicyDocument document) {
        Redtier redtier = late.redtier();
        // A mounted file would take two seconds per change.
        FieldSupport.extraction()
                .fieldValue("policies", PolicyStore.class, redtier)
                .offer("the test", document.withGeneration(redtier.generation() + 1));
        Instances.awaitConnected(redtier);
    }

    /** Another instance caches a value, and then the policy arrives. Returns whether the value is still served. */
    private boolean keepsValuesOnArrival(String policy) {
        try (Instance owner = Instance.start(REDIS.server(), policy, null)) {
            owner.cache(String.class).preparePut("1", "cached").run();
        }
        offer(Documents.cacheDocument(REDIS.server().address(), policy));
        return late.cache(String.class).find("1") != null;
    }

    private static Cache<String> library(Instance instance) {
        return instance.redtier().cache("products", String.class);
    }

    static Stream<Named<Consumer<Instance>>> changes() {
        return Stream.of(
                Named.of(
                        "put",
                        app -> app.cache(String.class).preparePut("2", "new").run()),
                Named.of("evict", app -> app.cache(String.class).evict("2")),
                Named.of("clear", app -> app.cache(String.class).clear()),
                Named.of("tags", app -> app.redtier().invalidateTags(List.of("tag"))),
                Named.of("the library's put", app -> library(app).put("2", "new")),
                Named.of("the library's invalidate", app -> library(app).invalidate("2")),
                Named.of("the library's tags", app -> library(app).invalidateTags(List.of("tag"))),
                Named.of("the library's asynchronous invalidate", app -> app.redtier()
                        .asyncCache("products", String.class)
                        .invalidate("2")
                        .toCompletableFuture()
                        .join()));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aMissedChangePurgesOnce(Consumer<Instance> change) {
        late.cache(String.class).get("2", () -> "loaded");
        change.accept(late);
        assertThat(keepsValuesOnArrival(TAGGED)).isFalse();

        eventually()
                .until(
                        () -> meters.get("redtier.cache.invalidations.pending")
                                .gauge()
                                .value(),
                        actual -> actual == 0);
        change.accept(late);
        offer(EMPTY);
        assertThat(keepsValuesOnArrival(TAGGED)).isTrue();
    }

    @Test
    void readsAndTheirResultsPurgeNothing() {
        ObjectCache cache = late.cache(String.class);
        cache.get("2", () -> "loaded");
        cache.read("3").prepareStore("loaded").run();
        library(late).get("4", key -> "loaded");
        assertThat(keepsValuesOnArrival(TAGGED)).isTrue();
    }

    @Test
    void invalidatedTagsDoNotPurgeACacheWithoutTags() {
        late.cache(String.class).find("2");
        late.redtier().invalidateTags(List.of("tag"));
        assertThat(keepsValuesOnArrival(Instance.PLAIN)).isTrue();
    }

    /** The sidecar's local API uses only these calls. */
    @Test
    void thePlainLibraryAloneNeverPurges() {
        library(late).invalidate("2");
        late.redtier().internals().cacheSteps("products", String.class);
        late.redtier().invalidateTags(List.of("tag"));
        assertThat(keepsValuesOnArrival(TAGGED)).isTrue();
    }

    @Test
    void aFailedEvictionThatOutlastsItsPolicyIsAMissedChange() {
        offer(Documents.cacheDocument(REDIS.server().address(), Instance.PLAIN));
        try (Jedis redis = REDIS.server().connect()) {
            redis.configSet("min-replicas-to-write", "1");
            try {
                late.cache(String.class).evict("2");
                offer(EMPTY);
            } finally {
                redis.configSet("min-replicas-to-write", "0");
            }
        }
        assertThat(keepsValuesOnArrival(Instance.PLAIN)).isFalse();
    }
}
