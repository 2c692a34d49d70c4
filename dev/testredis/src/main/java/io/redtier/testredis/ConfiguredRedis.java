package io.redtier.testredis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.Jedis;

/** A real server on an address and port that the test chooses, such as an IPv6 address or a port of the relay. */
public final class ConfiguredRedis implements AutoCloseable {
    private final Process process;

    /**
     * Starts a server in a new subdirectory of {@code parent}, and waits until it answers.
     *
     * @param directives further lines of its configuration file
     * @param options further arguments of redis-server, such as {@code --sentinel}
     */
    public ConfiguredRedis(Path parent, String host, int port, String directives, String... options)
            throws IOException {
        Path directory = Files.createTempDirectory(parent, "redis-" + port + "-");
        Path file = Files.writeString(
                directory.resolve("redis.conf"), "port %s\nbind %s\n%s\n".formatted(port, host, directives));
        List<String> command = new ArrayList<>(List.of("redis-server", file.toString()));
        command.addAll(List.of(options));
        process = Processes.start(command, directory.resolve("log"), () -> new Jedis(host, port));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
