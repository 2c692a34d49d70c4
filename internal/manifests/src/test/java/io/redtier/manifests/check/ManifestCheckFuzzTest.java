package io.redtier.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.ManifestReader;
import io.redtier.manifests.read.SourceFile;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;

/**
 * The check throws nothing, and its findings name no Java class that the input does not name. The library reads each
 * compiled document as it was compiled.
 */
class ManifestCheckFuzzTest {

    private static final Pattern JAVA_NAME =
            Pattern.compile("java\\.(lang|util|math|time)|io\\.fabric8|com\\.fasterxml|io\\.redtier\\.|[a-z]Exception");

    private static final Path SEEDS =
            Path.of("src/test/resources/io/redtier/manifests/check/ManifestCheckFuzzTestInputs/check");

    /** Compiling the rules and instrumenting the classes would count toward the time limit of the first inputs. */
    @BeforeAll
    static void warmUp() throws IOException {
        Stream.of(ResourceKind.values())
                .forEach(kind -> assertThat(kind.schema()).isNotNull());
        try (Stream<Path> seeds = Files.list(SEEDS)) {
            for (Path seed : seeds.toList()) {
                ManifestCheck.of(List.of(new SourceFile("f", Files.readAllBytes(seed))), CheckOptions.DEFAULT);
            }
        }
    }

    @FuzzTest
    void check(byte[] input) {
        List<SourceFile> files = List.of(new SourceFile("f", input));

        Report report = ManifestCheck.of(files, CheckOptions.DEFAULT);

        for (Finding finding : report.findings()) {
            assertThat(JAVA_NAME.matcher(finding.message()).results().map(MatchResult::group))
                    .as("Java names in %s", finding.message())
                    .allMatch(name -> written(files).contains(name));
        }
        for (PolicyDocument document : report.documents()) {
            assertThat(PolicyDocuments.revisionOf(PolicyDocuments.read(PolicyDocuments.write(document))))
                    .isEqualTo(PolicyDocuments.revisionOf(document));
        }
    }

    /** Returns the text of the file, followed by its values without escapes. */
    private static String written(List<SourceFile> files) {
        return new String(files.get(0).content(), StandardCharsets.UTF_8)
                + ManifestReader.read(files, "default").manifests().stream()
                        .map(manifest -> manifest.json().toString())
                        .collect(Collectors.joining());
    }
}
