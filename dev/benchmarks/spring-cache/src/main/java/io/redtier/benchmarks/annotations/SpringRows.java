package io.redtier.benchmarks.annotations;

import static io.redtier.benchmarks.features.MethodRows.addCached;
import static io.redtier.benchmarks.features.Rows.amount;

import io.redtier.benchmarks.features.Inputs;
import io.redtier.benchmarks.features.Inputs.Catalog;
import io.redtier.benchmarks.features.Inputs.Product;
import io.redtier.benchmarks.features.MethodRows;
import io.redtier.benchmarks.features.Rows;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.serializer.JacksonJsonRedisSerializer;
import org.springframework.data.redis.serializer.RedisSerializationContext.SerializationPair;

/** The caller of Spring. It starts the same application on Redtier and on Spring Data Redis. */
@SpringBootConfiguration
@EnableAutoConfiguration(
        excludeName = {
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration"
        })
@EnableCaching
public class SpringRows {
    public static void main(String[] arguments) throws Exception {
        try (ConfigurableApplicationContext ours = start(true);
                ConfigurableApplicationContext theirs = start(false)) {
            rows(ours.getBean(Shop.class), theirs.getBean(Shop.class)).serve();
        }
    }

    private static ConfigurableApplicationContext start(boolean onRedtier) {
        return new SpringApplicationBuilder(SpringRows.class)
                .properties(
                        "spring.main.web-application-type=none",
                        "spring.data.redis.url=redis://${redtier.redis.address}",
                        "redtier.enabled=" + onRedtier)
                .run();
    }

    private static Rows rows(Shop ours, Shop theirs) {
        Inputs inputs = Inputs.ofThisProcess();
        Rows rows = new Rows("Spring Data Redis");
        for (int size : List.of(1, 5_000)) {
            Catalog value = new Catalog(inputs.products(size));
            addCached(rows, amount(size, "record"), id -> ours.catalog(id, value), id -> theirs.catalog(id, value));
        }
        for (int size : List.of(20, 1_000)) {
            List<Product> content = inputs.products(size);
            addCached(
                    rows,
                    "Page of " + amount(size, "record"),
                    page -> ours.page(PageRequest.of(page, size), content),
                    page -> theirs.page(PageRequest.of(page, size), content));
        }
        byte[] file = inputs.bytes(500_000);
        addCached(rows, "byte[] of 500 kB", id -> ours.file(id, file), id -> theirs.file(id, file));
        Catalog tagged = new Catalog(inputs.products(100));
        MethodRows.addTagged(
                rows, "100 tagged records", id -> ours.tagged(id, tagged), id -> theirs.catalog(id, tagged));
        MethodRows.addGuarded(rows, ours::locked, ours::limited);
        return rows;
    }

    @Bean
    Shop shop() {
        return new Shop();
    }

    /**
     * Returns a cache manager that waits for its writes, as Redtier does. A Page keeps the default Java
     * serialization, because Jackson cannot read it.
     */
    @Bean
    @ConditionalOnProperty(name = "redtier.enabled", havingValue = "false")
    RedisCacheManager cacheManager(RedisConnectionFactory connections) {
        RedisCacheConfiguration defaults =
                RedisCacheConfiguration.defaultCacheConfig().entryTtl(Duration.ofHours(1));
        return RedisCacheManager.builder(RedisCacheWriter.create(connections, writer -> writer.immediateWrites()))
                .cacheDefaults(defaults)
                .withCacheConfiguration("files", defaults.serializeValuesWith(SerializationPair.byteArray()))
                .withCacheConfiguration(
                        "values",
                        defaults.serializeValuesWith(
                                SerializationPair.fromSerializer(new JacksonJsonRedisSerializer<>(Catalog.class))))
                .build();
    }
}
