package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.Specs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts that run alongside Redis are its child processes, and Redis does not reap them. */
class KilledScriptsIT {

    @TempDir
    Path directory;

    @Test
    void theReadinessProbeRestartsAKilledScript() throws IOException {
        try (LocalPods pods = new LocalPods(directory, Specs.sentinel())) {
            pods.start("shop-sentinel-0");
            pods.start("shop-0");
            eventually().until(() -> pods.log("shop-0"), seen -> seen.contains("Ready to accept connections"));
            ProcessHandle killed = eventually().ignoreExceptions().until(this::script, found -> true);

            killed.destroyForcibly();

            eventually().ignoreExceptions().untilAsserted(() -> {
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
