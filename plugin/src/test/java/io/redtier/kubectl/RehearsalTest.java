package io.redtier.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** {@code ./redtier plugin} runs {@code status} against a script and {@code check}, and fails unless both succeed. */
class RehearsalTest {

    @Test
    void bothCommandsSucceed() throws Exception {
        ProcessBuilder status = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Rehearsal.class.getName(),
                        "../crds/examples/shop.yaml")
                .redirectErrorStream(true);
        status.environment()
                .put(
                        "KUBECTL",
                        Path.of("src/main/shell/rehearsal").toAbsolutePath().toString());

        Process process = status.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output)
                .contains("shop-0", "CachePolicy shop/catalog", "3 resources checked")
                .doesNotContain("outdated");
    }
}
