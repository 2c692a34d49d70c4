package io.redtier.testredis;

import io.redtier.testredis.RedisServers.Server;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.params.ShutdownParams;
import redis.clients.jedis.util.SafeEncoder;

/** A redis-server or sentinel that keeps its port, configuration file and directory across restarts. */
public final class RestartableRedis implements AutoCloseable {
    private static final String MUTUAL_TLS = """
            port 0
            tls-port %1$s
            tls-cert-file %2$s/tls.crt
            tls-key-file %2$s/tls.key
            tls-ca-cert-file %2$s/ca.crt
            tls-replication yes
            tls-cluster yes
            """;

    private final boolean tls;
    private final int port;
    private final Path directory;
    private final List<String> command;
    private volatile Server server;
    private Jedis connection;

    /** Starts a process in a new subdirectory. A configuration with {@code sentinel monitor} starts a sentinel. */
    public RestartableRedis(Path parent, String configuration) {
        this(parent, configuration, false);
    }

    /** @param tls whether the process accepts only mutual TLS with the {@link NodeCertificate}, unlike {@link Server#connect} */
    public RestartableRedis(Path parent, String configuration, boolean tls) {
        this.tls = tls;
        port = ReservedPorts.nextWithBus();
        directory = parent.resolve(Integer.toString(port));
        Path file = directory.resolve("redis.conf");
        // A rewritten file must not preserve a temporary memory limit.
        command = configuration.contains("sentinel monitor")
                ? List.of("redis-server", file.toString(), "--sentinel")
                : List.of("redis-server", file.toString(), "--maxmemory", "0");
        try {
            Files.createDirectories(directory);
            if (tls) {
                NodeCertificate.get().writeTo(directory);
            }
            String listener = tls ? MUTUAL_TLS.formatted(port, directory) : "port " + port + "\n";
            Files.writeString(file, listener + "bind 127.0.0.1\ndir " + directory + "\n" + configuration);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start();
    }

    /** Starts the process, and waits until it has loaded its data. */
    public void start() {
        Process process = Processes.start(command, directory.resolve("log"), this::connect);
        server = new Server(process, port, "");
    }

    @SuppressWarnings("deprecation") // SslOptions takes no socket factory.
    private Jedis connect() {
        if (!tls) {
            return RedisServers.connect(port, "");
        }
        return new Jedis(
                new HostAndPort("127.0.0.1", port),
                DefaultJedisClientConfig.builder()
                        .resp2()
                        .timeoutMillis(20_000)
                        .ssl(true)
                        .sslSocketFactory(NodeCertificate.get().sockets())
                        .build());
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
            connection = connect();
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
        try (Jedis redis = connect()) {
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
    }

    @Override
    public String toString() {
        return address();
    }
}
