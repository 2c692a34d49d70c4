package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.status.Conditions;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Every file of crds/examples comes to life as it is, where there are its namespaces and workloads, and the Secrets that its
 * comments say how to make. No fault happens here; the arena is where there are three nodes.
 */
@ExtendWith(Arena.Provider.class)
class ExamplesIT {

    private static final Path FOLDER = Path.of("../crds/examples");

    /** The examples of {@code test --versions}. ExamplesTogetherMockTest covers the policies of the others. */
    private static final Set<String> QUICK = Set.of("shop.yaml", "rediscluster-openshift.yaml");

    private static final Pattern SECRET =
            Pattern.compile("(?m)^# +kubectl create secret generic (\\S+) -n (\\S+) --from-literal=(\\S+)=<password>$");

    private static final Pattern ALLOWED =
            Pattern.compile("(?m)^# +kubectl label secret (.+) -n \\S+ redtier.io/use=allowed$");

    private final KubernetesClient client;

    ExamplesIT(Arena arena) {
        this.client = arena.kubernetes().client();
    }

    @Test
    @Slow
    @NeedsServers
    void isReadyAsItIs() throws IOException {
        List<List<HasMetadata>> examples = new ArrayList<>();
        for (Path file : files()) {
            String text = Files.readString(file);
            if (text.contains("server: Valkey") && !ServerLine.VALKEY_9_1.isHere() && !ServerLine.VALKEY_8_0.isHere()) {
                continue; // The machine has none; ./redtier test fetches it on Debian.
            }
            if (text.contains("kind: ExternalRedis\n")) {
                continue; // Its Redis is somebody else's: ExternalRedisIT has one.
            }
            if (text.contains("kind: RedisBackup\n")) {
                continue; // Another image makes it: BackupIT has one.
            }
            examples.add(objects(text));
            prepare(text);
        }
        List<RedisCluster> clusters = examples.stream()
                .flatMap(example -> of(RedisCluster.class, example))
                .toList();
        int published = 0;
        // One after the other: all at once would take a larger machine.
        for (RedisCluster cluster : clusters) {
            client.resource(cluster).create();
            try {
                awaitReady(cluster);
                for (List<HasMetadata> example : examples) {
                    published += publish(example, cluster);
                }
            } finally {
                client.resource(cluster).delete();
                awaitGone(cluster);
            }
        }
        assertThat(published)
                .as("policies that were published")
                .isEqualTo(examples.stream().mapToInt(List::size).sum() - clusters.size());
    }

