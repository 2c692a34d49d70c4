package io.redtier.spring;

import static io.redtier.spring.ProviderApp.CAFFEINE;
import static io.redtier.spring.ProviderApp.JCACHE;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.spring.cache.RedtierCacheManager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

/** Redtier works in addition to the application's cache beans, cache managers and cache monitoring. */
class OtherCachesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    static class ManagersCache {
        @Bean
        Cache productCache(CacheManager manager) {
            return manager.getCache("products");
        }
    }

    static class DecoratedCache {
        @Bean
        Cache productCache(ObjectProvider<CacheManager> manager) {
            return new TransactionAwareCacheDecorator(manager.getObject().getCache("products"));
        }
    }

    /** Hides the native cache of its target, as caches with two levels do. */
    static class OpaqueCache {
        @Bean
        Cache productCache(CacheManager manager) {
            ProxyFactory proxy = new ProxyFactory(manager.getCache("products"));
            proxy.setInterfaces(Cache.class);
            NameMatchMethodPointcutAdvisor hiding =
                    new NameMatchMethodPointcutAdvisor((MethodInterceptor) call -> "hidden");
            hiding.setMappedName("getNativeCache");
            proxy.addAdvisor(hiding);
            return (Cache) proxy.getProxy();
        }
    }

    static class IndependentCache {
        @Bean
        Cache countryCache() {
            return new ConcurrentMapCache("countries");
        }
    }

    static class LocalManager {
        @Bean
        CacheManager cacheManager() {
            return new ConcurrentMapCacheManager();
        }
    }

    static class ProxiedManager {
        @Bean
        CacheManager cacheManager(Redtier redtier) {
            return new TransactionAwareCacheManagerProxy(new RedtierCacheManager(redtier));
        }
    }

    static class Meters {
        /** Applies the filter beans, as Actuator's auto-configuration does. */
        @Bean
        MeterRegistry meters(ObjectProvider<MeterFilter> filters) {
            MeterRegistry registry = new SimpleMeterRegistry();
            filters.orderedStream().forEach(registry.config()::meterFilter);
            return registry;
        }
    }

    private static ProviderApp start(Class<?> beans, String... properties) {
        return ProviderApp.start(ProviderApp.builder(REDIS.server(), beans), properties);
    }

    @ParameterizedTest
    @ValueSource(classes = {ManagersCache.class, DecoratedCache.class, OpaqueCache.class})
    void aCacheBeanFromTheManagerIsNotAProvider(Class<?> beans) {
        try (ProviderApp app = start(beans)) {
            Cache bean = app.context().getBean(Cache.class);
            bean.put("1", "row");
            assertThat(bean.get("1")).isNull();
            bean.evict("1");
            assertThat(app.warnings())
                    .contains("[products] have neither a policy")
                    .doesNotContain("cannot use");
        }
    }

    @Test
    void aCacheBeanFromTheManagerUsesTheConfiguredProvider() {
        try (ProviderApp app = start(ManagersCache.class, CAFFEINE)) {
            app.context().getBean(Cache.class).put("1", "put");
            assertThat(app.read("1", "loaded")).isEqualTo("put");
        }
    }

    @Test
    void anIndependentCacheBeanStillServesItsCache() {
        try (ProviderApp app =
                ProviderApp.start(ProviderApp.builder(REDIS.server(), ManagersCache.class, IndependentCache.class))) {
            app.context().getBean(CacheManager.class).getCache("countries").put("fr", "France");
            assertThat(app.context().getBean("countryCache", Cache.class).get("fr", String.class))
                    .isEqualTo("France");
            assertThat(app.isCaching()).isFalse();
        }
    }

    @Test
    void aCacheTypeThatIgnoresAPolicyCausesAWarning() {
        try (ProviderApp app = start(Meters.class, CAFFEINE, "spring.cache.type=caffeine")) {
            assertThat(app.warnings())
                    .contains(
                            "the policy of cache \"a\" has no effect",
                            "CaffeineCacheManager",
                            "remove spring.cache.type")
                    .doesNotContain("products");
        }
    }

    @Test
    void aManagerThatIgnoresAnArrivingPolicyCausesAWarning(@TempDir Path policies) throws IOException {
        try (ProviderApp app = start(LocalManager.class, "redtier.policy-directory=" + policies)) {
            Path next = Files.write(
                    policies.resolve("next"),
                    PolicyDocuments.write(Documents.cacheDocument(REDIS.server().address(), "\"ttl\": \"1h\"")));
            Files.move(next, policies.resolve("policies.json"), StandardCopyOption.ATOMIC_MOVE);

            eventually().untilAsserted(() -> assertThat(app.warnings())
                    .contains("the policy of cache \"products\" has no effect", "RedtierCacheManager"));
        }
    }

    @Test
    void aManagerThatDelegatesToRedtierCausesNoWarning() {
        try (ProviderApp app = start(ProxiedManager.class)) {
            assertThat(app.warnings()).doesNotContain("has no effect");
        }
    }

    @Test
    void cacheMetersHaveTheTagName() {
        try (ProviderApp app = start(Meters.class)) {
            app.products().findDeclared("1", "row");
            MeterRegistry registry = app.context().getBean(MeterRegistry.class);

            assertThat(registry.find("redtier.cache.loads.running").gauges()).isNotEmpty();
            assertThat(registry.getMeters())
                    .allSatisfy(meter -> assertThat(meter.getId().getTag("name"))
                            .isEqualTo(meter.getId().getTag("cache")));
            assertThat(registry.counter("redtier.cache.calls", "cache", "a", "result", "load")
                            .count())
                    .isOne();
            assertThat(registry.counter("other", "cache", "a").getId().getTag("name"))
                    .isNull();
        }
    }

    @Test
    void actuatorClearsACacheThatEhcacheAlsoHas() {
        try (ProviderApp app = ProviderApp.start(
                Applications.builder(REDIS.server()).initializers((GenericApplicationContext context) -> {
                    context.registerBeanDefinition("endpoint", ofActuator("CachesEndpoint"));
                    context.registerBeanDefinition("web", ofActuator("CachesEndpointWebExtension"));
                }),
                JCACHE,
                "spring.cache.cache-names=products,a")) {
            app.read("1", "old");
            app.products().findDeclared("1", "old");

            assertThat(status(app, "clearCache", "products", null)).isEqualTo(204);
            assertThat(app.read("1", "new")).isEqualTo("new");
            assertThat(app.products().findDeclared("1", "new")).isEqualTo("old");

            assertThat(status(app, "clearCache", "a", "cacheManager")).isEqualTo(204);
            assertThat(app.products().findDeclared("1", "new")).isEqualTo("old");
            assertThat(status(app, "clearCache", "a", null)).isEqualTo(204);
            assertThat(app.products().findDeclared("1", "new")).isEqualTo("new");

            assertThat(status(app, "cache", "a", null)).isEqualTo(200);
            assertThat(status(app, "clearCache", "unknown", null)).isEqualTo(404);
        }
    }

    /** Actuator's classes have different packages in Spring Boot 3 and 4. */
    private static RootBeanDefinition ofActuator(String name) {
        String place = SpringBootVersion.getVersion().startsWith("3.") ? "actuate.cache." : "cache.actuate.endpoint.";
        return new RootBeanDefinition(ClassUtils.resolveClassName("org.springframework.boot." + place + name, null));
    }

    private static int status(ProviderApp app, String operation, String cache, String manager) {
        WebEndpointResponse<?> response =
                ReflectionTestUtils.invokeMethod(app.context().getBean("web"), operation, cache, manager);
        return response.getStatus();
    }
}
