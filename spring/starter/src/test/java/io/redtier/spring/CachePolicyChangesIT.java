package io.redtier.spring;

import static io.redtier.spring.ProviderApp.CAFFEINE;
import static io.redtier.spring.ProviderApp.DATA_REDIS;
import static io.redtier.spring.ProviderApp.JCACHE;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import redis.clients.jedis.Jedis;

/** A policy arrives and goes at runtime, and reaches two instances at different times. */
class CachePolicyChangesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final String PLAIN = "\"ttl\": \"1h\"";
    private static final String TAGGED = PLAIN + ", \"tags\": {}";

    @TempDir
    Path mounts;

    private ProviderApp start(String provider) throws IOException {
        SpringApplicationBuilder builder =
                provider.equals(JCACHE) ? Applications.builder(REDIS.server()) : ProviderApp.builder(REDIS.server());
        if (provider.startsWith("spring.cache.redis")) {
            builder.sources(ProviderApp.Connection.class);
        }
        return ProviderApp.start(
                builder,
                provider,
                "spring.cache.cache-names=products",
                "redtier.policy-directory=" + Files.createTempDirectory(mounts, "policies"));
    }

    private static void declare(String fields, ProviderApp... apps) {
        mount(Documents.cacheDocument(REDIS.server().address(), fields), apps);
    }

    private static void withdraw(ProviderApp... apps) {
        mount(PolicyDocument.of(Documents.WORKLOAD, Map.of(), Map.of(), Map.of(), Map.of()), apps);
    }

    private static void mount(PolicyDocument document, ProviderApp... apps) {
        long generation = apps[0].context().getBean(Redtier.class).generation() + 1;
        for (ProviderApp app : apps) {
            Path directory = Path.of(app.context().getEnvironment().getProperty("redtier.policy-directory"));
            try {
                Path next = Files.write(
                        directory.resolve("next"), PolicyDocuments.write(document.withGeneration(generation)));
                Files.move(next, directory.resolve("policies.json"), StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        for (ProviderApp app : apps) {
            Redtier redtier = app.context().getBean(Redtier.class);
            eventually().until(redtier::generation, current -> current == generation);
            Instances.awaitConnected(redtier);
        }
    }

    private static void awaitCaching(ProviderApp... apps) {
        eventually().until(() -> Arrays.stream(apps).allMatch(ProviderApp::isCaching));
    }

    @ParameterizedTest
    @ValueSource(strings = {CAFFEINE, DATA_REDIS, "redtier.cache.fallback=local"})
    void noEvictedValueComesBack(String provider) throws IOException {
        try (ProviderApp first = start(provider);
                ProviderApp second = start(provider)) {
            second.read("before", "old");
            assertThat(second.read("before", "new")).isEqualTo("old");

            declare(PLAIN, first);
            awaitCaching(first);
            first.read("between", "old");
            second.products().evict("between");
            declare(PLAIN, second);
            assertThat(second.read("between", "new")).isEqualTo("new");

            awaitCaching(second);
            second.read("during", "old");
            assertThat(first.read("during", "new")).isEqualTo("old");
            first.products().evict("before");
            withdraw(first, second);
            awaitCaching(first, second);
            assertThat(second.read("before", "new")).isEqualTo("new");

            first.products().evict("during");
            declare(PLAIN, first, second);
            assertThat(first.read("during", "new")).isEqualTo("new");
            eventually().until(() -> second.read("during", "new"), "new"::equals);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {CAFFEINE, DATA_REDIS, "redtier.cache.fallback=local", "redtier.cache.fallback=none"})
    void anInstanceThatHasOnlyReadPurgesNothing(String provider) throws IOException {
        try (ProviderApp owner = start(CAFFEINE);
                ProviderApp reader = start(provider)) {
            declare(TAGGED, owner);
            owner.read("shared", "kept");

            reader.read("1", "row");
            reader.products().findSync("2", () -> "row");
            reader.products().findAsync("3", "row").join();
            reader.products().findShortLived("4", "row");
            reader.cache().putIfAbsent("5", "row");
            declare(TAGGED, reader);

            assertThat(reader.read("shared", "lost")).isEqualTo("kept");
        }
    }

    static Stream<Named<Consumer<ProviderApp>>> changes() {
        return Stream.of(
                Named.of("@CachePut", app -> app.products().update("1", "new")),
                Named.of("@CacheEvict", app -> app.products().evict("1")),
                Named.of("allEntries", app -> app.products().evictAll()),
                Named.of("evictIfPresent", app -> app.cache().evictIfPresent("1")),
                Named.of("tags", app -> app.context().getBean(Redtier.class).invalidateTags(List.of("product:1"))));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aChangeThatOnlyTheProviderReceivedPurgesTheCache(Consumer<ProviderApp> change) throws IOException {
        try (ProviderApp owner = start(CAFFEINE);
                ProviderApp writer = start(CAFFEINE)) {
            declare(TAGGED, owner);
            owner.read("1", "old");
            assertThat(owner.read("1", "new")).isEqualTo("old");

            writer.read("2", "row");
            change.accept(writer);
            declare(TAGGED, writer);

            assertThat(writer.read("1", "new")).isEqualTo("new");
        }
    }

    @Test
    void anInstanceThatHasOnlyReadKeepsTheValuesOfSpringDataRedis() throws IOException {
        try (ProviderApp reader = start(DATA_REDIS);
                Jedis redis = REDIS.server().connect()) {
            reader.read("1", "shared");
            Cache later = reader.context().getBean(CacheManager.class).getCache("later");
            later.put("1", "changed");
            eventually().until(() -> redis.exists("products::1", "later::1"), value -> value == 2);

            // One thread purges the provider's caches in order, so the second purge shows that the first is not
            // pending.
            declare(PLAIN, reader);
            CacheEntry policy = reader.context()
                    .getBean(Redtier.class)
                    .document()
                    .orElseThrow()
                    .caches()
                    .get("products");
            PolicyDocument first = Documents.cacheDocument(REDIS.server().address(), PLAIN);
            mount(
                    PolicyDocument.of(
                            Documents.WORKLOAD,
                            first.clusters(),
                            Map.of("products", policy, "later", policy),
                            Map.of(),
                            Map.of()),
                    reader);
            eventually().until(() -> !redis.exists("later::1"));

            assertThat(redis.exists("products::1")).isTrue();
        }
    }

    @Test
    void anEvictionReachesTheInstanceThatStillUsesSpringDataRedis() throws IOException {
        try (ProviderApp first = start(DATA_REDIS);
                ProviderApp second = start(DATA_REDIS)) {
            first.products().update("1", "old");
            eventually().until(() -> second.cache().get("1") != null);
            declare(PLAIN, first);
            eventually().until(() -> second.cache().get("1") == null);
            second.read("2", "old");
            assertThat(second.read("2", "new")).isEqualTo("old");
            first.products().evict("2");
            assertThat(second.read("2", "new")).isEqualTo("new");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {DATA_REDIS, JCACHE})
    void aLoadThatOutlastsAPolicyStoresNothing(String provider) throws IOException {
        try (ProviderApp app = start(provider)) {
            assertThat(app.isCaching()).isTrue();
            Supplier<Object> slowQuery = () -> {
                declare(PLAIN, app);
                withdraw(app);
                awaitCaching(app);
                return "old";
            };
            // JCache holds a lock during a synchronized load, for which the purge would wait.
            assertThat(
                            provider.equals(JCACHE)
                                    ? app.products().find("1", slowQuery)
                                    : app.products().findSync("1", slowQuery))
                    .isEqualTo("old");
            assertThat(app.read("1", "new")).isEqualTo("new");
        }
    }

    @Test
    void dataThatMayBeTheOnlyCopyIsKept() throws IOException {
        String onlyCopy = PLAIN + ", \"onRedisFailure\": {\"mode\": \"Fail\"}";
        try (ProviderApp app = start("spring.cache.redis.use-key-prefix=false");
                Jedis redis = REDIS.server().connect()) {
            redis.set("unrelated", "kept");
            app.read("1", "old");
            assertThat(redis.exists("1")).isTrue();
            declare(onlyCopy, app);
            app.products().update("session", "kept");
            withdraw(app);
            eventually().until(app::warnings, value -> value.contains("could delete other data"));
            assertThat(app.read("1", "new")).isEqualTo("new");
            app.products().evict("1");

            declare(onlyCopy, app);
            assertThat(app.read("session", "lost")).isEqualTo("kept");
            assertThat(redis.get("unrelated")).isEqualTo("kept");
            assertThat(app.warnings()).contains("may be the only copy");
        }
    }
}
