package io.redtier.quarkus.deployment;

import io.quarkus.test.QuarkusUnitTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Runs a redis-server on loopback for the life of a test application. */
final class RealRedis {
    private static final String ADDRESS = "redtier.redis.address";

    private Process server;

    private RealRedis() {}

    static QuarkusUnitTest attachTo(QuarkusUnitTest application) {
        RealRedis redis = new RealRedis();
        return application.setBeforeAllCustomizer(redis::start).setAfterAllCustomizer(redis::stop);
    }

    private void start() {
        try {
            int port;
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                port = free.getLocalPort();
            }
            server = new ProcessBuilder(
                            "redis-server", "--bind", "127.0.0.1", "--port", Integer.toString(port), "--save", "")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            System.setProperty(ADDRESS, "127.0.0.1:" + port);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void stop() {
        System.clearProperty(ADDRESS);
        server.destroy();
    }
}
