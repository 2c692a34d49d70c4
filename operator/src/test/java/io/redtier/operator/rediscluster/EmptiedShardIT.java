package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import jakarta.inject.Inject;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** The loss of all copies of a shard on real Redis. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class EmptiedShardIT {

    private static final String SPEC = """
            version: "7.0"
            replicas: 1
            memory: {maxMemory: 32Mi, policy: noeviction}
            """;

    EmbeddedCluster kubernetes;

    @Inject
    MeterRegistry registry;

    @Test
    void reportsTheDeletionOfBothPodsInSentinelMode() {
        loseAShard("emptied-sentinel", SPEC + "mode: Sentinel\n", "Redis has returned empty");
    }

    @Test
    @Slow
    void reportsTheDeletionOfBothPodsOfAShardInClusterMode() {
        loseAShard("emptied-shard", SPEC + "mode: Cluster\nshards: 3\n", "have returned empty");
    }

    private void loseAShard(String namespace, String spec, String finding) {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, namespace, spec)) {
            shop.awaitHealthy();
            List<NodeStatus> shard = shop.status().getNodes().stream()
                    .filter(node -> node.getShard() == null || node.getShard() == 0)
                    .toList();
            fill(shop, shard);
            // The reconciliation that applies this change also observes the keys.
            shop.apply(spec + "commonMetadata: {labels: {filled: \"true\"}}\n");
            shop.awaitApplied();
            assertThat(losses(shop)).isZero();

            deleteTogether(shop, shard);

            eventually().untilAsserted(() -> assertThat(shop.warnings())
                    .anySatisfy(warning -> assertThat(warning).contains("WritesDiscarded", finding, "held 10 keys")));
            assertThat(losses(shop)).isPositive();
        }
    }

    /** Keeps the new pods from starting until the old pods are gone. Otherwise a new pod could copy a terminating primary. */
    private void deleteTogether(ClusterUnderTest shop, List<NodeStatus> shard) {
        List<Pod> deleted = shop.pods(Labels.REDIS).stream()
                .filter(pod -> shard.stream()
                        .anyMatch(node -> node.getPod().equals(pod.getMetadata().getName())))
                .toList();
        setUnschedulable(true);
        try {
            deleted.forEach(pod -> shop.client().resource(pod).delete());
            eventually().untilAsserted(() -> assertThat(shop.pods(Labels.REDIS))
                    .map(pod -> pod.getMetadata().getUid())
                    .doesNotContainAnyElementsOf(deleted.stream()
                            .map(pod -> pod.getMetadata().getUid())
                            .toList()));
        } finally {
            setUnschedulable(false);
        }
    }

    private void setUnschedulable(boolean value) {
        kubernetes
                .client()
                .nodes()
                .resources()
                .forEach(node -> node.patch(
                        PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"unschedulable\": " + value + "}}"));
    }

    /** The hash tag is in slot 3300, which belongs to the first shard. */
    private static void fill(ClusterUnderTest shop, List<NodeStatus> shard) {
        NodeStatus primary = shard.stream()
                .filter(node -> node.getRole() == NodeRole.Primary)
                .findFirst()
                .orElseThrow();
        try (Jedis redis = shop.connectTo(primary)) {
            for (int i = 0; i < 10; i++) {
                redis.set("{b}" + i, "value");
            }
        }
    }

    private double losses(ClusterUnderTest shop) {
        return registry.get("redtier.rediscluster.discarded.histories")
                .tag("namespace", shop.namespace())
                .counter()
                .count();
    }
}
