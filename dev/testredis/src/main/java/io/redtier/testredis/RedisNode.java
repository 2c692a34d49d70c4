package io.redtier.testredis;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/** A real server on a dedicated loopback address, which it keeps when it is restarted. */
public final class RedisNode implements AutoCloseable {
    public static final int PORT = 6379;

    public final String host = loopbackAddress();
    private final Path directory;
    private final List<String> command;
    private Process process;

    /** Starts a server. A configuration that begins with {@code sentinel} starts a sentinel. */
    public RedisNode(Path parent, String program, String... configuration) throws IOException {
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

    public static String loopbackAddress() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return "127." + random.nextInt(202, 210) + "." + random.nextInt(1, 250) + "." + random.nextInt(1, 250);
    }

    public void start(String... options) {
        process = Processes.start(
                Stream.concat(command.stream(), Stream.of(options)).toList(),
                directory.resolve("log"),
                () -> new Jedis(host, PORT, 60_000));
    }

    public <T> T ask(Function<Jedis, T> question) {
        try (Jedis jedis = new Jedis(host, PORT, 60_000)) {
            return question.apply(jedis);
        }
    }

    public void run(Consumer<Jedis> commands) {
        try (Jedis jedis = new Jedis(host, PORT, 60_000)) {
            commands.accept(jedis);
        }
    }

    /** Sends a command whose words contain no spaces. */
    public void run(String line) {
        List<String> words = List.of(line.split(" "));
        run(jedis -> jedis.sendCommand(
                () -> words.get(0).getBytes(StandardCharsets.UTF_8),
                words.stream().skip(1).toArray(String[]::new)));
    }

    public long keys() {
        return ask(Jedis::dbSize);
    }

    public String info(String field) {
        return ask(Jedis::info)
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1))
                .findFirst()
                .orElse("");
    }

    public String address() {
        return host + ":" + PORT;
    }

    public void signal(String name) {
        Processes.signal(process, name);
    }

    /** Kills the server and its child process, which writes snapshots. */
    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
