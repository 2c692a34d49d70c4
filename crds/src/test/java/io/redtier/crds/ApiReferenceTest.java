package io.redtier.crds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the API reference against the CRDs and the operator's source. {@code -Dcrds.update} rewrites the pages. */
class ApiReferenceTest {

    private static final Path NAMES = ApiReference.PARTS.resolve("names.txt");

    /** The form of labels and annotations. */
    private static final String NAME = "(redtier\\.io/[a-z-]+)";

    @Test
    void pagesAreUpToDate(@TempDir Path scratch) throws IOException {
        Map<String, String> files = CrdFiles.generate(scratch);
        List<JsonNode> crds = new ArrayList<>();
        for (Class<?> type : CrdFiles.TYPES) {
            crds.add(Resources.YAML.readTree(files.get(HasMetadata.getFullResourceName(type) + "-v1.yml")));
        }
        for (Map.Entry<String, String> page : ApiReference.pages(crds).entrySet()) {
            Path file = ApiReference.DOCS.resolve(page.getKey());
            if (System.getProperty("crds.update") != null) {
                Files.writeString(file, page.getValue());
            }

            assertThat(Files.exists(file) && Files.readString(file).equals(page.getValue()))
                    .as("docs/%s is stale; update it with ./redtier crds", page.getKey())
                    .isTrue();
        }
    }

    @Test
    void rendersTypesDefaultsConstraintsAndRules() throws IOException {
        JsonNode crd = Resources.YAML.readTree("""
                spec:
                  names: {kind: Thing}
                  versions:
                  - schema:
                      openAPIV3Schema:
                        properties:
                          spec:
                            properties:
                              parts:
                                additionalProperties:
                                  required: [size]
                                  x-kubernetes-validations: [{message: too large, fieldPath: .size}]
                                  properties:
                                    size: {type: integer, default: 2, maximum: 10.0, description: "a|<b>. Default: 2."}
                                    tags: {type: array, maxItems: 3, items: {type: string, enum: [A, B]}}
                """);

        assertThat(ApiReference.page(crd).lines())
                .contains(
                        "### spec.parts",
                        "| `spec.parts.<name>.size` | integer | `2` | required; max 10 | a\\|\\<b>. |",
                        "| `spec.parts.<name>.tags` | list of string |  | max items 3; each: one of `A`, `B` |  |",
                        "| `spec.parts.<name>.size` | too large |");
    }

    @Test
    void describesExactlyTheLabelsAndAnnotationsThatTheOperatorUses() throws IOException {
        Set<String> used = find("\"" + NAME + "\"", read("../operator/src/main/java"));
        used.addAll(find("\"" + NAME + "\"", read("../internal/policy-compiler/src/main/java")));
        used.add(UseConsent.LABEL);
        used.addAll(find("'(redtier\\.io/[a-z-]+)'", read("../helm/redtier/templates")));
        String firstCells = Files.readAllLines(NAMES).stream()
                .filter(line -> line.startsWith("| "))
                .map(line -> line.replaceFirst(" \\|.*", ""))
                .collect(Collectors.joining("\n"));
        Set<String> described = find("`" + NAME + "`", firstCells);

        assertThat(used.stream().filter(name -> !described.contains(name)))
                .as("describe new labels and annotations in crds/%s and run ./redtier crds", NAMES)
                .isEmpty();
        assertThat(described.stream().filter(name -> !used.contains(name)))
                .as("crds/%s describes names that the operator does not use", NAMES)
                .isEmpty();
    }

    private static Set<String> find(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String read(String directory) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> paths = Files.walk(Path.of(directory))) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file));
            }
        }
        return text.toString();
    }
}
