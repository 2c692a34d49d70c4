package io.redtier.testredis;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A real Redis on a loopback address of its own; dies with the test. */
public record RedisProcess(String host, Process process) implements AutoCloseable {
    private static final int PORT = 6379;

    /** @param options directives and their values, as redis-server takes them */
    public static RedisProcess start(Path directory, String... options) throws IOException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        String host = "127.201." + random.nextInt(1, 250) + "." + random.nextInt(1, 250);
        List<String> command = new ArrayList<>(
                List.of("redis-server", "--bind", host, "--port", Integer.toString(PORT), "--save", ""));
        // Where others of a Redis Cluster see it come from.
        command.addAll(List.of("--bind-source-addr", host));
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(host + ".log").toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        await("Redis on " + host + " answers")
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> {
                    try (Jedis redis = new Jedis(host, PORT)) {
                        return "PONG".equals(redis.ping());
                    }
                });
        return new RedisProcess(host, process);
    }

    public String address() {
        return host + ":" + PORT;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
