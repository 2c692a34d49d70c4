package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;

/** {@code spec.autoscaling} on a RedisCluster that works. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class AutoscalingIT {

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    @Slow
    void replicasFollowTheLoadUnlessSomebodyElseScalesThem() {
        String spec = """
                mode: Sentinel
                replicas: 1
                version: "7.0"
                memory: {maxMemory: 64Mi}
                autoscaling: {maxReplicas: 2, opsPerSecondPerNode: 1, dryRun: true}
                """;
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "autoscaling", spec)) {
            shop.awaitHealthy();
            shop.awaitCondition("AutoscalingActive", "False", "DryRun");
            eventually("it says what it would do")
                    .ignoreExceptionsInstanceOf(JedisException.class)
                    .until(() -> reads(shop)
                            && shop.condition("AutoscalingActive")
                                    .orElseThrow()
                                    .getMessage()
                                    .startsWith("2 replicas"));
            assertThat(shop.pods(Labels.REDIS)).hasSize(2);

            shop.apply(spec.replace(", dryRun: true", ""));
            eventually("there are two replicas")
                    .ignoreExceptionsInstanceOf(JedisException.class)
                    .until(() -> reads(shop) && shop.status().getReadyReplicas() == 2);
            assertThat(shop.status().getAutoscaling().getReplicas()).isEqualTo(2);
            shop.awaitHealthy();

            kubernetes.client().resource("""
                    apiVersion: autoscaling/v2
                    kind: HorizontalPodAutoscaler
                    metadata: {name: other, namespace: autoscaling}
                    spec:
                      maxReplicas: 3
                      scaleTargetRef: {apiVersion: redtier.io/v1alpha1, kind: RedisCluster, name: shop}
                    """).serverSideApply();
            shop.awaitCondition("AutoscalingActive", "False", "OtherAutoscaler");
        }
    }

    @Test
    @Slow
    void shardsComeWithTheDataAndGoWithIt() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "autoscaling-shards", """
                mode: Cluster
                shards: 3
                version: "7.0"
                memory: {maxMemory: 32Mi, policy: noeviction}
                autoscaling: {maxShards: 5, memoryPercent: 50, scaleInCooldown: 10s}
                """)) {
            shop.awaitHealthy();
            try (RedisClusterClient client = WritingApp.shardsClient(shop)) {
                String value = "x".repeat(100_000);
                for (int i = 0; i < 700; i++) {
                    client.set("key-" + i, value);
                }
                eventually("there are five shards")
                        .until(() -> shop.status().getPrimaries() == 5
                                && shop.status().getPlan().isEmpty());
                shop.awaitHealthy();
                for (int i = 0; i < 700; i++) {
                    assertThat(client.get("key-" + i)).isEqualTo(value);
                    client.del("key-" + i);
                }
            }
            eventually("there are three again")
                    .until(() -> shop.pods(Labels.REDIS).size(), count -> count == 3);
            shop.awaitHealthy();
        }
    }

    /** More from a replica than it is to answer. */
    private static boolean reads(ClusterUnderTest shop) {
        try (Jedis jedis = shop.connect("shop-read")) {
            IntStream.range(0, 100).forEach(i -> jedis.get("key-" + i));
        }
        return true;
    }
}
