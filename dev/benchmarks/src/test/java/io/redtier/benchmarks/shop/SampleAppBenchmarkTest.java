package io.redtier.benchmarks.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SampleAppBenchmarkTest {

    @Test
    void theDocumentationHasAPlaceForItsFigures() throws IOException {
        String page = Files.readString(Path.of("README.md"));

        assertThat(SampleAppBenchmark.filled(page, "figures\n"))
                .contains("bench sample-app --page -->\nfigures\n<!-- end of figures -->\n");
    }
}
