package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.manifests.check.CheckOptions;
import io.redtier.manifests.check.ManifestCheck;
import io.redtier.manifests.check.Report;
import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.Manifest;
import io.redtier.manifests.read.ManifestReader;
import io.redtier.manifests.read.SourceFile;
import io.redtier.manifests.read.SourceFiles;
import io.redtier.manifests.render.LocalRedis;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Compares the verdicts and documents of {@code kubectl redtier check} and {@code render} with the running operator's. */
@ExtendWith(PolicyWorldExtension.class)
class OfflineVerdictsMockTest {

    private static final LocalRedis LOCAL = LocalRedis.parse("localhost");
    private static final Set<String> WARNING_CONDITIONS =
            Set.of("DoubtfulValues", "Suspended", "PathsNeverMatch", "CredentialsExposed");

    private final PolicyWorld world;
    private final Map<String, Integer> verdicts = new TreeMap<>();

    OfflineVerdictsMockTest(PolicyWorld world) {
        this.world = world;
    }

    @Test
    void aFewSeededSets() {
        compareSeeds(0, 6);
        assertThat(verdicts).containsKey("Accepted").hasSizeGreaterThan(2);
    }

    @Test
    @Slow(minutes = 10)
    void fiveHundredSeededSets() {
        compareSeeds(100, 100 + Integer.getInteger("offline.seeds", 500));
        System.out.println("verdicts: " + verdicts);
        assertThat(verdicts)
                .containsKeys(
                        "Accepted",
                        "Schema",
                        "Invalid",
                        "Conflicted",
                        "NotAllowed",
                        "UnsafeEviction",
                        "PersistenceRequired",
                        "TargetNotFound",
                        "ClusterNotFound");
    }

    @Test
    @Slow
    void theExamples() throws IOException {
        List<SourceFile> files = new ArrayList<>(
                new SourceFiles().add(Path.of("../crds/examples"), false).list());
        List<Manifest> examples = ManifestReader.read(files, "default").manifests();
        StringBuilder needed = new StringBuilder();
        examples.stream()
                .map(Manifest::namespace)
                .distinct()
                .forEach(namespace -> needed.append(
                        "{apiVersion: v1, kind: Namespace, metadata: {name: %s, labels: {redtier.io/tier: shared}}}\n---\n"
                                .formatted(namespace)));
        examples.stream()
                .flatMap(example -> example.json()
                        .at("/spec/targetRefs")
                        .valueStream()
                        .map(target -> target(
                                example.namespace(),
                                target.path("kind").asText(),
                                target.path("name").asText())))
                .distinct()
                .forEach(needed::append);
        files.add(0, file(needed.toString()));

        compare(files, create(files));
        assertThat(verdicts).containsOnlyKeys("Accepted");
    }

    private static String target(String namespace, String kind, String name) {
        String pod = "spec: {containers: [{name: app, image: none}]}";
        return kind.equals("Rollout")
                ? "{apiVersion: v1, kind: Pod, metadata: {namespace: %s, name: %s, labels: {app: %s}}, %s}\n---\n"
                        .formatted(namespace, name, name, pod)
                : """
                apiVersion: apps/v1
                kind: %s
                metadata: {namespace: %s, name: %s}
                spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, %s}}
                ---
                """.formatted(kind, namespace, name, pod);
    }

    private void compareSeeds(int from, int to) {
        SourceFile redis = file(SeededManifests.REDIS);
        if (world.client()
                        .namespaces()
                        .withName(SeededManifests.REDIS_NAMESPACE)
                        .get()
                == null) {
            world.objects().namespace(SeededManifests.REDIS_NAMESPACE, "");
            create(List.of(redis));
        }
        // The operator works on several sets while the test waits for the first.
        for (int batch = from; batch < to; batch += 10) {
            List<Runnable> comparisons = new ArrayList<>();
            for (int seed = batch; seed < Math.min(to, batch + 10); seed++) {
                SeededManifests set = new SeededManifests(seed);
                SourceFile own = file(set.surroundings() + String.join("---\n", set.policies()));
                List<Manifest> stored = create(List.of(own));
                comparisons.add(() -> compare(List.of(redis, own), stored));
            }
            comparisons.forEach(Runnable::run);
        }
    }

    private static SourceFile file(String yaml) {
        return new SourceFile("file", yaml.getBytes(StandardCharsets.UTF_8));
    }

    /** Creates the objects, the policies last, and returns the policies that the API server has accepted. */
    private List<Manifest> create(List<SourceFile> files) {
        List<Manifest> all = ManifestReader.read(files, "default").manifests();
        for (Manifest other :
                all.stream().filter(manifest -> !isPolicy(manifest)).toList()) {
            world.client().resource(generic(other)).create();
            if (other.kind().equals("RedisCluster")) {
                world.objects().secret(other.namespace(), other.name());
                world.objects()
                        .primary(other.namespace(), other.name(), world.redis().host());
            }
        }
        List<Manifest> stored = new ArrayList<>();
        for (Manifest policy :
                all.stream().filter(OfflineVerdictsMockTest::isPolicy).toList()) {
            try {
                world.client()
                        .resource(generic(policy))
                        .fieldValidation(FieldValidateable.Validation.STRICT)
                        .create();
                stored.add(policy);
            } catch (KubernetesClientException e) {
                assertThat(e.getCode()).as(e.getMessage()).isIn(400, 422);
                verdicts.merge("Schema", 1, Integer::sum);
            }
        }
        return stored;
    }

