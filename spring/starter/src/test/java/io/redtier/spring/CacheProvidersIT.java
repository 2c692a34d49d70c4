package io.redtier.spring;

import static io.redtier.spring.ProviderApp.CAFFEINE;
import static io.redtier.spring.ProviderApp.DATA_REDIS;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.spring.ProviderApp.Connection;
import io.redtier.testredis.RedisServers;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.SpringBootVersion;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager.RedisCacheManagerBuilder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.util.ClassUtils;
import redis.clients.jedis.Jedis;

/** Caches without a policy stay with the provider that the application has configured. */
class CacheProvidersIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    static class CaffeineBean {
        /** The parameter would be a cycle if Redtier's manager created the provider eagerly. */
        @Bean
        Caffeine<Object, Object> caffeine(CacheManager unused) {
            return Caffeine.newBuilder().maximumSize(77);
        }
    }

    static class UnrelatedCaffeineBean {
        @Bean
        Caffeine<String, String> caffeine() {
            return Caffeine.newBuilder().maximumWeight(77).weigher((String key, String value) -> value.length());
        }
    }

    static class RedisBean {
        @Bean
        RedisCacheConfiguration defaults() {
            return RedisCacheConfiguration.defaultCacheConfig().entryTtl(Duration.ofHours(1));
        }
    }

    static class CacheBean {
        @Bean
        Cache productCache() {
            return new TransactionAwareCacheDecorator(
                    new CaffeineCache("products", Caffeine.newBuilder().buildAsync(), true));
        }
    }

    private static ProviderApp start(List<Class<?>> beans, String... properties) {
        return ProviderApp.start(ProviderApp.builder(REDIS.server(), beans.toArray(Class<?>[]::new)), properties);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void caffeineKeepsItsCachesAndItsLimit(boolean byBean) {
        try (ProviderApp app = byBean ? start(List.of(CaffeineBean.class)) : start(List.of(), CAFFEINE)) {
            assertBothStoresWork(app);
            var cache =
                    (com.github.benmanes.caffeine.cache.Cache<?, ?>) app.cache().getNativeCache();
            assertThat(cache.policy().eviction().orElseThrow().getMaximum()).isEqualTo(77);
        }
    }

    @Test
    void caffeineKeepsItsCachesIfTheApplicationAlsoHasARedisConnection() {
        try (ProviderApp app = start(List.of(Connection.class), CAFFEINE)) {
            assertBothStoresWork(app);
            assertThat(app.cache().getNativeCache()).isInstanceOf(com.github.benmanes.caffeine.cache.Cache.class);
            assertThat(app.warnings()).contains("evictions do not reach other instances");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void springDataRedisSharesValuesAndEvictionsWithAnInstanceWithoutRedtier(boolean byBean) {
        try (ProviderApp app = byBean
                        ? start(List.of(Connection.class, RedisBean.class))
                        : start(List.of(Connection.class), DATA_REDIS);
                ConfigurableApplicationContext other = ProviderApp.builder(
                                REDIS.server(), Connection.class, ProviderApp.Products.class)
                        .properties(DATA_REDIS, "redtier.enabled=false")
                        .run();
                Jedis redis = REDIS.server().connect()) {
            ProviderApp.Products without = other.getBean(ProviderApp.Products.class);
            without.find("shared", () -> "old");
            assertThat(app.read("shared", "new")).isEqualTo("old");
            app.products().evict("shared");
            assertThat(without.find("shared", () -> "new")).isEqualTo("new");

            assertBothStoresWork(app);
            assertThat(redis.ttl("products::1")).isBetween(1L, 3600L);
            assertThat(redis.keys("a::*")).isEmpty();
        }
    }

    private static void assertBothStoresWork(ProviderApp app) {
        ProviderApp.Products products = app.products();
        app.read("1", "loaded");
        assertThat(app.read("1", "other")).isEqualTo("loaded");
        products.update("1", "updated");
        assertThat(products.findSync("1", () -> "other")).isEqualTo("updated");
        products.evict("1");
        assertThat(products.findSync("1", () -> "evicted")).isEqualTo("evicted");
        assertThat(app.cache().get("1", String.class)).isEqualTo("evicted");
        products.evictAll();
        assertThat(app.read("1", "cleared")).isEqualTo("cleared");
        IllegalStateException failure = new IllegalStateException();
        assertThatThrownBy(() -> products.findSync("2", () -> {
                    throw failure;
                }))
                .isSameAs(failure);

        products.findDeclared("1", "loaded");
        assertThat(products.findDeclared("1", "other")).isEqualTo("loaded");
        try (Jedis redis = REDIS.server().connect()) {
            assertThat(redis.keys("*:a:{1}*")).isNotEmpty();
        }
        assertThat(app.context().getBeansOfType(CacheManager.class)).containsOnlyKeys("redtierCacheManager");
        assertThat(app.warnings()).doesNotContain("products");
    }

    @Test
    void aRedisBuilderCustomizerConfiguresTheProvider() {
        try (ProviderApp app = startCustomized(
                        ResolvableType.forClass(ofSpringBoot("RedisCacheManagerBuilderCustomizer")),
                        builder -> ((RedisCacheManagerBuilder) builder).cacheDefaults(new RedisBean().defaults()),
                        Connection.class);
                Jedis redis = REDIS.server().connect()) {
            app.read("1", "row");
            assertThat(redis.ttl("products::1")).isPositive();
        }
    }

    @Test
    void aManagerCustomizerConfiguresTheProvider() {
        var custom = Caffeine.newBuilder().build();
        try (ProviderApp app = startCustomized(
                ResolvableType.forClassWithGenerics(ofSpringBoot("CacheManagerCustomizer"), CaffeineCacheManager.class),
                manager -> ((CaffeineCacheManager) manager).registerCustomCache("products", custom))) {
            app.read("1", "row");
            assertThat(custom.getIfPresent("1")).isEqualTo("row");
        }
    }

    private static Class<?> ofSpringBoot(String name) {
        String place =
                SpringBootVersion.getVersion().startsWith("3.") ? "autoconfigure.cache." : "cache.autoconfigure.";
        return ClassUtils.resolveClassName("org.springframework.boot." + place + name, null);
    }

    /** Uses a proxy, because the customizers have different packages in Spring Boot 3 and 4. */
    private static ProviderApp startCustomized(ResolvableType type, Consumer<Object> customize, Class<?>... beans) {
        RootBeanDefinition bean = new RootBeanDefinition();
        bean.setTargetType(type);
        bean.setInstanceSupplier(() -> ProxyFactory.getProxy(type.toClass(), (MethodInterceptor) call -> {
            Arrays.stream(call.getArguments()).forEach(customize);
            return null;
        }));
        return ProviderApp.start(ProviderApp.builder(REDIS.server(), beans)
                .initializers(
                        (GenericApplicationContext context) -> context.registerBeanDefinition("customizer", bean)));
    }

    @Test
    void aConfiguredJCacheProviderKeepsItsCaches() {
        try (ProviderApp app = ProviderApp.start(
                Applications.builder(REDIS.server()), ProviderApp.JCACHE, "spring.cache.cache-names=products")) {
            assertThat(app.isCaching()).isTrue();
            assertThat(app.cache().getNativeCache()).isInstanceOf(javax.cache.Cache.class);
        }
    }

    @Test
    void aCacheBeanStaysAsynchronousAndTransactionAware() {
        try (ProviderApp app = start(List.of(CacheBean.class))) {
            app.products().findAsyncOnce("1", "old").join();
            TransactionSynchronizationManager.initSynchronization();
            try {
                app.products().update("1", "new");
                assertThat(app.products().findAsync("1", "other").join()).isEqualTo("old");
                TransactionSynchronizationUtils.triggerAfterCompletion(TransactionSynchronization.STATUS_COMMITTED);
            } finally {
                TransactionSynchronizationManager.clearSynchronization();
            }
            assertThat(app.products().findAsync("1", "other").join()).isEqualTo("new");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {UnrelatedCaffeineBean.class, Connection.class})
    void aProviderThatIsOnlyAvailableIsNotUsedAndTheStartWarns(Class<?> beans) {
        try (ProviderApp app = start(List.of(beans), "spring.cache.cache-names=products")) {
            assertThat(app.warnings()).contains("the caches [products] have neither a policy");
            assertThat(app.isCaching()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {DATA_REDIS, "spring.cache.caffeine.spec=nonsense"})
    void leftoverSettingsNeitherStopTheStartNorSelectAnUnboundedCache(String property) {
        try (ProviderApp app = start(List.of(), property)) {
            assertThat(app.warnings()).contains("caches without a policy cannot use");
            assertThat(app.isCaching()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redtier.cache.fallback=none", "redtier.cache.fallback=local", "spring.cache.type=redtier"})
    void anExplicitChoiceWins(String property) {
        try (ProviderApp app = start(List.of(), CAFFEINE, property)) {
            assertThat(app.warnings()).doesNotContain("without a policy", "products");
            assertThat(app.isCaching()).isEqualTo(property.endsWith("local"));
            assertThat(app.cache().getNativeCache()).isInstanceOf(io.redtier.runtime.Cache.class);
        }
    }

    @Test
    void callsThatTheProviderCannotServeRunTheirMethodOnce() {
        try (ProviderApp app = start(List.of(Connection.class), DATA_REDIS)) {
            ProviderApp.Products products = app.products();
            Object unserializable = new Object();
            AtomicInteger queries = new AtomicInteger();
            assertThat(products.findSync("1", () -> queries.incrementAndGet() == 1 ? unserializable : "repeated"))
                    .isSameAs(unserializable);
            assertThat(products.findAsync("2", "row").join()).isEqualTo("row");
            assertThat(products.findAsyncOnce("3", "row").join()).isEqualTo("row");

            app.read("4", "old");
            products.update("4", unserializable);
            assertThat(app.read("4", unserializable)).isSameAs(unserializable);

            products.findShortLived("5", "old");
            assertThat(products.findShortLived("5", "new")).isEqualTo("new");
            assertThat(app.warnings()).contains("provider of cache \"products\" failed");
        }
    }

    @Test
    void aFailedEvictionHidesTheValueAndIsRepeated() {
        RedisServers.Server server = REDIS.servers().primary();
        try (ProviderApp app = start(List.of(Connection.class), DATA_REDIS, "provider.port=" + server.port());
                Jedis redis = server.connect()) {
            app.read("1", "old");
            redis.configSet("min-replicas-to-write", "1");
            app.products().evict("1");
            assertThat(redis.exists("products::1")).isTrue();
            assertThat(app.read("1", "new")).isEqualTo("new");

            redis.configSet("min-replicas-to-write", "0");
            eventually().until(() -> !redis.exists("products::1"));
        }
    }
}
