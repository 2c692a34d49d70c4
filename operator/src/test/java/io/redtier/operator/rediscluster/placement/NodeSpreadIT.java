package io.redtier.operator.rediscluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;

/** All machines but one are drained, and pods move back when they return. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
@Slow
class NodeSpreadIT {

    EmbeddedCluster kubernetes;

    @Test
    void whatADrainHasLeftOnOneNodeMovesApartAgain() {
        List<String> nodes = kubernetes.client().nodes().list().getItems().stream()
                .map(node -> node.getMetadata().getName())
                .toList();
        String last = nodes.get(0);
        List<String> drained = nodes.subList(1, nodes.size());
        drained.forEach(node -> unschedulable(node, true));
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "one-machine", """
                mode: Sentinel
                version: "7.0"
                replicas: 1
                memory: {maxMemory: 64Mi}
                """)) {
            shop.awaitHealthy();
            shop.awaitCondition("PodsSpread", "False", "OneNode");
            assertThat(shop.condition("PodsSpread").orElseThrow().getMessage())
                    .startsWith("all copies and all sentinels on node " + last)
                    .contains("at least 3 Kubernetes nodes");
            String primary = shop.status().getCurrentPrimary();

            drained.forEach(node -> unschedulable(node, false));

            shop.awaitCondition("PodsSpread", "True", "SeveralNodes");
            shop.awaitHealthy();
            assertThat(shop.status().getCurrentPrimary())
                    .as("nobody had to fail over")
                    .isEqualTo(primary);
        } finally {
            drained.forEach(node -> unschedulable(node, false));
        }
    }

    private void unschedulable(String name, boolean value) {
        kubernetes.client().nodes().withName(name).edit((Node node) -> {
            node.getSpec().setUnschedulable(value);
            return node;
        });
    }
}
