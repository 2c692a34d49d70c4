package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.spring.cache.RedtierCacheManager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.KeyGenerator;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/** The ways in which applications configure Spring's caches. */
class CacheWiringIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    record Detail(String id, long balance) {}

    record Summary(String id) {}

    static class Service {
        @Cacheable(cacheNames = "a", key = "#id")
        public Detail detail(String id, Supplier<Detail> database) {
            return database.get();
        }

        @CachePut(cacheNames = "a", key = "#id")
        public Summary rename(String id) {
            return new Summary(id);
        }

        @CacheEvict("a")
        public void evict(String id) {}

        @Cacheable("unnamed")
        public Object unnamed(String id) {
            return new Object();
        }

        @CacheEvict("unnamed")
        public void evictUnnamed(String id) {}
    }

    static class Unchanged {}

    static class OwnConfigurer implements CachingConfigurer {}

    static class Proxied {
        @Bean
        CacheManager cacheManager(Redtier redtier) {
            return new TransactionAwareCacheManagerProxy(new RedtierCacheManager(redtier));
        }
    }

    static class LocalFirst {
        @Bean
        @Primary
        CacheManager local() {
            return new ConcurrentMapCacheManager();
        }

        @Bean
        CacheManager remote(Redtier redtier) {
            return new RedtierCacheManager(redtier);
        }

        @Bean
        KeyGenerator keys() {
            return (target, method, arguments) -> method.getName();
        }
    }

    private static ConfigurableApplicationContext start(Class<?> configuration, String... properties) {
        return Applications.start(Applications.builder(REDIS.server(), Service.class, configuration)
                .properties(properties));
    }

    private static long balance(Service service, String id, long inDatabase) {
        return service.detail(id, () -> new Detail(id, inDatabase)).balance();
    }

    @ParameterizedTest
    @ValueSource(classes = {Unchanged.class, OwnConfigurer.class, Proxied.class})
    void theCacheBehavesTheSameHoweverItIsReached(Class<?> configuration) {
        try (ConfigurableApplicationContext app = start(configuration)) {
            Service service = app.getBean(Service.class);
            assertThat(balance(service, "hit", 1)).isEqualTo(1);
            assertThat(balance(service, "hit", 2)).isEqualTo(1);
            assertThat(app.getBean(CacheManager.class).getCache("a").get("hit").get())
                    .isEqualTo(new Detail("hit", 1));

            service.rename("narrower");
            assertThat(app.getBean(CacheManager.class).getCache("a").get("narrower", Detail.class))
                    .isNull();
            assertThat(balance(service, "narrower", 3)).isEqualTo(3);

            service.detail("evicted", () -> {
                service.evict("evicted");
                return new Detail("evicted", 4);
            });
            assertThat(balance(service, "evicted", 5)).isEqualTo(5);
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Unchanged.class, Proxied.class})
    void transactionAwareWritesWaitForTheCommit(Class<?> configuration) {
        try (ConfigurableApplicationContext app =
                start(configuration, "redtier.cache.transaction-aware=" + (configuration == Unchanged.class))) {
            Service service = app.getBean(Service.class);
            balance(service, "kept", 1);

            inTransaction(TransactionSynchronization.STATUS_ROLLED_BACK, () -> {
                service.evict("kept");
                balance(service, "uncommitted", 1);
            });
            assertThat(balance(service, "kept", 2)).isEqualTo(1);
            assertThat(balance(service, "uncommitted", 2)).isEqualTo(2);

            inTransaction(TransactionSynchronization.STATUS_COMMITTED, () -> {
                service.evict("kept");
                assertThat(balance(service, "kept", 3)).isEqualTo(1);
            });
            assertThat(balance(service, "kept", 4)).isEqualTo(4);
        }
    }

    private static void inTransaction(int outcome, Runnable work) {
        TransactionSynchronizationManager.initSynchronization();
        try {
            work.run();
            if (outcome == TransactionSynchronization.STATUS_COMMITTED) {
                TransactionSynchronizationUtils.triggerAfterCommit();
            }
            TransactionSynchronizationUtils.triggerAfterCompletion(outcome);
        } finally {
            TransactionSynchronizationManager.clearSynchronization();
        }
    }

    @Test
    void theApplicationsPrimaryManagerAndKeyGeneratorStay() {
        try (ConfigurableApplicationContext app = start(LocalFirst.class)) {
            Service service = app.getBean(Service.class);
            assertThat(service.unnamed("1")).isSameAs(service.unnamed("1"));
            assertThat(app.getBean(KeyGenerator.class)).isSameAs(app.getBean("keys"));
        }
    }

    @Test
    void theJCacheManagerStaysAndCachesWithoutAPolicyRunTheirMethods() {
        try (ConfigurableApplicationContext app = start(Unchanged.class)) {
            assertThat(app.getBeansOfType(javax.cache.CacheManager.class)).hasSize(1);
            assertThat(app.getBean(CacheManager.class)).isInstanceOf(RedtierCacheManager.class);
            assertThat(app.getBean(Service.class).unnamed("1"))
                    .isNotSameAs(app.getBean(Service.class).unnamed("1"));
        }
    }

    @Test
    void theLocalFallbackKeepsValuesUntilTheyAreEvicted() {
        try (ConfigurableApplicationContext app =
                start(Unchanged.class, "redtier.cache.fallback=local", "spring.cache.type=redtier")) {
            Service service = app.getBean(Service.class);
            Object value = service.unnamed("1");
            assertThat(service.unnamed("1")).isSameAs(value);
            service.evictUnnamed("1");
            assertThat(service.unnamed("1")).isNotSameAs(value);
        }
    }

    @Test
    void aMountedDocumentReplacesTheProperties(@TempDir Path mounted) throws IOException {
        try (ConfigurableApplicationContext app = start(Unchanged.class, "redtier.policy-directory=" + mounted)) {
            Redtier redtier = app.getBean(Redtier.class);
            assertThat(redtier.document().orElseThrow().caches()).containsOnlyKeys("a");

            Files.write(
                    mounted.resolve("policies.json"),
                    PolicyDocuments.write(Documents.cacheDocument(REDIS.server().address(), "\"ttl\": \"1h\"")
                            .withGeneration(0)));
            eventually().untilAsserted(() -> assertThat(
                            redtier.document().orElseThrow().caches())
                    .containsOnlyKeys("products"));
        }
    }

    @Test
    void aMisspelledPropertyStopsTheStart() {
        assertThatThrownBy(() -> start(Unchanged.class, "redtier.caches.a.tll=1h"))
                .rootCause()
                .hasMessageContaining("redtier.caches.a.tll: unknown property");
    }
}
