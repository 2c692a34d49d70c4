package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Evicts Redis pods while all Kubernetes nodes are cordoned, so that no pod returns, as with local volumes. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class DrainIT {

    private static final String COMMON = """
            version: "7.0"
            memory: {maxMemory: 64Mi, policy: noeviction}
            persistence: {mode: AppendOnly, size: 100Mi, reclaimPolicy: Delete}
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void uncordon() {
        setUnschedulable(false);
    }

    @Test
    void primariesOfTwoShardsAreEvictedInTurnAndTheLastCopiesStay() {
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, "drain-shards", COMMON + "mode: Cluster\nshards: 3\nreplicas: 1\n")) {
            shop.awaitHealthy();
            WritingApp writes = WritingApp.ofShards(shop);
            writes.write(100, 1);
            List<String> primaries = pods(shop, NodeRole.Primary);
            List<String> replicas = pods(shop, NodeRole.Replica);
            setUnschedulable(true);

            evict(shop, primaries.get(0));
            awaitEvictable(shop, List.of(primaries.get(1), replicas.get(1), primaries.get(2), replicas.get(2)));
            evict(shop, primaries.get(1));
            awaitEvictable(shop, List.of(primaries.get(2), replicas.get(2)));
            writes.awaitNothingLost();
            // The pods that return could both join one shard, and then only this budget protects the other.
            eventually().untilAsserted(() -> assertThat(shop.pods(Labels.REDIS))
                    .filteredOn(pod -> Labels.LAST_COPY.equals(
                            pod.getMetadata().getLabels().get(Labels.BUDGET)))
                    .map(pod -> pod.getMetadata().getName())
                    .containsExactlyInAnyOrder(replicas.get(0), replicas.get(1)));
            awaitEvictable(shop, List.of(primaries.get(2), replicas.get(2)));

            uncordon();
            shop.awaitHealthy();
            awaitEvictable(
                    shop, Stream.concat(primaries.stream(), replicas.stream()).toList());
            eventually().untilAsserted(() -> assertThat(shop.client()
                            .resources(PodDisruptionBudget.class)
                            .inNamespace(shop.namespace())
                            .list()
                            .getItems())
                    .hasSize(1));
        }
    }

    @Test
    @Slow
    void twoOfThreeCopiesAreEvictedInSentinelMode() {
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, "drain-sentinel", COMMON + "mode: Sentinel\nreplicas: 2\n")) {
            shop.awaitHealthy();
            shop.write(100, 2);
            String primary = shop.status().getCurrentPrimary();
            List<String> replicas = pods(shop, NodeRole.Replica);
            setUnschedulable(true);

            evict(shop, replicas.get(0));
            evict(shop, primary);
            eventually().until(() -> shop.status().getCurrentPrimary(), replicas.get(1)::equals);
            eventually().during(Duration.ofSeconds(20)).until(() -> !tryEviction(shop, replicas.get(1), true));

            uncordon();
            shop.awaitHealthy();
            shop.awaitData(100);
        }
    }

    /** Returns the pods with a role, in the order of their shards. */
    private static List<String> pods(ClusterUnderTest shop, NodeRole role) {
        return shop.status().getNodes().stream()
                .filter(node -> node.getRole() == role)
                .sorted(Comparator.comparing(node -> Objects.requireNonNullElse(node.getShard(), 0)))
                .map(NodeStatus::getPod)
                .toList();
    }

    private static void awaitEvictable(ClusterUnderTest shop, List<String> expected) {
        eventually().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> assertThat(shop.pods(Labels.REDIS).stream()
                        .filter(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion())
                        .map(pod -> pod.getMetadata().getName())
                        .filter(pod -> tryEviction(shop, pod, true)))
                .containsExactlyInAnyOrderElementsOf(expected));
    }

    private static void evict(ClusterUnderTest shop, String pod) {
        eventually("the eviction of " + pod).until(() -> tryEviction(shop, pod, false));
    }

    private static boolean tryEviction(ClusterUnderTest shop, String pod, boolean dryRun) {
        // The client would repeat a rejected eviction for a long time.
        return shop.client()
                .newClient(new RequestConfigBuilder(
                                shop.client().getConfiguration().getRequestConfig())
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .adapt(KubernetesClient.class)
                .pods()
                .inNamespace(shop.namespace())
                .withName(pod)
                .evict(new EvictionBuilder()
                        .withNewMetadata()
                        .withName(pod)
                        .withNamespace(shop.namespace())
                        .endMetadata()
                        .withDeleteOptions(new DeleteOptionsBuilder()
                                .withDryRun(dryRun ? List.of("All") : List.of())
                                .build())
                        .build());
    }

    private void setUnschedulable(boolean value) {
        kubernetes
                .client()
                .nodes()
                .resources()
                .forEach(node -> node.patch(
                        PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"unschedulable\": " + value + "}}"));
    }
}
