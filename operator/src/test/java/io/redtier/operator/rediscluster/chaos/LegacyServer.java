package io.redtier.operator.rediscluster.chaos;

import static io.redtier.operator.rediscluster.SourceUnderTest.eventually;
import static io.redtier.testredis.Waits.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.SaveMode;
import redis.clients.jedis.params.ShutdownParams;

/** A real server without a password on a dedicated loopback address, which it keeps when it is restarted. */
final class LegacyServer implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int HOSTS = 250;
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(HOSTS * HOSTS));

    private final String host;
    private final String program;
    private final Path directory;
    private final List<String> configuration;
    private final Thread onExit = new Thread(this::kill);
    private volatile Process process;

    /** Starts a server. A configuration that begins with {@code sentinel} starts a sentinel. */
    LegacyServer(String program, Path parent, List<String> configuration) {
        int number = NEXT.getAndIncrement() % (HOSTS * HOSTS);
        this.host = "127.210." + (1 + number / HOSTS) + "." + (1 + number % HOSTS);
        this.program = program;
        this.directory = parent.resolve(host);
        this.configuration = configuration;
        Runtime.getRuntime().addShutdownHook(onExit);
        start();
    }

    /** Starts the process with its original configuration, and these lines. */
    void start(String... more) {
        List<String> lines =
                new ArrayList<>(List.of("bind " + host, "port 6379", "bind-source-addr " + host, "protected-mode no"));
        lines.addAll(configuration);
        lines.addAll(List.of(more));
        try {
            Path file = Files.write(Files.createDirectories(directory).resolve("redis.conf"), lines);
            List<String> command = new ArrayList<>(List.of(program, file.toString()));
            if (configuration.get(0).startsWith("sentinel")) {
                command.add("--sentinel");
            }
            process = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            directory.resolve("log").toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        eventually("the server on " + host + " answers", () -> ask(Jedis::ping));
    }

    String host() {
        return host;
    }

    <T> T ask(Function<Jedis, T> question) {
        try (Jedis jedis = new Jedis(
                new HostAndPort(host, 6379),
                DefaultJedisClientConfig.builder()
                        .serverDefaultProtocol()
                        .timeoutMillis(TIMEOUT_MILLIS)
                        .build())) {
            return question.apply(jedis);
        }
    }

    /** Sends a command whose words contain no spaces. */
    void run(String line) {
        String[] words = line.split(" ", -1);
        ask(jedis -> jedis.sendCommand(() -> words[0].getBytes(UTF_8), Arrays.copyOfRange(words, 1, words.length)));
    }

    void signal(String name) {
        try {
            new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the server after it has saved a snapshot. */
    void shutDown() {
        ask(jedis -> {
            jedis.shutdown(ShutdownParams.shutdownParams().saveMode(SaveMode.SAVE));
            return process.onExit().join();
        });
    }

    /** Kills the server and its child process, which writes snapshots. */
    void kill() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    /** Deletes the snapshots and append-only files. */
    void loseData() {
        try (Stream<Path> files = Files.walk(directory)) {
            files.map(Path::toFile)
                    .filter(file -> file.getName().matches(".*\\.(rdb|aof|manifest)"))
                    .forEach(File::delete);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        kill();
        Runtime.getRuntime().removeShutdownHook(onExit);
    }
}
