package io.redtier.quarkus.deployment;

import io.quarkus.test.QuarkusUnitTest;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Runs a redis-server on loopback for the life of a test application. */
final class RealRedis {
    private static final String ADDRESS = "redtier.redis.address";

    private RedisServers servers;

    private RealRedis() {}

    static QuarkusUnitTest attachTo(QuarkusUnitTest application) {
        RealRedis redis = new RealRedis();
        return application.setBeforeAllCustomizer(redis::start).setAfterAllCustomizer(redis::stop);
    }

    private void start() {
        servers = new RedisServers();
        System.setProperty(ADDRESS, servers.primary().address());
    }

    private void stop() {
        System.clearProperty(ADDRESS);
        try {
            servers.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
