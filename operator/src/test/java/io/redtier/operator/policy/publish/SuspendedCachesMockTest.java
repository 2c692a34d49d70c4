package io.redtier.operator.policy.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.CachePolicy;
import io.redtier.operator.policy.CurrentReports;
import io.redtier.operator.policy.PolicyWorld;
import io.redtier.operator.policy.PolicyWorldExtension;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** {@code spec.suspend} of a CachePolicy, and what apps that run see of it. */
@ExtendWith(PolicyWorldExtension.class)
class SuspendedCachesMockTest {

    private static final String NAMESPACE = "caches-off";

    private final PolicyWorld world;
    private final AtomicInteger origin = new AtomicInteger();

    @TempDir
    Path directory;

    SuspendedCachesMockTest(PolicyWorld world) {
        this.world = world;
    }

    @Test
    void everyReadIsLoadedMeanwhileAndNothingFromBeforeComesBack() throws IOException {
        world.objects().shop(NAMESPACE);
        world.objects()
                .cachePolicy(
                        NAMESPACE,
                        "catalog",
                        "{name: redis}",
                        "caches-off:",
                        "caches: {products: {ttl: 1h, nearCache: {maxEntries: 10, ttl: 1h}}, sessions: {ttl: 1h, onlyCopy: true}}");
        PolicyDocument first = world.published(NAMESPACE);
        follow(first);
        try (Redtier one = app("one");
                Redtier other = app("other")) {
            report(first);
            List<Cache<Integer>> apps =
                    List.of(one.cache("products", Integer.class), other.cache("products", Integer.class));
            apps.forEach(this::awaitCached);
            Cache<String> sessions = one.cache("sessions", String.class);
            assertThat(sessions.put("ann", "before")).isTrue();

            suspend(true);
            assertThat(world.condition(NAMESPACE, "catalog", "Suspended", "SpecSuspend"))
                    .endsWith("Set suspend: false to resume caching");
            world.event(NAMESPACE, "catalog", "Suspended", "goes to its loader");
            awaitDocument(true, one, other);
            apps.forEach(this::awaitLoaded);

            assertThat(sessions.put("bob", "meanwhile")).isTrue();
            int last = origin.get();
            suspend(false);
            awaitDocument(false, one, other);
            apps.forEach(cache -> {
                awaitCached(cache);
                assertThat(read(cache)).isGreaterThan(last);
            });
            world.eventually("the status says nothing of it any more", () -> assertThat(Conditions.find(
                            world.client()
                                    .resources(CachePolicy.class)
                                    .inNamespace(NAMESPACE)
                                    .withName("catalog")
                                    .get()
                                    .getStatus()
                                    .getConditions(),
                            "Suspended"))
                    .isEmpty());
            // A cache that was not used yet reads the record of the last purge first.
            Cache<String> unused = other.cache("sessions", String.class);
            assertThat(unused.get("ann", id -> null).value()).isEqualTo("before");
            assertThat(unused.get("bob", id -> null).value()).isEqualTo("meanwhile");
        }
    }

    private int read(Cache<Integer> cache) {
        return cache.get("42", id -> origin.incrementAndGet()).value();
    }

    private void awaitCached(Cache<Integer> cache) {
        world.eventually("values are cached", () -> assertThat(read(cache)).isEqualTo(read(cache)));
    }

    private void awaitLoaded(Cache<Integer> cache) {
        for (int i = 0; i < 3; i++) {
            int before = origin.get();
            assertThat(read(cache)).isEqualTo(before + 1);
        }
    }

    private void suspend(boolean value) {
        world.edit(
                world.client()
                        .resources(CachePolicy.class)
                        .inNamespace(NAMESPACE)
                        .withName("catalog"),
                policy -> policy.getSpec().setSuspend(value));
    }

    /** Until both apps have it, and the operator knows. */
    private void awaitDocument(boolean suspended, Redtier... apps) throws IOException {
        world.eventually("the document says so", () -> {
            assertThat(world.inRedis(NAMESPACE)).isEqualTo(world.document(NAMESPACE));
            assertThat(world.inRedis(NAMESPACE).caches().get("products").suspended())
                    .isEqualTo(suspended);
        });
        PolicyDocument document = world.document(NAMESPACE);
        follow(document);
        world.eventually("both apps follow", () -> assertThat(apps)
                .allSatisfy(app -> assertThat(app.generation()).isEqualTo(document.generation())));
        report(document);
        world.condition(NAMESPACE, "catalog", "Enforced", "Enforced");
    }

    /** As an instance does that runs it. */
    private void report(PolicyDocument document) {
        InstanceReport report =
                CurrentReports.of("one", document.generation(), document.revision(), null, Map.of(), Map.of());
        try (Jedis redis = world.redis().connect()) {
            redis.hset(KeySchema.reportsKey(new Workload(NAMESPACE, "Deployment", "catalog")), "one", report.write());
        }
    }

    /** Gives the document to both apps. */
    private void follow(PolicyDocument document) throws IOException {
        // They reach Redis without the names that a Kubernetes cluster has.
        PolicyDocument reachable = PolicyDocument.of(
                        new Workload(NAMESPACE, "Deployment", "app"),
                        Map.of(
                                document.clusters().keySet().iterator().next(),
                                new ClusterEntry(
                                        ClusterEntry.Mode.Standalone,
                                        List.of(world.redis().host() + ":6379"),
                                        null,
                                        false,
                                        "redis.")),
                        document.caches(),
                        Map.of(),
                        Map.of())
                .withGeneration(document.generation());
        String json = new String(PolicyDocuments.write(reachable), StandardCharsets.UTF_8);
        write("one", json);
        write("other", json);
    }

    private void write(String app, String json) throws IOException {
        Path folder = Files.createDirectories(directory.resolve(app));
        Path next = Files.writeString(folder.resolve("next"), json);
        Files.move(next, folder.resolve("policies.json"), StandardCopyOption.ATOMIC_MOVE);
    }

    private Redtier app(String name) throws IOException {
        Path binding = Files.createDirectories(directory.resolve("binding"));
        Files.writeString(binding.resolve("redis.password"), PolicyWorld.PASSWORD);
        return Redtier.builder()
                .policyDirectory(directory.resolve(name))
                .bindingDirectory(binding)
                .build();
    }
}