    private static boolean isPolicy(Manifest manifest) {
        return manifest.kind().endsWith("Policy");
    }

    private static GenericKubernetesResource generic(Manifest manifest) {
        return Serialization.unmarshal(manifest.json().toString(), GenericKubernetesResource.class);
    }

    private void compare(List<SourceFile> files, List<Manifest> policies) {
        Report report = ManifestCheck.of(files, new CheckOptions("default", true));
        for (Manifest policy : policies) {
            List<Finding> findings = report.findings().stream()
                    .filter(finding ->
                            (policy.kind() + " " + policy.namespace() + "/" + policy.name()).equals(finding.object()))
                    .map(OfflineVerdictsMockTest::asByTheOperator)
                    .toList();
            world.eventually("the same verdict on " + policy.json(), () -> compare(findings, status(policy)));
            verdicts.merge(condition(status(policy), "Accepted").getReason(), 1, Integer::sum);
        }
        List<String> namespaces =
                policies.stream().map(Manifest::namespace).distinct().toList();
        world.eventually("the same documents in " + namespaces, () -> assertThat(
                        namespaces.stream().flatMap(this::published).map(LOCAL::connect))
                .containsExactlyInAnyOrderElementsOf(
                        report.documents().stream().map(LOCAL::connect).toList()));
        policies.forEach(policy -> world.client().resource(generic(policy)).delete());
    }

    /** A quota on a Redis that evicts fails the check. The operator only warns, so that the limit stays in effect. */
    private static Finding asByTheOperator(Finding finding) {
        if (!finding.message().contains("may evict the usage of a quota")) {
            return finding;
        }
        assertThat(finding.isError()).isTrue();
        return new Finding(
                Finding.Severity.warning,
                finding.file(),
                finding.line(),
                finding.object(),
                "AcceptedWithWarning",
                finding.message());
    }

    private static void compare(List<Finding> findings, PolicyStatus status) {
        assertThat(status).isNotNull();
        Condition accepted = condition(status, "Accepted");
        List<Finding> errors = findings.stream().filter(Finding::isError).toList();
        if (accepted.getStatus().equals("True")) {
            assertThat(errors).isEmpty();
            List<String> parts = List.of(accepted.getMessage().split("; note: ", -1));
            assertConsistsOf(String.join("; ", parts.subList(1, parts.size())), findings, "Recommendation");
            assertConsistsOf(
                    parts.get(0).replaceFirst("^the policy is valid(; warning: )?", ""),
                    findings,
                    "AcceptedWithWarning");
        } else {
            assertThat(errors).map(Finding::reason).contains(accepted.getReason());
            List<String> reported = parts(accepted.getMessage()).toList();
            List<String> found =
                    errors.stream().flatMap(error -> parts(error.message())).toList();
            if (reported.getLast().matches("and [0-9]+ more")) {
                assertThat(found).containsAll(reported.subList(0, reported.size() - 1));
            } else {
                assertThat(found).hasSameElementsAs(reported);
            }
        }
        assertThat(findings.stream()
                        .filter(finding -> finding.severity() == Finding.Severity.warning)
                        .filter(finding ->
                                !Set.of("AcceptedWithWarning", "DuplicateKey").contains(finding.reason()))
                        .map(finding -> finding.reason() + ": " + finding.message()))
                .containsExactlyInAnyOrderElementsOf(status.getConditions().stream()
                        .filter(condition -> WARNING_CONDITIONS.contains(condition.getType()))
                        .map(condition -> condition.getReason() + ": " + condition.getMessage())
                        .toList());
    }

    /** The operator joins in one message what the check prints line by line. */
    private static void assertConsistsOf(String message, List<Finding> findings, String reason) {
        assertThat(findings.stream()
                        .filter(finding -> finding.reason().equals(reason))
                        .flatMap(finding -> parts(finding.message())))
                .hasSameElementsAs(parts(message).toList());
    }

    private static Stream<String> parts(String message) {
        return Stream.of(message.split("; ", -1)).filter(part -> !part.isEmpty());
    }

    private PolicyStatus status(Manifest policy) {
        Class<? extends HasMetadata> type =
                policy.kind().equals("CachePolicy") ? CachePolicy.class : RateLimitPolicy.class;
        HasMetadata stored = world.client()
                .resources(type)
                .inNamespace(policy.namespace())
                .withName(policy.name())
                .get();
        return (PolicyStatus) ((CustomResource<?, ?>) stored).getStatus();
    }

    private static Condition condition(PolicyStatus status, String type) {
        return status.getConditions().stream()
                .filter(condition -> condition.getType().equals(type))
                .findFirst()
                .orElseThrow();
    }

    private Stream<PolicyDocument> published(String namespace) {
        return world
                .client()
                .configMaps()
                .inNamespace(namespace)
                .withLabel("redtier.io/component", "policy")
                .list()
                .getItems()
                .stream()
                .map(map ->
                        PolicyDocuments.read(map.getData().get("policies.json").getBytes(StandardCharsets.UTF_8)));
    }
}
