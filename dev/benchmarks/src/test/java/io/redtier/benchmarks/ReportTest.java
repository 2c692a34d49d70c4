package io.redtier.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.benchmarks.Contest.Effort;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The form of the results, not any figure. */
class ReportTest {
    private static final Effort SHORT = new Effort(Duration.ofMillis(1), 3, Duration.ofMillis(1));

    @Test
    void writesAListOfResultsWithGoalsAndWithout(@TempDir Path folder) throws Exception {
        Contest contest = new Contest("nothing", 2)
                .with("ours", random -> {})
                .with("theirs", random -> {})
                .run(SHORT);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Report report = new Report(new PrintStream(printed, true, StandardCharsets.UTF_8));
        report.add("met", 1.2345, 1.0, "theirs", contest, "ours");
        report.add("missed", 0.5, 1.0, "theirs", contest, "ours");
        report.add("reported", contest, "ours", "theirs", null);

        report.write(folder.resolve("results.json"));

        JsonNode results =
                new ObjectMapper().readTree(folder.resolve("results.json").toFile());
        assertThat(results).hasSize(3);
        assertThat(results.get(0).fieldNames())
                .toIterable()
                .containsExactly("name", "ratio", "goal", "met", "peer", "threads", "opsPerSecond");
        assertThat(results.get(0).get("ratio").asDouble()).isEqualTo(1.235);
        assertThat(results.get(0).get("met").asBoolean()).isTrue();
        assertThat(results.get(1).get("met").asBoolean()).isFalse();
        assertThat(results.get(2).get("goal").isNull()).isTrue();
        assertThat(results.get(2).get("met").isNull()).isTrue();
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("MISSED goal 1.0");
        assertThat(Report.read(folder.resolve("results.json"))).isEqualTo(report.results());
        assertThat(folder.resolve("results.json.txt")).hasContent("");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bench", "bench tls", "bench sidecar"})
    void theDocumentationHasAPlaceForResults(String command) throws IOException {
        String page = Files.readString(Path.of("README.md"));

        assertThat(Page.filled(page, command, "results\n"))
                .contains(command + " --page -->\nresults\n<!-- end of results -->\n");
    }

    @Test
    void putsResultsIntoThePlaceThatAPageHasForThem() {
        Report report = new Report(new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8));
        report.add("hit", 1.5, 1.0, "theirs", 16, 1234.4);
        report.add("hit", 0.5, 1.0, "theirs", 64, 2000);
        report.add("hit", 0.7, 0.5, "others", 16, 1234.4);
        report.add("hit", 0.9, 0.8, "others", 64, 2000);
        report.add("reported", 0.5, null, "theirs", 1, 10);
        String page =
                "before\n<!-- results: written by ./redtier bench --page -->\nold\n<!-- end of results -->\nafter\n";

        String written = Page.with(page, report.results(), "on this machine");

        assertThat(written)
                .startsWith("before\n")
                .endsWith("<!-- end of results -->\nafter\n")
                .contains("on this machine.\n")
                .contains("| hit | theirs | 16, 64 | 1.50, **0.50** | 1.00 | 1234, 2000 |\n")
                .contains("| hit | others | 16, 64 | 0.70, 0.90 | 0.50, 0.80 | 1234, 2000 |\n")
                .contains("| reported | theirs | 1 | 0.50 |  | 10 |\n")
                .doesNotContain("old");
        assertThat(Page.with(written, report.results(), "")).doesNotContain("on this machine");
        assertThatThrownBy(() -> Page.with("a page\n", report.results(), ""))
                .hasMessageContaining("<!-- end of results -->");
    }
}