    /**
     * Those of an example that name this RedisCluster, and no others meanwhile: several are about the same limit of the
     * same workload.
     */
    private int publish(List<HasMetadata> example, RedisCluster cluster) {
        List<CustomResource<?, ? extends PolicyStatus>> policies = new ArrayList<>();
        of(CachePolicy.class, example)
                .filter(policy -> policy.getSpec().getClusterRef().getName().equals(name(cluster)))
                .forEach(policies::add);
        of(RateLimitPolicy.class, example)
                .filter(policy -> policy.getSpec().getClusterRef().getName().equals(name(cluster)))
                .forEach(policies::add);
        policies.forEach(policy -> client.resource(policy).create());
        policies.forEach(this::awaitPublished);
        policies.forEach(policy -> client.resource(policy).delete());
        return policies.size();
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.filter(file ->
                            Tier.isFull() || QUICK.contains(file.getFileName().toString()))
                    .sorted()
                    .toList();
        }
    }

    private static List<HasMetadata> objects(String yaml) {
        return Stream.of(yaml.split("(?m)^---$"))
                .map(document -> {
                    GenericKubernetesResource any = Serialization.unmarshal(document, GenericKubernetesResource.class);
                    Class<? extends HasMetadata> type = Stream.of(
                                    RedisCluster.class, CachePolicy.class, RateLimitPolicy.class)
                            .filter(known -> known.getSimpleName().equals(any.getKind()))
                            .findFirst()
                            .orElseThrow();
                    return (HasMetadata) Serialization.unmarshal(document, type);
                })
                .toList();
    }

    private static <T extends HasMetadata> Stream<T> of(Class<T> type, List<HasMetadata> example) {
        return example.stream().filter(type::isInstance).map(type::cast);
    }

    private void prepare(String example) {
        for (HasMetadata object : objects(example)) {
            apply("""
                    apiVersion: v1
                    kind: Namespace
                    metadata: {name: %s, labels: {redtier.io/tier: shared}}
                    """, object.getMetadata().getNamespace());
            Stream.concat(
                            of(CachePolicy.class, List.of(object))
                                    .map(policy -> policy.getSpec().getTargetRefs()),
                            of(RateLimitPolicy.class, List.of(object))
                                    .map(policy -> policy.getSpec().getTargetRefs()))
                    .flatMap(List::stream)
                    .forEach(target ->
                            apply("""
                            apiVersion: apps/v1
                            kind: Deployment
                            metadata: {name: %1$s, namespace: %2$s}
                            spec:
                              selector: {matchLabels: {app: %1$s}}
                              template:
                                metadata: {labels: {app: %1$s}}
                                spec: {containers: [{name: app, image: "redis:7.0"}]}
                            """, target.getName(), object.getMetadata().getNamespace()));
        }
        Set<String> allowed = ALLOWED.matcher(example)
                .results()
                .flatMap(labelled -> Stream.of(labelled.group(1).split(" ")))
                .collect(Collectors.toSet());
        SECRET.matcher(example)
                .results()
                .forEach(secret -> apply(
                        """
                apiVersion: v1
                kind: Secret
                metadata: {name: %s, namespace: %s, labels: {%s}}
                stringData: {%s: a-password-of-enough-letters}
                """,
                        secret.group(1),
                        secret.group(2),
                        allowed.contains(secret.group(1)) ? "redtier.io/use: allowed" : "",
                        secret.group(3)));
    }

    private void apply(String yaml, Object... values) {
        client.resource(yaml.formatted(values)).serverSideApply();
    }

    private void awaitReady(RedisCluster example) {
        eventually(example.getKind() + " " + name(example) + " is Ready and has its users")
                .untilAsserted(() -> {
                    RedisCluster now = client.resource(example).get();
                    assertThat(now.getStatus()).isNotNull();
                    assertThat(now.getStatus().getPhase())
                            .as("%s", now.getStatus().getConditions())
                            .hasToString("Ready");
                    assertThat(Conditions.find(now.getStatus().getConditions(), "UsersApplied"))
                            .get()
                            .returns("True", Condition::getStatus);
                });
    }

    /** Nobody reports that it has loaded the policy, for no such app runs here. */
    private void awaitPublished(CustomResource<?, ? extends PolicyStatus> example) {
        eventually(example.getKind() + " " + name(example) + " is published").untilAsserted(() -> {
            List<Condition> conditions = Optional.ofNullable(
                            client.resource(example).get().getStatus())
                    .map(PolicyStatus::getConditions)
                    .orElse(List.of());
            assertThat(conditions)
                    .extracting(Condition::getType, Condition::getReason)
                    .as("%s", conditions)
                    .contains(tuple("Accepted", "Accepted"))
                    .containsAnyOf(tuple("Enforced", "NotReported"), tuple("Enforced", "CredentialsReady"));
        });
    }

    private void awaitGone(RedisCluster cluster) {
        eventually("the pods of " + name(cluster) + " are gone").until(() -> client.pods()
                .inNamespace(cluster.getMetadata().getNamespace())
                .withLabel("redtier.io/cluster", cluster.getMetadata().getName())
                .list()
                .getItems()
                .isEmpty());
    }

    private static String name(HasMetadata object) {
        return object.getMetadata().getName();
    }
}
