package io.redtier.runtime.testing;

import static org.awaitility.Awaitility.await;

import io.redtier.runtime.testing.RedisServers.Server;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ShutdownParams;
import redis.clients.jedis.util.SafeEncoder;

/** A redis-server or sentinel that keeps its port, configuration file and directory across restarts. */
public final class RestartableRedis implements AutoCloseable {
    private static final int BUS_OFFSET = 10_000;

    private final int port;
    private final Path directory;
    private final List<String> command;
    private final Thread killer = new Thread(this::kill);
    private volatile Server server;
    private Jedis connection;

    /** Starts a process in a new subdirectory. A configuration with {@code sentinel monitor} starts a sentinel. */
    public RestartableRedis(Path parent, String configuration) {
        port = portWithBus();
        directory = parent.resolve(Integer.toString(port));
        Path file = directory.resolve("redis.conf");
        // A rewritten file must not preserve a temporary memory limit.
        command = configuration.contains("sentinel monitor")
                ? List.of("redis-server", file.toString(), "--sentinel")
                : List.of("redis-server", file.toString(), "--maxmemory", "0");
        try {
            Files.createDirectories(directory);
            Files.writeString(file, "port " + port + "\nbind 127.0.0.1\ndir " + directory + "\n" + configuration);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Runtime.getRuntime().addShutdownHook(killer);
        start();
    }

    private static int portWithBus() {
        int port = ReservedPorts.next();
        while (!ReservedPorts.reserve(port + BUS_OFFSET)) {
            port = ReservedPorts.next();
        }
        return port;
    }

    /** Starts the process, and waits until it has loaded its data. */
    public void start() {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            directory.resolve("log").toFile()))
                    .start();
            server = new Server(process, port, "");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start redis-server; is Redis installed?", e);
        }
        await(this + " responds")
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(50))
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> run("PING").equals("PONG"));
    }

    /** Returns the current process. */
    public Server server() {
        return server;
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    /** Runs a command, and returns the reply as a string. */
    public String run(String name, String... arguments) {
        return String.valueOf(reply(name, arguments));
    }

    /** Runs a command, and returns a String, a Long or a List of these. */
    public synchronized Object reply(String name, String... arguments) {
        try {
            return send(name, arguments);
        } catch (JedisConnectionException e) {
            // The process has restarted, or a sentinel has closed its connections.
            disconnect();
            return send(name, arguments);
        }
    }

    private Object send(String name, String... arguments) {
        if (connection == null) {
            connection = server.connect();
        }
        return SafeEncoder.encodeObject(connection.sendCommand(() -> SafeEncoder.encode(name), arguments));
    }

    private synchronized void disconnect() {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (JedisConnectionException e) {
            // The socket is closed anyway.
        }
        connection = null;
    }

    /** Shuts down cleanly. A data node saves its data first. */
    public void shutDown() {
        try (Jedis redis = server.connect()) {
            redis.shutdown(command.contains("--sentinel") ? new ShutdownParams() : new ShutdownParams().save());
        }
        server.process().onExit().join();
    }

    /** Kills the process and deletes its data. */
    public void crash() {
        kill();
        try {
            Files.deleteIfExists(directory.resolve("dump.rdb"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void kill() {
        if (server != null) {
            server.kill();
        }
    }

    @Override
    public void close() {
        disconnect();
        kill();
        Runtime.getRuntime().removeShutdownHook(killer);
    }

    @Override
    public String toString() {
        return address();
    }
}
