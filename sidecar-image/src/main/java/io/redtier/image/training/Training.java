package io.redtier.image.training;

import io.redtier.testkit.redis.MemoryRedis;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Prepares a directory with {@code sidecar.jar} for the JVM that runs this class. It completes {@code jvm.options}, and
 * writes the AOT cache {@code sidecar.aot} if the JVM supports one. The arguments are the directory, and the number of
 * seconds under load; with 0 seconds, there is no cache.
 *
 * <p>The trained process is the unmodified sidecar. This process provides its Redis, its app and its clients.
 */
public final class Training {
    private static final Duration CACHE_TIMEOUT = Duration.ofMinutes(10);

    private Training() {}

    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[0]).toAbsolutePath();
        Duration duration = Duration.ofSeconds(Long.parseLong(arguments[1]));
        Path cache = directory.resolve("sidecar.aot");
        addOptions(directory, JvmOptions.shared());
        if (!duration.isZero()) {
            run(directory, List.of("-XX:AOTCacheOutput=" + cache), duration);
        }
        // JVMs other than HotSpot ignore the option.
        if (Files.exists(cache)) {
            addOptions(directory, JvmOptions.using(cache));
        }
        System.out.println("Prepared the sidecar for Java " + Runtime.version().feature()
                + (Files.exists(cache) ? ", with" : ", without") + " an AOT cache");
    }

    private static void addOptions(Path directory, List<String> options) throws IOException {
        Files.write(directory.resolve("jvm.options"), options, StandardOpenOption.APPEND);
    }

    /** Starts the sidecar with additional JVM options, sends it requests, and stops it. */
    static void run(Path directory, List<String> options, Duration duration) throws Exception {
        Path policies = Files.createTempDirectory("redtier-training");
        Path document = policies.resolve("policies.json");
        try (MemoryRedis redis = new MemoryRedis(Clock.systemUTC());
                TrainingTraffic traffic = new TrainingTraffic();
                InputStream template = Training.class.getResourceAsStream("policies.json")) {
            Files.writeString(
                    document,
                    new String(template.readAllBytes(), StandardCharsets.UTF_8).replace("REDIS", redis.address()));
            ProcessBuilder builder = command(directory, options);
            // BuildKit sets these variables for its own traces.
            builder.environment().keySet().removeIf(name -> name.startsWith("OTEL_"));
            builder.environment()
                    .putAll(Map.of(
                            "REDTIER_LISTEN_HOST",
                            TrainingTraffic.HOST,
                            "REDTIER_LISTEN_PORT",
                            "0",
                            "REDTIER_MANAGEMENT_PORT",
                            "0",
                            "REDTIER_APP_PORT",
                            Integer.toString(traffic.appPort()),
                            "REDTIER_TRUSTED_PROXIES",
                            "127.0.0.0/8",
                            "REDTIER_POLICY_DIR",
                            policies.toString(),
                            "REDTIER_BINDING_DIR",
                            policies.toString(),
                            "REDTIER_DRAIN",
                            "1s"));
            Process sidecar = builder.start();
            try {
                SidecarPorts ports = SidecarPorts.fromLog(sidecar.inputReader(), System.out::println);
                traffic.awaitReady(ports.management(), sidecar::isAlive);
                traffic.send(ports.proxy(), duration);
                traffic.scrape(ports.management());
                // The JVM writes the cache when it exits.
                sidecar.toHandle().destroy();
                if (!sidecar.waitFor(CACHE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                    throw new IllegalStateException("the sidecar did not exit after the training run; see its log");
                }
            } finally {
                sidecar.toHandle().destroyForcibly();
            }
        } finally {
            Files.deleteIfExists(document);
            Files.delete(policies);
        }
    }

    private static ProcessBuilder command(Path directory, List<String> options) {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + directory.resolve("jvm.options"),
                "-Djava.library.path=" + directory.resolve("native"));
        builder.command().addAll(options);
        builder.command()
                .addAll(List.of("-jar", directory.resolve("sidecar.jar").toString()));
        // Not inheritIO: a test runner may use the standard streams of this process for its own protocol.
        return builder.redirectErrorStream(true);
    }
}
