package io.redtier.crds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crdschema.CrdSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Validates each complete manifest of the manual against the CRDs. A fragment has no {@code apiVersion}. */
class ManualManifestsTest {

    private static final Path ROOT = Path.of("..");

    /** A code fence, a YAML document separator, or the start or the end of a here-document. */
    private static final Pattern BOUNDARY = Pattern.compile("\\s*(```.*|---\\s*|[A-Z]+)|.*<<-?\\s*['\"]?[A-Z]+.*");

    private static final Pattern API_VERSION = Pattern.compile("(?m)^\\s*\\{?\"?apiVersion\"?:\\s*['\"]?redtier\\.io/");

    private static final Set<String> SERVED = CrdFiles.read(Path.of(".")).values().stream()
            .map(yaml -> Serialization.unmarshal(yaml, CustomResourceDefinition.class))
            .flatMap(crd -> crd.getSpec().getVersions().stream())
            .map(version -> "redtier.io/" + version.getName())
            .collect(Collectors.toSet());

    static List<Named<String>> manifests() throws IOException {
        List<Path> pages = new ArrayList<>(Resources.files(ROOT.resolve("docs")));
        Stream.of("README.md", "CHANGELOG.md", "sample-app/README.md").forEach(page -> pages.add(ROOT.resolve(page)));
        List<Named<String>> manifests = new ArrayList<>();
        for (Path page : pages) {
            if (page.toString().endsWith(".md")) {
                manifests.addAll(manifests(ROOT.relativize(page).toString(), Files.readString(page)));
            }
        }
        return manifests;
    }

    @ParameterizedTest
    @MethodSource("manifests")
    void manifestPassesValidation(String manifest) throws Exception {
        validate(manifest);
    }

    @Test
    void theTrafficPeakGuideHasThePoliciesOfTheSale() throws IOException {
        assertThat(Files.readString(ROOT.resolve("docs/traffic-peak.md")))
                .contains(Files.readString(ROOT.resolve("dev/demo/sale/policies.yaml")));
    }

    @ParameterizedTest
    @CsvSource({
        "/metadata/annotations/redtier.io~1protected, true",
        "/spec/mode, Sentinel",
        "/spec/replicas, 2",
        "/spec/memory/policy, noeviction",
        "/spec/memory/maxMemoryPercentOfLimit, 40",
        "/spec/persistence/mode, AppendOnly",
        "/spec/scheduling/node/spread, Required",
        "/spec/tls/enabled, true",
        "/spec/backup/destination/s3/secretRef/name, backup-login"
    })
    void productionManifestProtectsItsData(String field, String value) throws Exception {
        List<Named<String>> found = manifests("production", Files.readString(ROOT.resolve("docs/production.md")));

        assertThat(found).hasSize(1);
        assertThat(Resources.YAML.readTree(found.get(0).getPayload()).at(field).asText())
                .isEqualTo(value);
    }

    @Test
    void findsManifestsInListsAndHereDocumentsButNotFragments() {
        String page = """
                1. Apply it:

                   ```sh
                   kubectl apply -f - <<'EOF'
                   apiVersion: redtier.io/v1alpha1
                   kind: First
                   ---
                   apiVersion: v1
                   kind: Secret
                   ---
                   kind: Second
                   apiVersion: redtier.io/v1alpha1
                   EOF
                   ```
                ```yaml
                kind: RedisCluster
                ```
                """;

        assertThat(manifests("page", page)).extracting(Named::getName).containsExactly("page:5", "page:11");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"replics: 1 | replics", "replicas: -1 | spec.replicas", "mode: Cluster | mode"})
    void rejectsUnknownInvalidAndDuplicateFields(String field, String message) {
        String manifest = """
                apiVersion: redtier.io/v1alpha1
                kind: RedisCluster
                metadata: {name: shop}
                spec: {mode: Standalone, memory: {maxMemory: 64Mi}, %s}
                """.formatted(field);

        assertThatThrownBy(() -> validate(manifest)).hasMessageContaining(message);
    }

    private static void validate(String manifest) throws Exception {
        ObjectNode resource = (ObjectNode) Resources.YAML
                .reader(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
                .readTree(manifest);
        CrdSchema schema = Resources.schema(resource);
        // The API server generates the name before it validates the object.
        if (resource.get("metadata") instanceof ObjectNode metadata && metadata.has("generateName")) {
            metadata.put("name", metadata.get("generateName").asText() + "x7k2p");
        }

        assertThat(resource.path("apiVersion").asText()).isIn(SERVED);
        assertThat(schema).as("the CRD of kind %s", resource.path("kind")).isNotNull();
        assertThat(schema.unknownFields(resource)).as("unknown fields").isEmpty();
        schema.admit(resource, null);
    }

    /** Returns the manifests of a page, each named by its first line. */
    private static List<Named<String>> manifests(String page, String markdown) {
        List<String> lines = markdown.lines().toList();
        List<Named<String>> manifests = new ArrayList<>();
        int start = 0;
        for (int end = 0; end < lines.size(); end++) {
            if (BOUNDARY.matcher(lines.get(end)).matches()) {
                String block = String.join("\n", lines.subList(start, end)).stripIndent() + "\n";
                if (API_VERSION.matcher(block).find()) {
                    manifests.add(Named.of(page + ":" + (start + 1), block));
                }
                start = end + 1;
            }
        }
        return manifests;
    }
}
