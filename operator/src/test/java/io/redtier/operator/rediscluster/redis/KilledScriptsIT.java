package io.redtier.operator.rediscluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.operator.rediscluster.Specs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts that run alongside Redis are its child processes, and Redis does not reap them. */
class KilledScriptsIT {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    @Test
    void theReadinessProbeRestartsAKilledScript() throws IOException {
        try (LocalPods pods = new LocalPods(directory, Specs.sentinel())) {
            pods.start("shop-sentinel-0");
            pods.start("shop-0");
            await().atMost(PATIENCE).until(() -> pods.log("shop-0").contains("Ready to accept connections"));
            ProcessHandle killed = await().atMost(PATIENCE).ignoreExceptions().until(this::script, found -> true);

            killed.destroyForcibly();

            await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
                pods.probe("shop-0", "ready", "redis");
                assertThat(script()).isNotEqualTo(killed);
            });
        }
    }

    private ProcessHandle script() throws IOException {
        try (Stream<Path> files = Files.find(directory, 2, (file, attributes) -> file.endsWith("stale-data.pid"))) {
            String pid = Files.readString(files.findFirst().orElseThrow());
            return ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow();
        }
    }
}
