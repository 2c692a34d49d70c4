package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.AgedValues;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.OneRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import redis.clients.jedis.Jedis;

/** Reads, refreshes and new policies do not delete values that the application still needs. */
@Timeout(300)
class KeptValuesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static ConfigurableApplicationContext app;
    private final Lookups lookups = app.getBean(Lookups.class);

    static class Lookups {
        @Cacheable(cacheNames = "sessions", key = "#key", unless = "#result == null")
        public String session(String key, String fallback) {
            return fallback;
        }

        @Cacheable(cacheNames = "ahead", key = "#key", unless = "#result == null")
        public String plain(String key, Supplier<String> origin) {
            return origin.get();
        }

        @Cacheable(cacheNames = "ahead", key = "#key", sync = true)
        public String synced(String key) {
            return "inner";
        }

        @Cacheable(cacheNames = "ahead", key = "#key", sync = true)
        public CompletableFuture<String> async(String key) {
            return CompletableFuture.completedFuture("inner");
        }
    }

    @BeforeAll
    static void start() {
        app = Applications.start(Applications.builder(REDIS.server(), Lookups.class)
                .properties(
                        "redtier.caches.sessions.ttl=1h",
                        "redtier.caches.sessions.strategy=refresh-ahead",
                        "redtier.caches.sessions.refresh-ahead.threshold=30m",
                        "redtier.caches.sessions.on-redis-failure.mode=fail",
                        "redtier.caches.ahead.ttl=1h",
                        "redtier.caches.ahead.strategy=refresh-ahead",
                        "redtier.caches.ahead.refresh-ahead.threshold=30m"));
    }

    @AfterAll
    static void stop() {
        app.close();
    }

    private static Cache cache(String name) {
        return app.getBean(CacheManager.class).getCache(name);
    }

    private static void putExpiring(String cache, String key) {
        cache(cache).put(key, "old");
        AgedValues.age(REDIS.server(), cache, key);
    }

    @Test
    void aCallerThatCannotReadTheOnlyCopyKeepsIt() {
        cache("sessions").put("typed", 7);
        assertThat(lookups.session("typed", null)).isNull();
        assertThat(cache("sessions").get("typed", Integer.class)).isEqualTo(7);
    }

    @Test
    void theOnlyCopyIsNotRefreshed() {
        putExpiring("sessions", "due");
        assertThat(lookups.session("due", "empty")).isEqualTo("old");
    }

    @Test
    void aRejectedRefreshReturnsAndKeepsTheValueAndReleasesTheLease() {
        putExpiring("ahead", "rejected");
        assertThat(lookups.plain("rejected", () -> null)).isEqualTo("old");
        assertThat(cache("ahead").get("rejected", String.class)).isEqualTo("old");
        assertThat(lookups.plain("rejected", () -> "new")).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"blocking", "async"})
    void aNestedSynchronizedCallDoesNotDiscardTheRefresh(String key) {
        putExpiring("ahead", key);
        Supplier<String> inner = () -> key.equals("async") ? lookups.async(key).join() : lookups.synced(key);
        assertThat(lookups.plain(key, () -> "outer " + inner.get())).isEqualTo("outer inner");
        assertThat(cache("ahead").get(key, String.class)).isEqualTo("outer inner");
    }

    @Test
    void anArrivingPolicyKeepsTheOnlyCopyInTheProvider(@TempDir Path policies) throws IOException {
        try (ProviderApp other = ProviderApp.start(
                        ProviderApp.builder(REDIS.server(), ProviderApp.Connection.class),
                        ProviderApp.DATA_REDIS,
                        "redtier.policy-directory=" + policies);
                Jedis redis = REDIS.server().connect()) {
            other.products().update("1", "session");
            eventually().until(() -> redis.exists("products::1"));
            byte[] document = PolicyDocuments.write(Documents.cacheDocument(
                    REDIS.server().address(), "\"ttl\": \"1h\", \"onRedisFailure\": {\"mode\": \"Fail\"}"));
            Path next = Files.write(policies.resolve("next"), document);
            Files.move(next, policies.resolve("policies.json"), StandardCopyOption.ATOMIC_MOVE);

            eventually().until(() -> other.warnings().contains("no longer uses") || !redis.exists("products::1"));
            assertThat(redis.exists("products::1")).isTrue();
        }
    }
}
