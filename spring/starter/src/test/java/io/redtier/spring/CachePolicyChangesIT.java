package io.redtier.spring;

import static io.redtier.spring.ProviderApp.CAFFEINE;
import static io.redtier.spring.ProviderApp.DATA_REDIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.Redtier;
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
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import redis.clients.jedis.Jedis;

/** A policy arrives and goes at runtime, and reaches two instances at different times. */
class CachePolicyChangesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final String PLAIN = "\"ttl\": \"1h\"";
    private static final String JCACHE =
            "spring.cache.jcache.provider=com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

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
            await().atMost(TIMEOUT).until(() -> redtier.generation() == generation);
            Instances.awaitConnected(redtier);
        }
    }

    private static void awaitCaching(ProviderApp... apps) {
        await().atMost(TIMEOUT).until(() -> Arrays.stream(apps).allMatch(ProviderApp::isCaching));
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
            declare(PLAIN, second);
            awaitCaching(second);
            assertThat(second.read("during", "new")).isEqualTo("new");
        }
    }

    @Test
    void anEvictionReachesTheInstanceThatStillUsesSpringDataRedis() throws IOException {
        try (ProviderApp first = start(DATA_REDIS);
                ProviderApp second = start(DATA_REDIS)) {
            first.read("1", "old");
            declare(PLAIN, first);
            await().atMost(TIMEOUT).until(() -> second.cache().get("1") == null);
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
            await().atMost(TIMEOUT).until(() -> app.warnings().contains("could delete other data"));
            assertThat(app.read("1", "new")).isEqualTo("new");

            declare(onlyCopy, app);
            assertThat(app.read("session", "lost")).isEqualTo("kept");
            assertThat(redis.get("unrelated")).isEqualTo("kept");
            assertThat(app.warnings()).contains("may be the only copy");
        }
    }
}
