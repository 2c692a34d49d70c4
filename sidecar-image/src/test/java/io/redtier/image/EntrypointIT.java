package io.redtier.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The image's entrypoint sizes the JVM by the container's memory limit. */
class EntrypointIT {
    @ParameterizedTest
    @CsvSource({
        "memory.max,                   201326592,           '',      '',                          64,  48",
        "memory.max,                   536870912,           '',      '',                          224, 128",
        "memory/memory.limit_in_bytes, 167772160,           '',      '',                          48,  40",
        "memory.max,                   max,                 '',      '',                          64,  48",
        "memory/memory.limit_in_bytes, 9223372036854771712, '',      '',                          64,  48",
        "memory.max,                   536870912,           '',      -Xmx40m,                     40,  128",
        "memory.max,                   201326592,           '',      -Xms80m,                     80,  48",
        "memory.max,                   536870912,           '',      -XX:MaxRAMPercentage=25.0,   128, 128",
        "memory.max,                   536870912,           -Xmx96m, -XX:MaxDirectMemorySize=20m, 96,  20"
    })
    void sizesFollowTheLimitUnlessTheyAreExplicit(
            String file, String limit, String edited, String variable, long heap, long direct, @TempDir Path home)
            throws Exception {
        Path script = Files.copy(Path.of("../dev/demo/image/start-sidecar"), home.resolve("start-sidecar"));
        Files.writeString(
                home.resolve("jvm.options"),
                Files.readString(Path.of("src/main/image/jvm.options")) + edited
                        + "\n-XX:+PrintCommandLineFlags\n--dry-run\n");
        Files.createSymbolicLink(
                home.resolve("sidecar.jar"), Path.of("target/sidecar.jar").toAbsolutePath());
        Files.createDirectory(home.resolve("memory"));
        Files.writeString(home.resolve(file), limit + "\n");
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", script.toString()).redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        System.getProperty("java.home") + "/bin",
                        "REDTIER_CGROUP_DIR",
                        home.toString(),
                        "JAVA_TOOL_OPTIONS",
                        variable));

        String output = new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(output)
                .contains("-XX:MaxHeapSize=" + (heap << 20) + " ", "-XX:MaxDirectMemorySize=" + (direct << 20) + " ");
    }
}
