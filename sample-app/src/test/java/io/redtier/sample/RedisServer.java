package io.redtier.sample;

import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The shop's Redis, which Quarkus injects into tests by its type. It keeps its port when it is restarted. */
public final class RedisServer implements AutoCloseable {
    static final String PASSWORD = "test-only";

    private final RedisServers servers = new RedisServers(PASSWORD);
    private RedisServers.Server server = servers.primary();

    private RedisServer() {}

    static RedisServer start() {
        return new RedisServer();
    }

    public int port() {
        return server.port();
    }

    /** Starts it, empty, on its old port. */
    public void restart() {
        server = servers.restart(server);
    }

    /** Takes connections from now on, and answers nothing. */
    public void freeze() {
        server.suspend();
    }

    public void thaw() {
        server.resume();
    }

    /** Kills it as a crash would. */
    public void kill() {
        server.kill();
    }

    @Override
    public void close() {
        try {
            servers.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
