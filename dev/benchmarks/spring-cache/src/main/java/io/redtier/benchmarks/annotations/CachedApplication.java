package io.redtier.benchmarks.annotations;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.serializer.JacksonJsonRedisSerializer;
import org.springframework.data.redis.serializer.RedisSerializationContext.SerializationPair;

/** An application with one cached method, and no database. */
@SpringBootConfiguration
@EnableAutoConfiguration(
        excludeName = {
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration"
        })
@EnableCaching
class CachedApplication {
    @Bean
    Items items() {
        return new Items();
    }

    /** JSON of the one type, as Redtier has it. For entity graphs Spring Data Redis keeps its default, Java serialization. */
    @Bean
    @ConditionalOnProperty(name = "bench.graphs", havingValue = "false", matchIfMissing = true)
    RedisCacheConfiguration products() {
        return RedisCacheConfiguration.defaultCacheConfig()
                .serializeValuesWith(SerializationPair.fromSerializer(new JacksonJsonRedisSerializer<>(Item.class)));
    }
}
