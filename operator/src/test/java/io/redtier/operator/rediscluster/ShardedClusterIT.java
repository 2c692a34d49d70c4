package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Three primaries with a replica each, with real Redis, through the worst that happens to them daily. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class ShardedClusterIT {

    private static final String SPEC = """
            mode: Cluster
            version: "7.0"
            shards: 3
            replicas: 1
            cluster: {nodeTimeout: 2s}
            memory: {maxMemory: 64Mi, policy: noeviction}
            """;

    private static final Duration FAILOVER = Duration.ofSeconds(6);

    EmbeddedCluster kubernetes;

    @Test
    void itFormsServesEverySlotSurvivesAKilledPrimaryAndGivesUpItsReplicas() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "sharded", SPEC)) {
            shop.awaitHealthy();
            assertThat(shop.status().getSlotsAssigned()).isEqualTo(16384);
            assertThat(shop.status().getPrimaries()).isEqualTo(3);
            assertThat(shop.status().getEndpoints().getCluster()).isEqualTo("shop.sharded.svc:6379");
            shop.awaitSelected(1); // of one shard, as spec.replicas
            assertThatTheCopiesOfAShardAreInDifferentZones(shop);
            shop.awaitEvents("FormedCluster", "SlotsAssigned", "Ready");

            WritingApp writes = WritingApp.ofShards(shop);
            writes.write(300, 1);
            NodeStatus killed = primaries(shop).get(0);
            shop.kill(killed.getPod());
            eventually("another pod owns the slots of the one that was killed")
                    .untilAsserted(() -> assertThat(primaries(shop))
                            .filteredOn(node -> killed.getSlots().equals(node.getSlots()))
                            .extracting(NodeStatus::getPod)
                            .hasSize(1)
                            .doesNotContain(killed.getPod()));

            shop.awaitHealthy();
            writes.awaitNothingLost();
            writes.write(300, 1);
            writes.awaitNothingLost();
            shop.awaitEvents("PrimaryChanged");
            assertThatAFailoverByHandShows(shop);

            shop.apply(SPEC.replace("replicas: 1", "replicas: 0")); // a pod that goes owns slots now
            eventually("only as many pods are left as there are primaries")
                    .untilAsserted(() -> assertThat(shop.pods(Labels.REDIS)).hasSize(3));
            shop.awaitHealthy();
            writes.awaitNothingLost();
            shop.awaitEvents("FailoverStarted");
        }
    }

    /** The pods do not say where they are, as before Kubernetes 1.35. */
    private static void assertThatTheCopiesOfAShardAreInDifferentZones(ClusterUnderTest shop) {
        Map<String, String> zones = shop.client().nodes().list().getItems().stream()
                .map(Node::getMetadata)
                .collect(Collectors.toMap(
                        node -> node.getName(), node -> node.getLabels().get(Labels.ZONE)));
        assertThat(shop.pods(Labels.REDIS))
                .noneMatch(pod -> pod.getMetadata().getLabels().containsKey(Labels.ZONE));
        Map<String, Set<String>> byShard = shop.pods(Labels.REDIS).stream()
                .collect(Collectors.groupingBy(
                        pod -> pod.getMetadata().getLabels().get(Labels.SHARD),
                        Collectors.mapping(pod -> zones.get(pod.getSpec().getNodeName()), Collectors.toSet())));
        assertThat(byShard.values()).hasSize(3).allMatch(copies -> copies.size() == 2);
    }

    /** Nothing of it changes in Kubernetes, and Redis Cluster tells nobody: the nodes are asked. */
    private static void assertThatAFailoverByHandShows(ClusterUnderTest shop) {
        // The last one, so that a pod that goes later owns slots then.
        NodeStatus replica = shop.status().getNodes().stream()
                .filter(node -> node.getRole() == NodeRole.Replica)
                .reduce((one, next) -> next)
                .orElseThrow();
        long[] asked = {0};
        eventually(replica.getPod() + " has taken over")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> {
                    try (Jedis jedis = shop.connectTo(replica)) {
                        boolean leads = jedis.info("replication").contains("role:master");
                        // One that is asked for again within 5 s begins anew.
                        if (!leads && System.nanoTime() - asked[0] > FAILOVER.toNanos()) {
                            jedis.clusterFailover();
                            asked[0] = System.nanoTime();
                        }
                        return leads;
                    }
                });
        eventually("the status shows " + replica.getPod() + " as a primary")
                .untilAsserted(() ->
                        assertThat(primaries(shop)).map(NodeStatus::getPod).contains(replica.getPod()));
        shop.awaitHealthy();
    }

    @Test
    @Slow
    void allPodsDeletedAtOnceComeBackOnNewAddressesWithTheirData() {
        String persistent = SPEC + "persistence: {mode: AppendOnly, size: 100Mi, reclaimPolicy: Delete}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "reshuffled", persistent)) {
            shop.awaitHealthy();
            WritingApp writes = WritingApp.ofShards(shop);
            writes.write(300, 1);
            Set<String> before = addresses(shop);

            shop.pods(Labels.REDIS).forEach(pod -> shop.client().resource(pod).delete());
            eventually("every pod is a new one")
                    .untilAsserted(() ->
                            assertThat(addresses(shop)).hasSize(before.size()).doesNotContainAnyElementsOf(before));

            shop.awaitHealthy();
            writes.awaitNothingLost();
        }
    }

    private static List<NodeStatus> primaries(ClusterUnderTest shop) {
        return shop.status().getNodes().stream()
                .filter(node -> node.getRole() == NodeRole.Primary && node.getSlots() != null)
                .toList();
    }

    private static Set<String> addresses(ClusterUnderTest shop) {
        return shop.pods(Labels.REDIS).stream()
                .map(pod -> pod.getStatus().getPodIP() == null
                        ? "none"
                        : pod.getStatus().getPodIP())
                .collect(Collectors.toSet());
    }
}
