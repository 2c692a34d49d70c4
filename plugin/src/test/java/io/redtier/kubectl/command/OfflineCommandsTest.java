package io.redtier.kubectl.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.kubectl.command.Program.Result;
import io.redtier.kubectl.text.Style;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.testredis.Waits;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that read manifests, and need neither a cluster nor kubectl. */
class OfflineCommandsTest {

    private static final Path EXAMPLE = Path.of("../crds/examples/shop.yaml");

    private final Program program = new Program(null);

    @TempDir
    Path directory;

    private Path manifests;
    private Path output;

    @BeforeEach
    void copyTheExample() throws IOException {
        manifests = Files.copy(EXAMPLE, directory.resolve("shop.yaml"));
        output = directory.resolve("out");
    }

    private void edit(String text, String replacement) throws IOException {
        Files.writeString(manifests, Files.readString(EXAMPLE).replace(text, replacement));
    }

    private Result check(String... more) {
        return program.runAlone(Stream.concat(Stream.of("check", "-f", manifests.toString()), Stream.of(more))
                .toArray(String[]::new));
    }

    private String[] render(String redis, String... more) {
        return Stream.concat(
                        Stream.of("render", "-f", directory.toString(), "--redis", redis, "-o", output.toString()),
                        Stream.of(more))
                .toArray(String[]::new);
    }

    private static String evictingExample() throws IOException {
        return Files.readString(EXAMPLE).replace("noeviction", "allkeys-lru").replace("evictCachedValues: true", "");
    }

    private PolicyDocument rendered() throws IOException {
        return PolicyDocuments.read(Files.readAllBytes(output.resolve("policies.json")));
    }

    @Test
    void checkExitsWithThreeOnlyForErrors() throws IOException {
        assertThat(check().exitCode()).isZero();
        assertThat(check().out()).contains("rules about changes", "3 resources checked", "0 errors, 0 warnings");
        assertThat(check("--complete").exitCode()).isEqualTo(3);

        edit("evictCachedValues: true", "");
        Result recommending = check("--warnings-as-errors");
        assertThat(recommending.out()).contains(": note: ", "evictCachedValues");
        assertThat(recommending.exitCode()).isZero();

        edit("X-User-Id", "X-Api-Key");
        assertThat(check().exitCode()).isZero();
        assertThat(check("--warnings-as-errors").exitCode()).isEqualTo(3);

        Files.writeString(manifests, evictingExample());
        Result result = check("-o", "json");
        JsonNode error = new ObjectMapper().readTree(result.out()).at("/findings/1");
        assertThat(result.exitCode()).isEqualTo(3);
        assertThat(error.get("reason").asText()).isEqualTo("UnsafeEviction");
        assertThat(error.get("file").asText() + ":" + error.get("line")).isEqualTo(manifests + ":29");
    }

    @Test
    void checkReadsTheStandardInputAndFailsWithoutObjects() throws IOException {
        assertThat(program.runAlone("check", "-f", "-").exitCode()).isEqualTo(4);
        assertThat(program.runAlone("check", "-f", "missing.yaml").err()).contains("missing.yaml does not exist");

        Result piped = program.answering(Files.readString(EXAMPLE).replace("locks:", "\"lock\\e\":"))
                .runAlone("check", "-f", "-");
        assertThat(piped.out()).contains("<stdin>:28: error", "spec.lock\\x1b", "did you mean locks?");
    }

    @Test
    void explainRequestTakesThePoliciesFromFiles() {
        Result result = program.runAlone(
                "explain", "request", "-f", manifests.toString(), "GET", "/api/products", "-H", "X-User-Id: ann");

        assertThat(result.out()).contains("Deployment shop/catalog", "limit per-user: 20 per 1m", "counts ann");
    }

    @Test
    void explainRequestReadsAHeaderAsTheBytesThatCurlSends() {
        Result result = program.runAlone(
                "explain", "request", "-f", manifests.toString(), "GET", "/api/products", "-H", "X-User-Id: Zoë");

        assertThat(result.out()).contains("{ZoÃ«}");
    }

    @Test
    void renderRaisesTheGenerationOnlyForAChangeAndKeepsTheLastGoodDocument() throws IOException {
        assertThat(program.runAlone(render("redis://local:7000")).exitCode()).isZero();
        PolicyDocument first = rendered();
        assertThat(first.clusters().get("shop/shop").endpoints()).containsExactly("local:7000");

        assertThat(program.runAlone(render("redis://local:7000")).err()).contains("unchanged");
        edit("limit: 20", "limit: many");
        Result wrong = program.runAlone(render("redis://local:7000"));
        assertThat(wrong.exitCode()).isEqualTo(3);
        assertThat(wrong.err()).contains("shop.yaml:42: error", "stays unchanged");
        assertThat(rendered()).isEqualTo(first);

        edit("limit: 20", "limit: 5");
        program.runAlone(render("redis://local:7000"));
        assertThat(rendered().generation()).isEqualTo(first.generation() + 1);
    }

