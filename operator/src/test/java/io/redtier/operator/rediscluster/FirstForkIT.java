package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.RedisContainer;
import io.redtier.testredis.Slow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** The first replica of a Redis node whose memory limit has no room for a fork. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class FirstForkIT {

    private static final String SPEC = """
            mode: %s
            version: "7.0"
            memory: {maxMemoryPercentOfLimit: %s, policy: noeviction}
            resources: {limits: {memory: %s}}
            """;
    private static final String SENTINEL = "Sentinel\nreplicas: 1\nsentinel: {replicas: 1, quorum: 1}";

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void aConversionResizesTheOnlyCopyBeforeItAddsAReplica() {
        try (ClusterUnderTest shop = new ClusterUnderTest(
                kubernetes, "fork-resize", SPEC.formatted("Standalone", 75, "64Mi") + MaintenanceIT.closed())) {
            Pod first = fill(shop);

            shop.apply(SPEC.formatted(SENTINEL, 40, "256Mi") + MaintenanceIT.closed());

            eventually("the replica exists").until(() -> shop.pods(Labels.REDIS).size(), count -> count == 2);
            Pod resized = shop.client().resource(first).get();
            assertThat(resized.getMetadata().getUid())
                    .isEqualTo(first.getMetadata().getUid());
            assertThat(RedisContainer.memoryLimit(resized).orElseThrow().longValue())
                    .isEqualTo(256L << 20);

            shop.apply(SPEC.formatted(SENTINEL, 40, "256Mi"));
            shop.awaitApplied();
            assertThat(shop.client().resource(first).get().getMetadata().getUid())
                    .isNotEqualTo(first.getMetadata().getUid());
            try (Jedis redis = shop.connect("shop")) {
                assertThat(redis.dbSize()).isEqualTo(9000);
            }
        }
    }

    @Test
    @Slow
    void theFirstReplicasOfShardsWaitForAnApproval() {
        String shards = "Cluster\nshards: 3\nreplicas: ";
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, "fork-shards", SPEC.formatted(shards + 0, 75, "64Mi"))) {
            fill(shop);

            shop.apply(SPEC.formatted(shards + 1, 75, "64Mi") + "config: {min-replicas-to-write: \"1\"}\n");

            eventually("the replicas wait")
                    .failFast(
                            "replicas were added", () -> shop.pods(Labels.REDIS).size() > 3)
                    .until(
                            () -> shop.condition("ConfigurationApplied")
                                    .orElseThrow()
                                    .getReason(),
                            "MemoryNeedsApproval"::equals);
            try (Jedis redis = shop.connectTo(shop.status().getNodes().get(0))) {
                assertThat(redis.set("{b}1", "accepted")).isEqualTo("OK");
            }
            String message =
                    shop.condition("ConfigurationApplied").orElseThrow().getMessage();
            shop.annotate("redtier.io/approve", message.substring(message.lastIndexOf('=') + 1));
            shop.awaitApplied();
            assertThat(shop.pods(Labels.REDIS)).hasSize(6);
        }
    }

    /** Writes 36 MB to the first shard, and returns a pod. */
    private static Pod fill(ClusterUnderTest shop) {
        shop.awaitHealthy();
        shop.awaitApplied();
        try (Jedis redis = shop.connectTo(shop.status().getNodes().get(0))) {
            redis.eval("for i = 1, 9000 do redis.call('SET', KEYS[1] .. i, string.rep('x', 4000)) end", 1, "{b}");
        }
        return shop.pods(Labels.REDIS).get(0);
    }
}
