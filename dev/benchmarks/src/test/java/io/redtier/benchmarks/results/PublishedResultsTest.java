package io.redtier.benchmarks.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redtier.benchmarks.figures.Figure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class PublishedResultsTest {
    private static final Path ROOT = Path.of("../..");
    private static final String FIRST_RELEASE = "0439f82";
    private static final String PLACE = "before\n<!-- figures:results/example -->\nold\n<!-- /figures -->\nafter\n";

    @TempDir
    Path checkout;

    static List<String> pages() {
        return Pages.ALL;
    }

    @ParameterizedTest
    @MethodSource("pages")
    void pageShowsTheStoredResults(String name) throws IOException {
        String page = Files.readString(ROOT.resolve(name));

        assertThat(page)
                .as("%s differs from dev/benchmarks/results; run ./redtier bench tables", name)
                .contains("<!-- figures:")
                .isEqualTo(Pages.filled(page, new ResultFiles(ROOT).read()))
                .as("%s has a table without results; record that benchmark", name)
                .doesNotContain(Pages.NOT_RECORDED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"results/example", "capacity/plan", "fleet/failovers", "fleet/switchover"})
    void marksTheTablesOfABenchmarkWithoutResults(String table) {
        assertThat(Pages.filled(PLACE.replace("results/example", table), Map.of()))
                .contains(Pages.NOT_RECORDED);
    }

    @Test
    void everyBenchmarkHasATableAndEachResultIsStoredOnce() throws IOException {
        String page = Files.readString(ROOT.resolve("dev/benchmarks/README.md"));

        assertThat(new ResultFiles(ROOT).read()).isNotEmpty().allSatisfy((benchmark, runs) -> {
            assertThat(page).containsOnlyOnce("<!-- figures:results/" + benchmark + " -->");
            assertThat(runs.stream().flatMap(run -> run.results().stream()).map(Run::key))
                    .doesNotHaveDuplicates()
                    .noneMatch(key -> OmittedResults.contains(benchmark, key));
            assertThat(runs).extracting(Run::command).noneMatch(command -> command.contains(" /"));
        });
    }

    /** The commit must be an ancestor, because a rebased commit still exists in the clone in which it was rebased. */
    @Test
    void everyRunCitesACommitOfTheHistory() throws Exception {
        List<String> history = git("rev-list", "HEAD");
        assumeTrue(
                history.stream().anyMatch(commit -> commit.startsWith(FIRST_RELEASE)),
                "no Git history: this is a shallow clone or a copy of the files, or git is missing");

        new ResultFiles(ROOT).read().forEach((benchmark, runs) -> assertThat(
                        runs.stream().map(Run::commit))
                .as(
                        "the commits of results/%s.json must be in the history; after a rebase, cite the rebased commit"
                                + " if the measured code is the same, or else record again",
                        benchmark)
                .allMatch(
                        cited -> history.stream().anyMatch(commit -> commit.startsWith(cited.replace("-dirty", "")))));
    }

    @Test
    void recordingReplacesAllResultsOfTheSameCommand() throws IOException {
        publishAs("example", "bench --no-build", "first", list(figure("former name", 1)));
        publishAs("example", "bench", "second", list(figure("new name", 2)));

        assertThat(new ResultFiles(checkout).read().get("example"))
                .extracting(Run::commit)
                .containsExactly("second");
    }

    @Test
    void recordingReplacesTheBaselineOfAFigure() throws IOException {
        publish("first", list(figure("a", 1), figure("a, baseline", 2), figure("a, ratio to the baseline", 3)));
        publish("second", list(figure("a", 4)));

        assertThat(new ResultFiles(checkout).read().get("example"))
                .extracting(Run::commit)
                .containsExactly("second");
    }

    @Test
    void recordingOmitsResultsThatAnotherBenchmarkPublishes() throws IOException {
        publishAs("library", "bench", "first", list(comparison("cache-hit", "peer", 2, 100), figure("a", 1)));

        assertThat(new ResultFiles(checkout).read().get("library").get(0).results())
                .extracting(Run::key)
                .containsExactly("a");
    }

    @Test
    void aSummarySaysWhetherItsFiguresComeFromSeveralCommits() throws IOException {
        publish("first", list(figure("a", 1), figure("b", 2)));
        publish("second", list(figure("c", 3)));
        Lookup results = new Lookup(new ResultFiles(checkout).read());

        results.number("example", "a", "value");
        results.number("example", "b", "value");
        assertThat(results.origin()).startsWith("Measured: ");
        results.number("example", "c", "value");
        assertThat(results.origin()).startsWith("From 2 separate measurements: ");
    }

    @Test
    void showsTheVariantsOfAFigureInColumns() {
        List<Figure> figures = List.of(
                new Figure("Sentinel: pause", 3, "s", 2),
                Figure.reported("Cluster: pause", 1, "s"),
                Figure.reported("other", 4, "s"));

        assertThat(FigureGrid.tables("failover", figures))
                .contains("| figure | Sentinel | Cluster |", "| pause | **3 s** (goal ≤2) | 1 s |", "| other | 4 s |");
    }

    @Test
    void recordingReplacesOnlyTheResultsThatWereMeasured() throws IOException {
        publish("first", list(figure("a", 1), figure("b", 2)));
        publish("second", list(figure("a", 3)));

        assertThat(Files.readString(checkout.resolve("README.md")))
                .startsWith("before\n")
                .containsSubsequence("commit second", "| a | 3 s |", "commit first", "| b | 2 s |")
                .doesNotContain("| a | 1 s |", "old")
                .endsWith("<!-- /figures -->\nafter\n");

        publish("third", list(figure("b", 4)));

        assertThat(new ResultFiles(checkout).read().get("example"))
                .extracting(Run::commit)
                .containsExactly("third", "second");
    }

    @Test
    void recordsTheMedianOfEachResult() throws IOException {
        publish(
                "first",
                list(figure("a", 9), figure("b", 5)),
                list(figure("a", 2), figure("b", 4)),
                list(figure("a", 1), figure("b", 70)));

        assertThat(Files.readString(checkout.resolve("README.md")))
                .contains("Medians of 3 runs.", "| a | 2 s |", "| b | 5 s |");
    }

    @Test
    void showsComparisonsInOneRowAndMissedGoalsInBold() throws IOException {
        publish("first", """
                [{"name": "hit", "ratio": 1.5, "goal": 1, "met": true, "peer": "theirs", "threads": 16, "opsPerSecond": 1234},
                 {"name": "hit", "ratio": 0.5, "goal": 1, "met": false, "peer": "theirs", "threads": 64, "opsPerSecond": 2000}]
                """);

        assertThat(Files.readString(checkout.resolve("README.md")))
                .contains("| hit | theirs | 16, 64 | 1.50, **0.50** | 1.00 | 1234, 2000 |\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<!-- figures:redis -->\ntext\n", "<!-- figures:redis -->\ntext\n" + PLACE})
    void keepsTheTextAfterAMarkerWithoutAnEnd(String page) {
        assertThatThrownBy(() -> Pages.filled(page, Map.of())).hasMessageContaining("add <!-- /figures -->");
    }

    @Test
    void aRatioHasARangeOnlyWhereRunsDiffer() throws IOException {
        List<String> outputs = new ArrayList<>();
        for (double ratio : new double[] {1.13, 0.95, 1.1}) {
            outputs.add(list(comparison("varying", "peer", ratio, 100), comparison("steady", "peer", 2 + ratio, 100)));
        }
        publish("first", outputs.toArray(String[]::new));
        Lookup results =
                new Lookup(Map.of("network", new ResultFiles(checkout).read().get("example")));

        ThroughputTables tables = new ThroughputTables(results);
        assertThat(tables.ratio("varying / peer / 64")).isEqualTo("1.10 times (0.95 to 1.13)");
        assertThat(tables.ratio("steady / peer / 64")).isEqualTo("3.1 times");
    }

    private static String comparison(String name, String peer, double ratio, int rate) {
        return "{\"name\": \"%s\", \"peer\": \"%s\", \"ratio\": %s, \"threads\": 64, \"opsPerSecond\": %s}"
                .formatted(name, peer, ratio, rate);
    }

    private static String figure(String name, int value) {
        return "{\"name\": \"%s\", \"value\": %s, \"unit\": \"s\", \"met\": null}".formatted(name, value);
    }

    private static String list(String... results) {
        return "[" + String.join(",", results) + "]";
    }

    /** Returns the lines that git prints, or none if it cannot be started. */
    private static List<String> git(String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", ROOT.toString()));
        command.addAll(List.of(arguments));
        try {
            Process git = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            git.waitFor();
            return output.lines().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private void publish(String commit, String... outputs) throws IOException {
        publishAs("example", "bench --only " + commit, commit, outputs);
    }

    private void publishAs(String name, String command, String commit, String... outputs) throws IOException {
        Files.createDirectories(checkout.resolve("dev/benchmarks/results"));
        Files.createDirectories(checkout.resolve("docs"));
        for (String page : Pages.ALL) {
            Files.writeString(checkout.resolve(page), PLACE);
        }
        List<String> arguments = new ArrayList<>(List.of(
                "--root=" + checkout,
                "--name=" + name,
                "--command=" + command,
                "--machine=2 CPUs",
                "--commit=" + commit));
        for (String output : outputs) {
            arguments.add(Files.writeString(Files.createTempFile(checkout, "output", ".json"), output)
                    .toString());
        }

        assertThat(new CommandLine(new PublishResults()).execute(arguments.toArray(String[]::new)))
                .isZero();
    }
}