    @Test
    void renderKeepsThePasswordOutOfTheDocumentAndOtherFilesIntact() throws IOException {
        Result result = program.runAlone(render("redis://ann:s3cret@local"));

        Path password = output.resolve(rendered().clusters().get("shop/shop").bindingPath() + "password");
        assertThat(password).hasContent("s3cret");
        assertThat(Files.getPosixFilePermissions(password)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(result.err() + Files.readString(output.resolve("policies.json")))
                .doesNotContain("s3cret");

        Files.writeString(output.resolve("policies.json"), "my notes");
        assertThat(program.runAlone(render("local")).err()).contains("is not a policy document and is kept");
        assertThat(output.resolve("policies.json")).hasContent("my notes");
    }

    @Test
    void renderNeedsTheWorkloadIfThereAreSeveral() throws IOException {
        edit("name: catalog}]", "name: catalog}, {kind: StatefulSet, name: worker}]");

        assertThat(program.runAlone(render("local")).err()).contains("set --workload to one of catalog, worker");
        program.runAlone(render("local", "--workload", "statefulset/worker"));
        assertThat(rendered().workload().name()).isEqualTo("worker");
    }

    @Test
    void watchFollowsEditsAndSurvivesWrongOnes() throws Exception {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(log, true, StandardCharsets.UTF_8);
        Terminal terminal =
                new Terminal(stream, stream, new BufferedReader(Reader.nullReader()), false, new Style(false));
        Thread watcher = new Thread(() -> RedtierCommand.run(terminal, render("local", "--watch")));
        watcher.start();
        try {
            eventually(() -> assertThat(limit()).isEqualTo(20));
            edit("      rate:", "\trate:");
            eventually(() -> assertThat(log.toString(StandardCharsets.UTF_8))
                    .contains("shop.yaml:42: error: YAML does not allow a tab"));
            Files.delete(manifests);
            eventually(() -> assertThat(log.toString(StandardCharsets.UTF_8)).contains("no Kubernetes object"));
            assertThat(limit()).isEqualTo(20);

            edit("limit: 20", "limit: 5");
            eventually(() -> assertThat(limit()).isEqualTo(5));
            Files.delete(output.resolve("policies.json"));
            eventually(() -> assertThat(limit()).isEqualTo(5));

            Files.writeString(output.resolve("policies.json"), "my notes");
            edit("limit: 20", "limit: 6");
            eventually(() -> assertThat(log.toString(StandardCharsets.UTF_8)).contains("is kept; remove it"));
            Files.delete(output.resolve("policies.json"));
            eventually(() -> assertThat(limit()).isEqualTo(6));
        } finally {
            watcher.interrupt();
            watcher.join();
        }
    }

    private long limit() throws IOException {
        return rendered().limits().get("per-user").rate().limit();
    }

    private static void eventually(ThrowingRunnable assertion) {
        Waits.eventually().ignoreExceptionsInstanceOf(IOException.class).untilAsserted(assertion);
    }

    @Test
    void neitherASubdirectoryNorADuplicateHidesAnError() throws IOException {
        Path production = Files.createDirectory(directory.resolve("production")).resolve("shop.yaml");
        String evicting = evictingExample();
        Files.writeString(production, evicting);
        Files.createSymbolicLink(directory.resolve("loop"), directory);
        manifests = directory;

        assertThat(check().out()).contains(production + ": error", "add -R", "1 error,");
        assertThat(check("-R").out()).contains(production + ":29: error", "1 error,");
        assertThat(program.runAlone(render("local", "-R")).exitCode()).isZero();
        assertThat(check("--exclude", "production/").exitCode()).isZero();

        // The lock of the other environment does not use this RedisCluster.
        Files.writeString(production, evicting.substring(0, evicting.indexOf("\n---")));
        assertThat(check("-R").out()).contains("4 resources", " 0 errors");
    }

    @Test
    void explainRequestTakesSeveralFilesBeforeOrAfterTheRequest() throws IOException {
        String empty = Files.createFile(directory.resolve("empty.yaml")).toString();

        assertThat(program.runAlone("explain", "request", "-f", empty, manifests.toString(), "GET", "/")
                        .out())
                .contains("shop/catalog");
        assertThat(program.runAlone("explain", "request", "GET", "/", "-f", empty, manifests.toString())
                        .out())
                .contains("shop/catalog");
    }
}
