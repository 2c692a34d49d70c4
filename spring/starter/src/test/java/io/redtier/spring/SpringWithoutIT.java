package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.spring.SpringCacheIT.Catalog;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Applications that lack something, or have a cache of their own. */
class SpringWithoutIT {

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    /** Where nothing was mounted and no Redis is. */
    @SpringBootConfiguration
    @EnableAutoConfiguration
    @EnableCaching
    static class Alone {
        @Bean
        Catalog catalog() {
            return new Catalog();
        }
    }

    @Test
    void withoutRedisMethodsAreCalled() {
        try (ConfigurableApplicationContext alone = new SpringApplicationBuilder(Alone.class)
                .web(WebApplicationType.NONE)
                .run()) {
            Catalog catalog = alone.getBean(Catalog.class);
            assertThat(catalog.find("42")).isEqualTo(catalog.find("42"));
            assertThat(catalog.calls()).isEqualTo(2);
            assertThat(SpringCacheIT.health(alone)).startsWith("UNKNOWN");
        }
    }

    @Test
    void healthNamesARedisNodeThatIsDownButIsNotDownItself() throws IOException {
        try (RedisServers servers = new RedisServers()) {
            RedisServers.Server redis = servers.primary();
            redis.kill();
            try (ConfigurableApplicationContext alone = new SpringApplicationBuilder(Alone.class)
                    .web(WebApplicationType.NONE)
                    .properties("redtier.redis.address=" + redis.address(), "redtier.caches.products.ttl=1m")
                    .run()) {
                eventually().untilAsserted(() -> assertThat(SpringCacheIT.health(alone))
                        .startsWith("UNKNOWN")
                        .contains("unusableNodes=[", redis.address() + " Unreachable]"));
            }
        }
    }

    /** An application that had a cache before keeps it, and its keys. */
    @SpringBootConfiguration
    @EnableAutoConfiguration
    @EnableCaching
    static class Settled {
        @Bean
        Catalog catalog() {
            return new Catalog();
        }

        @Bean
        CacheManager caches() {
            return new ConcurrentMapCacheManager();
        }
    }

    @Test
    void anotherCacheManagerStaysInForce() {
        try (ConfigurableApplicationContext settled = new SpringApplicationBuilder(Settled.class)
                .web(WebApplicationType.NONE)
                .run()) {
            Catalog catalog = settled.getBean(Catalog.class);
            Object key = new Object();
            assertThat(catalog.of(key)).isSameAs(catalog.of(key));
        }
    }

    static class Handles {

        /** Holds what no cache can store. */
        record Handle(Thread owner) {}

        @Cacheable(cacheNames = "products", sync = true)
        public Handle open(String name) {
            return new Handle(Thread.currentThread());
        }
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @EnableCaching
    static class Unwritable {
        @Bean
        Handles handles() {
            return new Handles();
        }

        @Bean
        RedtierBuilderCustomizer policies() {
            String json = """
                    {"schemaVersion": 1, "generation": 1,
                     "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
                     "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["%s"]}},
                     "caches": {"products": {"cluster": "shop/shop", "keyPrefix": "catalog:", "ttl": "1h"}}}
                    """.formatted(REDIS.server().address());
            return builder -> builder.document(PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8)));
        }
    }

    @Test
    void aValueThatCannotBeStoredIsReturned() {
        try (ConfigurableApplicationContext shop = new SpringApplicationBuilder(Unwritable.class)
                .web(WebApplicationType.NONE)
                .properties("redtier.command-timeout=10s")
                .run()) {
            Instances.awaitConnected(shop.getBean(Redtier.class));
            Handles handles = shop.getBean(Handles.class);
            assertThat(handles.open("door"))
                    .isNotSameAs(handles.open("door"))
                    .isEqualTo(new Handles.Handle(Thread.currentThread()));
        }
    }
}
