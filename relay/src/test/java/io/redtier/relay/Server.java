package io.redtier.relay;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A real server on a dedicated loopback address, which it keeps when it is restarted. */
final class Server implements AutoCloseable {
    static final int PORT = 6379;

    final String host = loopbackAddress();
    private final Path directory;
    private final List<String> command;
    private Process process;

    /** Starts a server. A configuration that begins with {@code sentinel} starts a sentinel. */
    Server(Path parent, String program, String... configuration) throws IOException {
        directory = Files.createDirectory(parent.resolve(host));
        List<String> lines = new ArrayList<>(
                List.of("bind " + host, "port " + PORT, "bind-source-addr " + host, "protected-mode no"));
        command =
                new ArrayList<>(List.of(program, directory.resolve("redis.conf").toString()));
        if (configuration.length > 0 && configuration[0].startsWith("sentinel")) {
            command.add("--sentinel");
        } else {
            lines.addAll(List.of("save \"\"", "repl-diskless-sync-delay 0", "enable-debug-command yes"));
        }
        lines.addAll(List.of(configuration));
        Files.write(directory.resolve("redis.conf"), lines);
        start();
    }

    static String loopbackAddress() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return "127." + random.nextInt(202, 210) + "." + random.nextInt(1, 250) + "." + random.nextInt(1, 250);
    }

    void start(String... options) throws IOException {
        process = new ProcessBuilder(
                        Stream.concat(command.stream(), Stream.of(options)).toList())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("log").toFile()))
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        await("the server on " + host + " answers")
                .pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> "PONG".equals(ask(Jedis::ping)));
    }

    <T> T ask(Function<Jedis, T> question) {
        try (Jedis jedis = new Jedis(host, PORT, 60_000)) {
            return question.apply(jedis);
        }
    }

    void run(Consumer<Jedis> commands) {
        try (Jedis jedis = new Jedis(host, PORT, 60_000)) {
            commands.accept(jedis);
        }
    }

    /** Sends a command whose words contain no spaces. */
    void run(String line) {
        List<String> words = List.of(line.split(" "));
        run(jedis -> jedis.sendCommand(
                () -> words.get(0).getBytes(StandardCharsets.UTF_8),
                words.stream().skip(1).toArray(String[]::new)));
    }

    long keys() {
        return ask(Jedis::dbSize);
    }

    String info(String field) {
        return ask(Jedis::info)
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1))
                .findFirst()
                .orElse("");
    }

    String address() {
        return host + ":" + PORT;
    }

    void signal(String name) throws IOException {
        new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                .start()
                .onExit()
                .join();
    }

    /** Kills the server and its child process, which writes snapshots. */
    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
