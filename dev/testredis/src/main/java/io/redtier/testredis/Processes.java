package io.redtier.testredis;

import static io.redtier.testredis.Waits.eventually;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Starts the processes of all servers of this package, and kills those that still run when the JVM exits. */
public final class Processes {
    private static final Set<Process> STARTED = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> STARTED.forEach(Process::destroyForcibly)));
    }

    private Processes() {}

    /** Starts a server in the directory of its log, and waits until it answers a PING on a new connection. */
    static Process start(List<String> command, Path log, Supplier<Jedis> connect) {
        Process process;
        try {
            process = new ProcessBuilder(withOpenClusterBus(command))
                    .directory(log.toAbsolutePath().getParent().toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + command.get(0) + "; is Redis installed?", e);
        }
        STARTED.removeIf(earlier -> !earlier.isAlive());
        STARTED.add(process);
        eventually("the server with the log " + log + " answers")
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> {
                    try (Jedis redis = connect.get()) {
                        return "PONG".equals(redis.ping());
                    }
                });
        return process;
    }

    /** Adds the option without which Redis 8.12 and later do not start in Cluster mode, unless they use TLS. */
    private static List<String> withOpenClusterBus(List<String> command) throws IOException {
        boolean cluster = command.contains("--cluster-enabled")
                || (command.get(1).endsWith(".conf")
                        && Files.readString(Path.of(command.get(1))).contains("cluster-enabled yes"));
        if (!cluster) {
            return command;
        }
        try (InputStream version =
                new ProcessBuilder(command.get(0), "--version").start().getInputStream()) {
            return new String(version.readAllBytes(), StandardCharsets.UTF_8)
                            .matches("(?s)Redis server v=(?![0-7]\\.|8\\.(\\d|10)\\.).*")
                    ? Stream.concat(command.stream(), Stream.of("--" + ProtectedBus.DIRECTIVE, "no"))
                            .toList()
                    : command;
        }
    }

    /** Sends a signal, such as STOP or CONT. */
    public static void signal(Process process, String name) {
        try {
            new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
