package io.redtier.manifests.check;

import static io.redtier.manifests.check.ManualPage.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.manifests.read.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code kubectl redtier check} on each page's manifests, with the Redis that the page defines or links. */
class ManualManifestsTest {

    private static final String SHOP = "[shop.yaml](../crds/examples/shop.yaml)";

    private static final String POLICY = """
            apiVersion: redtier.io/v1
            kind: CachePolicy
            metadata: {name: %s}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: catalog}]
              keyPrefix: "guide:"
              %s
            """;

    static List<String> pages() throws IOException {
        try (Stream<Path> files = Files.list(ROOT.resolve("docs"))) {
            Stream<String> manual = files.map(file -> "docs/" + file.getFileName());
            return Stream.concat(manual, Stream.of("README.md", "CHANGELOG.md", "sample-app/README.md"))
                    .filter(name -> name.endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void pagePassesTheCheck(String page) throws IOException {
        assertThat(ManualPage.read(page).problems())
                .as("%s, which must define each Redis of its policies or link to its YAML file", page)
                .isEmpty();
    }

    @Test
    void aPolicyNeedsARedisThatThePageDefinesOrLinks() throws IOException {
        String policy = POLICY.formatted("guide", "locks: {stock: {lease: 10s}}");

        assertThat(problems("", policy)).singleElement().asString().contains("manual/guide.md:7", "shop/shop");
        assertThat(problems(SHOP, policy)).isEmpty();
    }

    @Test
    void aPolicyMayUseTheRedisClusterOfALinkedPage() throws IOException {
        String policy = POLICY.formatted("guide", "queues: {mails: {}}").replace("shop", "jobs");

        assertThat(problems("[RedisCluster `jobs`](../docs/locks-and-queues.md)", policy))
                .isEmpty();
        assertThat(problems("[queues](../docs/locks-and-queues.md)", policy)).isNotEmpty();
    }

    @Test
    void rejectsAQueueOnALinkedRedisWithoutPersistence() throws IOException {
        String policy = POLICY.formatted("guide", "queues: {mails: {}}");

        assertThat(problems(SHOP, policy)).singleElement().asString().contains("loses jobs");
    }

    @Test
    void aPolicyMayReplaceALinkedPolicyButNotConflictWithIt() throws IOException {
        String cache = "caches: {products: {ttl: 1h}}";

        assertThat(problems(SHOP, POLICY.formatted("catalog", cache))).isEmpty();
        assertThat(problems(SHOP, POLICY.formatted("guide", cache))).anyMatch(problem -> problem.contains("products"));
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
        "/spec/resources/limits/memory, 2Gi",
        "/spec/persistence/mode, AppendOnly",
        "/spec/scheduling/node/spread, Required",
        "/spec/tls/enabled, true",
        "/spec/backup/destination/s3/secretRef/name, backup-login"
    })
    void productionManifestProtectsItsData(String field, String value) throws Exception {
        List<Manifest> found = ManualPage.read("docs/production.md").manifests();

        assertThat(found).hasSize(1);
        assertThat(found.get(0).json().at(field).asText()).isEqualTo(value);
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

        assertThat(new ManualPage("page", page).manifests())
                .extracting(Manifest::place)
                .containsExactly("page:5", "page:8", "page:11");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"replics: 1 | replics", "replicas: -1 | spec.replicas", "mode: Cluster | mode"})
    void rejectsUnknownInvalidAndDuplicateFields(String field, String message) throws IOException {
        String manifest = """
                apiVersion: redtier.io/v1alpha1
                kind: RedisCluster
                metadata: {name: shop}
                spec: {mode: Standalone, memory: {maxMemory: 64Mi}, %s}
                """.formatted(field);

        assertThat(problems("", manifest)).anyMatch(problem -> problem.contains(message));
    }

    private static List<String> problems(String text, String manifest) throws IOException {
        return new ManualPage("manual/guide.md", text + "\n```yaml\n" + manifest + "```\n").problems();
    }
}
