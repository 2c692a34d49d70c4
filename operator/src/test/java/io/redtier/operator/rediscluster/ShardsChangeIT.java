package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.util.List;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.ClusterPipeline;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/** The number of shards changes while a client writes. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class ShardsChangeIT {

    private static final Logger LOG = Logger.getLogger(ShardsChangeIT.class);
    private static final Duration RESHARDING = LIMIT.multipliedBy(3);
    /** The node timeout is far above what a busy machine lets a node wait: no failover but those that are meant. */
    private static final String SPEC = """
            mode: Cluster
            version: "7.0"
            shards: 3
            replicas: 1
            cluster: {nodeTimeout: 10s}
            memory: {maxMemory: 64Mi, policy: noeviction}
            """;

    EmbeddedCluster kubernetes;

    @Test
    void aSourceThatIsKilledHalfWayAndASpecThatIsTakenBackLoseNothing() {
        String four = SPEC.replace("shards: 3", "shards: 4");
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "interrupted", SPEC)) {
            shop.awaitHealthy();
            WritingApp before = WritingApp.ofShards(shop);
            fill(shop, 60_000);
            before.write(500, 1);
            long keys = keys(shop);

            shop.apply(four);
            shop.kill(sourceOnceSlotsMove(shop).getPod());
            awaitShards(shop, 4, 8);
            assertThat(keys(shop)).isEqualTo(keys);
            before.awaitNothingLost();

            shop.apply(SPEC);
            sourceOnceSlotsMove(shop);
            shop.apply(four); // before it is done
            awaitShards(shop, 4, 8);
            assertThat(keys(shop)).isEqualTo(keys);
            before.awaitNothingLost();
        }
    }

    @Test
    @Slow
    void podsThatFindNoMachineCanBeTakenBackThoughDataIsOnDisk() {
        kubernetes.client().resource("""
                        apiVersion: storage.k8s.io/v1
                        kind: StorageClass
                        metadata: {name: late}
                        provisioner: example.com/late
                        volumeBindingMode: WaitForFirstConsumer
                        """).create();
        String spec =
                SPEC + "persistence: {mode: Snapshot, size: 100Mi, storageClassName: late, reclaimPolicy: Delete}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "no-room", spec)) {
            shop.awaitHealthy();
            cordon(true);
            shop.apply(spec.replace("replicas: 1", "replicas: 2"));
            eventually("three pods more, and no machine for them")
                    .atMost(RESHARDING)
                    .until(() -> shop.pods(Labels.REDIS).size(), count -> count == 9);

            shop.apply(spec);

            awaitShards(shop, 3, 6);
        } finally {
            cordon(false);
        }
    }

    private void cordon(boolean cordoned) {
        kubernetes
                .client()
                .nodes()
                .resources()
                .forEach(node -> node.edit(latest -> {
                    latest.getSpec().setUnschedulable(cordoned);
                    return latest;
                }));
    }

    @Test
    @Slow
    void fewerShardsThanTheDataNeedsAreRefusedAndSaidWhy() {
        String tight = SPEC.replace("shards: 3", "shards: 4")
                .replace("replicas: 1", "replicas: 0")
                .replace("64Mi", "8Mi");
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "tight", tight)) {
            shop.awaitHealthy();
            try (RedisClusterClient client = WritingApp.shardsClient(shop)) {
                for (int i = 0; i < 180; i++) {
                    client.set("key-" + i, "x".repeat(100_000));
                }
            }

            shop.apply(tight.replace("shards: 4", "shards: 3"));

            shop.awaitCondition("Degraded", "True", "ScaleInRefused");
            assertThat(shop.condition("Degraded").orElseThrow().getMessage()).contains("does not fit into 3 primaries");
            assertThat(shop.status().getNodes()).allMatch(node -> node.getSlots() != null);
            shop.apply(tight);
            shop.awaitHealthy();
        }
    }

    private static void awaitShards(ClusterUnderTest shop, int shards, int pods) {
        eventually(shards + " shards own all slots in " + shop.namespace())
                .atMost(RESHARDING)
                .untilAsserted(() -> {
                    List<Integer> sizes = sizes(shop);
                    assertThat(sizes).hasSize(shards);
                    assertThat(sizes.get(shards - 1) - sizes.get(0)).isLessThanOrEqualTo(1);
                    assertThat(shop.pods(Labels.REDIS)).hasSize(pods);
                    assertThat(shop.status().getPhase())
                            .as("%s", shop.status().getConditions())
                            .hasToString("Ready");
                });
    }

    private static List<Integer> sizes(ClusterUnderTest shop) {
        return primaries(shop).stream()
                .map(node -> Slots.parseAll(node.getSlots()).count())
                .sorted()
                .toList();
    }

    private static List<NodeStatus> primaries(ClusterUnderTest shop) {
        return shop.status().getNodes().stream()
                .filter(node -> node.getSlots() != null)
                .toList();
    }

    private static NodeStatus sourceOnceSlotsMove(ClusterUnderTest shop) {
        String plan = eventually("slots move in " + shop.namespace())
                .atMost(RESHARDING)
                .pollInterval(Duration.ofMillis(50))
                .until(
                        () -> shop.status().getPlan().stream()
                                .map(step -> step.getStep())
                                .filter(step -> step.startsWith("MoveSlots"))
                                .findFirst()
                                .orElse(""),
                        step -> !step.isEmpty());
        LOG.infof("while it moves: %s", plan);
        return primaries(shop).stream()
                .filter(node -> plan.contains(" from " + node.getPod() + " "))
                .findFirst()
                .orElseThrow();
    }

    private static void fill(ClusterUnderTest shop, int count) {
        try (RedisClusterClient client = WritingApp.shardsClient(shop)) {
            for (int chunk = 0; chunk < count; chunk += 5000) {
                try (ClusterPipeline pipeline = client.pipelined()) {
                    for (int i = chunk; i < chunk + 5000; i++) {
                        pipeline.set("filler-" + i, "value-" + i);
                    }
                }
            }
        }
    }

    private static long keys(ClusterUnderTest shop) {
        return primaries(shop).stream()
                .mapToLong(node -> {
                    try (Jedis jedis = shop.connectTo(node)) {
                        return jedis.dbSize();
                    }
                })
                .sum();
    }
}
