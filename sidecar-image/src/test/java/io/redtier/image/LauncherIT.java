package io.redtier.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the packaged jar with each released argument. Every program names its own missing or invalid setting. */
class LauncherIT {

    @ParameterizedTest
    @CsvSource({
        "'',        REDTIER_APP_PORT",
        "ratelimit, REDTIER_GRPC_PORT",
        "gateway,   REDTIER_GATEWAY",
        "relay,     REDTIER_RELAY",
        "backup,    REDTIER_BACKUP"
    })
    void theArgumentSelectsTheProgram(String argument, String setting, @TempDir Path directory) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "@target/jvm.options",
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        "target/sidecar.jar")
                .redirectErrorStream(true);
        if (!argument.isEmpty()) {
            builder.command().add(argument);
        }
        builder.environment().clear();
        builder.environment().put("REDTIER_GRPC_PORT", "invalid");
        builder.environment().put("REDTIER_RESULT", directory.resolve("result").toString());
        Process process = builder.start();

        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(output).contains(setting);
        assertThat(process.waitFor()).as(output).isNotZero();
    }
}
