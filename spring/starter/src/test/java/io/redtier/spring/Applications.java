package io.redtier.spring;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import io.redtier.testredis.RedisServers;
import java.util.UUID;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts applications whose properties declare the cache {@code a}, the lock {@code order} and the limit {@code once}. */
final class Applications {
    @EnableAutoConfiguration
    @EnableCaching
    static class Base {}

    private Applications() {}

    static SpringApplicationBuilder builder(RedisServers.Server redis, Class<?>... beans) {
        return new SpringApplicationBuilder(Base.class)
                .sources(beans)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.main.banner-mode=off",
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "redtier.command-timeout=10s",
                        "redtier.redis.address=" + redis.address(),
                        "redtier.redis.key-prefix=" + UUID.randomUUID() + ":",
                        "redtier.caches.a.ttl=1h",
                        "redtier.locks.order.lease=10s",
                        "redtier.limits.once.algorithm=fixed-window",
                        "redtier.limits.once.rate.limit=1",
                        "redtier.limits.once.rate.window=1h",
                        "redtier.limits.once.key=principal",
                        "redtier.limits.once.when.by-name-only=true");
    }

    static ConfigurableApplicationContext start(SpringApplicationBuilder builder) {
        ConfigurableApplicationContext application = builder.run();
        Instances.awaitConnected(application.getBean(Redtier.class));
        return application;
    }
}
