package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What is left of a RedisCluster that is deleted. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class DeletionIT {

    /** Kubernetes kills a container that does not end by itself in this time. */
    private static final Duration GRACE = Duration.ofSeconds(60);

    private static final String SPEC = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 64Mi}
            persistence: {mode: AppendOnly, size: 100Mi, reclaimPolicy: Delete}
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    @Slow
    void nothingIsLeftWhereVolumesAreToGoThoughRedisIsSilent() {
        ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "delete", SPEC);
        shop.awaitHealthy();
        assertThat(shop.claims()).hasSize(1);
        kubernetes.faults().freeze(shop.namespace(), "shop-0");

        delete(shop);

        eventually("the RedisCluster, everything of it and its volumes are gone")
                .atMost(GRACE.plus(LIMIT))
                .untilAsserted(() -> assertThat(Stream.concat(left(shop), shop.claims().stream()))
                        .extracting(object ->
                                object.getKind() + " " + object.getMetadata().getName())
                        .isEmpty());
    }

    @Test
    void aNodeThatWaitsForAFailoverEndsWhenItIsToldTo() {
        String spec = """
                mode: Sentinel
                version: "7.0"
                replicas: 1
                sentinel: {downAfter: 5m}
                memory: {maxMemory: 64Mi}
                """;
        ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "waits", spec);
        shop.awaitHealthy();
        String primary = shop.status().getCurrentPrimary();
        // Otherwise the operator lowers downAfter, and the wait is over too soon.
        shop.apply(spec + "paused: true\n");
        shop.awaitCondition("Progressing", "False", "Paused");
        kubernetes.processes(shop.namespace(), primary).forEach(ProcessHandle::destroyForcibly);
        eventually("the primary has come back and waits for its replica to be promoted")
                .ignoreExceptionsInstanceOf(KubernetesClientException.class) // there may be no log yet
                .until(
                        () -> shop.client()
                                .pods()
                                .inNamespace(shop.namespace())
                                .withName(primary)
                                .getLog(),
                        log -> log.contains("waiting for them to promote a replica"));

        delete(shop);

        await("no pod is left before Kubernetes would kill it")
                .atMost(GRACE.dividedBy(2))
                .until(() -> shop.client()
                        .pods()
                        .inNamespace(shop.namespace())
                        .list()
                        .getItems()
                        .isEmpty());
    }

    private static void delete(ClusterUnderTest shop) {
        shop.client()
                .resources(RedisCluster.class)
                .inNamespace(shop.namespace())
                .withName("shop")
                .delete();
    }

    private static Stream<? extends HasMetadata> left(ClusterUnderTest shop) {
        KubernetesClient client = shop.client();
        String namespace = shop.namespace();
        return Stream.of(
                        client.resources(RedisCluster.class)
                                .inNamespace(namespace)
                                .list()
                                .getItems(),
                        client.apps()
                                .statefulSets()
                                .inNamespace(namespace)
                                .list()
                                .getItems(),
                        client.pods().inNamespace(namespace).list().getItems(),
                        client.services().inNamespace(namespace).list().getItems(),
                        client.configMaps().inNamespace(namespace).list().getItems().stream()
                                .filter(map -> !map.getMetadata().getName().startsWith("kube-"))
                                .toList(),
                        client.secrets().inNamespace(namespace).list().getItems(),
                        client.policy()
                                .v1()
                                .podDisruptionBudget()
                                .inNamespace(namespace)
                                .list()
                                .getItems())
                .flatMap(List::stream);
    }
}
