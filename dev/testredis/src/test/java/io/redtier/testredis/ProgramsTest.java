package io.redtier.testredis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@NeedsLinux
class ProgramsTest {
    private static final String ONLY_JDK =
            Path.of(System.getProperty("java.home"), "bin").toString();

    @Test
    void aTestRunsIfItsProgramsAreInstalled() {
        assertThat(Programs.condition(List.of("java"), Map.of("PATH", "/nowhere:" + ONLY_JDK))
                        .isDisabled())
                .isFalse();
    }

    @Test
    void aMissingProgramSkipsTheTestAndIsNamed() {
        var result = Programs.condition(List.of("java", "redis-server"), Map.of("PATH", ONLY_JDK));

        assertThat(result.isDisabled()).isTrue();
        assertThat(result.getReason().orElseThrow()).startsWith("not on PATH: redis-server;");
    }

    @Test
    void aMissingProgramFailsInCi() {
        assertThatThrownBy(() -> Programs.condition(List.of("redis-server"), Map.of("PATH", ONLY_JDK, "CI", "true")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("redis-server");
    }
}
