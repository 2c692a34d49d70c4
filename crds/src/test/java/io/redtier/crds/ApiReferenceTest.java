package io.redtier.crds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.crds.policy.PolicyStatus;
import java.io.IOException;
import java.lang.reflect.Field;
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
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the API reference against the CRDs and the operator's source. {@code -Dcrds.update} rewrites the pages. */
class ApiReferenceTest {

    private static final Path NAMES = ApiReference.PARTS.resolve("names.txt");

    /** The form of labels and annotations. */
    private static final String NAME = "(redtier\\.io/[a-z-]+)";

    private static final Path STORED_FORMATS = Path.of("../dev/stored-formats.md");

    private static final List<JsonNode> CRDS = new ArrayList<>();

    @BeforeAll
    static void generateCrds(@TempDir Path scratch) throws IOException {
        Map<String, String> files = CrdFiles.generate(scratch);
        for (Class<?> type : CrdFiles.TYPES) {
            CRDS.add(Resources.YAML.readTree(files.get(HasMetadata.getFullResourceName(type) + "-v1.yml")));
        }
    }

    @Test
    void pagesAreUpToDate() throws IOException {
        for (Map.Entry<String, String> page : ApiReference.pages(CRDS).entrySet()) {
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
    void everyShortFormBelongsToARule() throws IOException {
        List<String> messages = CRDS.stream()
                .flatMap(crd -> crd.findValues("x-kubernetes-validations").stream())
                .flatMap(rules -> rules.findValuesAsText("message").stream())
                .toList();

        assertThat(ShortRules.read().messages().stream().filter(message -> !messages.contains(message)))
                .as("update these messages and their short forms in crds/%s", ShortRules.FILE)
                .isEmpty();
    }

    @Test
    void listsEachStatusFieldOfThePoliciesOnOnePage() throws IOException {
        Map<String, String> pages = ApiReference.pages(CRDS);

        for (Field field : PolicyStatus.class.getDeclaredFields()) {
            if (!field.isSynthetic()) {
                assertThat(Stream.of("api-cachepolicy.md", "api-ratelimitpolicy.md", "api-policy-status.md"))
                        .as("the pages with status.%s", field.getName())
                        .filteredOn(page -> pages.get(page).contains("\n| `status." + field.getName() + "` |"))
                        .hasSize(1);
            }
        }
        assertThat(pages.get("api-cachepolicy.md")).contains("### status.queues");
        assertThat(pages.get("api-ratelimitpolicy.md")).contains("### status.gateway");
    }

    @Test
    void rendersTypesDefaultsAndConstraints() throws IOException {
        assertThat(tables("""
                        parts:
                          additionalProperties:
                            required: [size]
                            properties:
                              size: {type: integer, default: 2, maximum: 10.0, description: "a|<b>. Default: 2."}
                              tags: {type: array, minItems: 1, maxItems: 3, items: {type: string, enum: [A, B]}}
                              wait: {type: string, maxLength: 28, pattern: "%s"}
                        """.formatted(Durations.PATTERN)))
                .contains(
                        "### spec.parts",
                        "| `spec.parts.<name>.size` | integer | `2` | required; at most 10 | a\\|\\<b>. |",
                        "| `spec.parts.<name>.tags` | list of string |  | 1 to 3 items; each: one of `A`, `B` |  |",
                        "| `spec.parts.<name>.wait` | duration |  |  |  |");
    }

    @Test
    void statesEachRuleInTheRowOfItsField() throws IOException {
        assertThat(tables("""
                        part:
                          x-kubernetes-validations:
                          - {message: too large, fieldPath: .size}
                          - {message: too large, fieldPath: .count}
                          - {message: wrong name, fieldPath: .name}
                          - {message: has no short form, fieldPath: .other}
                          properties:
                            size: {type: integer, description: Size.}
                            count: {type: integer, description: At most 10.}
                            name: {type: string, description: Name.}
                            other: {type: string}
                        """))
                .contains(
                        "| `spec.part.size` | integer |  | at most 10 | Size. |",
                        "| `spec.part.count` | integer |  |  | At most 10. |",
                        "| `spec.part.name` | string |  |  | Name. Names are short. |",
                        "| `spec.part.other` | string |  | has no short form |  |");
    }

    @Test
    void rejectsARuleWhoseFieldHasNoRow() {
        assertThatThrownBy(() -> tables("part: {x-kubernetes-validations: [{message: too large, fieldPath: .size}]}"))
                .hasMessageContaining("spec.part.size");
    }

    @Test
    void listsRepeatedFieldsOnceUnlessTheirRulesDiffer() throws IOException {
        assertThat(tables("""
                        part:
                          x-kubernetes-validations: [{message: too large, fieldPath: .third.a}]
                          properties:
                            first: {type: object, properties: {a: {}, b: {}, c: {}}}
                            second: {type: object, description: Other., properties: {a: {}, b: {}, c: {}}}
                            third: {type: object, properties: {a: {}, b: {}, c: {}}}
                        """))
                .contains(
                        "| `spec.part.first.a` | any |  |  |  |",
                        "| `spec.part.second` | object |  |  | Other. Same fields as [`spec.part.first`](#specpart). |",
                        "| `spec.part.third.a` | any |  | at most 10 |  |")
                .noneMatch(line -> line.contains("spec.part.second.a"));
    }

    /** Returns the lines that describe a spec with these properties. */
    private static List<String> tables(String properties) throws IOException {
        ObjectNode root = Resources.YAML.createObjectNode();
        root.withObject("/properties/spec").set("properties", Resources.YAML.readTree(properties));
        ShortRules rules =
                ShortRules.parse(List.of("too large", "    at most 10", "wrong name", "    Names are short."));
        return new FieldTables()
                .spec(ApiField.root(root, rules).child("spec"))
                .lines()
                .toList();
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
        described.addAll(internalAnnotations());

        assertThat(used.stream().filter(name -> !described.contains(name)))
                .as("describe new names in crds/%s and run ./redtier crds; internal ones in %s", NAMES, STORED_FORMATS)
                .isEmpty();
        assertThat(described.stream().filter(name -> !used.contains(name)))
                .as("crds/%s or %s describes names that the operator does not use", NAMES, STORED_FORMATS)
                .isEmpty();
    }

    /** Returns the names in the second column of the table of annotations, which may omit their prefix. */
    private static List<String> internalAnnotations() throws IOException {
        return Files.readAllLines(STORED_FORMATS).stream()
                .dropWhile(line -> !line.equals("## Annotations that the operator relies on"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("| "))
                .flatMap(line -> find("`(?:redtier\\.io/)?([a-z-]+)`", line.split("\\|", -1)[2]).stream())
                .map(name -> "redtier.io/" + name)
                .toList();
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
