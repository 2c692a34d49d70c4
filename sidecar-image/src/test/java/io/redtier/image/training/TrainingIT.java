package io.redtier.image.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the training with the JVM of the tests. The scenario images checks the AOT cache. */
class TrainingIT {
    private static final Path PACKAGED = Path.of("target").toAbsolutePath();

    @Test
    void theTrainingLoadsTheClassesOfLimitsAndCaching(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("classes.log");
        List<String> options = new ArrayList<>(JvmOptions.shared());
        options.addAll(List.of("-XX:TieredStopAtLevel=1", "-Xlog:class+load:file=" + log));

        Training.run(PACKAGED, options, Duration.ZERO);

        assertThat(Files.readString(log))
                .contains(".cache.CachedResponseWriter ", ".cache.CacheFill ", ".http.Problem ");
    }

    @Test
    void theTrainingFailsIfTheSidecarDoesNotStart() {
        assertThatThrownBy(() -> Training.run(PACKAGED, List.of("-XX:+NoSuchOption"), Duration.ZERO))
                .hasMessageContaining("did not become ready");
    }
}
