package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** One edit takes replicas away and needs new pods, of nodes that keep everything in memory, while a client writes. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class SeveralChangesIT {

    private static final Duration ROLL = LIMIT.multipliedBy(2);
    private static final Pattern APPROVAL = Pattern.compile("redtier\\.io/approve=([0-9a-f]+)");

    private static final String CLUSTER = """
            mode: Cluster
            version: "7.0"
            shards: 3
            replicas: %s
            memory: {maxMemory: 64Mi, policy: noeviction}
            resources: {limits: {memory: %sMi}}
            """;
    private static final String SENTINEL = """
            mode: Sentinel
            version: "7.0"
            replicas: %s
            sentinel: {downAfter: 5s, failoverTimeout: 10s}
            memory: {maxMemory: 64Mi, policy: noeviction}
            resources: {limits: {memory: %sMi}}
            """;
    private static final String STANDALONE = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 64Mi, policy: noeviction}
            resources: {limits: {memory: %sMi}}
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    @Slow
    void replicasOfModeClusterGoWhenTheirPrimariesHaveBeenReplaced() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "edit-shards", CLUSTER.formatted(1, 160))) {
            shop.awaitHealthy();
            try (WritingApp app = WritingApp.ofShards(shop).start()) {
                shop.apply(CLUSTER.formatted(0, 128));

                awaitPods(shop, 3, "128Mi");
                shop.awaitHealthy();
                app.awaitNothingLost();

                shop.apply(CLUSTER.formatted(0, 112));
                shop.awaitCondition("ConfigurationApplied", "False", "RestartNeedsApproval");
                app.awaitNothingLost();
            }
        }
    }

    @Test
    @Slow
    void aReplicaOfModeSentinelGoesAndTheOtherOneTakesOver() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "edit-sentinel", SENTINEL.formatted(2, 160))) {
            shop.awaitHealthy();
            try (WritingApp app = WritingApp.startWithFixedBinding(shop)) {
                shop.apply(SENTINEL.formatted(1, 128));

                awaitPods(shop, 2, "128Mi");
                shop.awaitHealthy();
                app.awaitNothingLost();
                app.assertNoErrors();
            }
        }
    }

    @Test
    void theOnlyNodeIsRestartedWhenAPersonGivesItsKeysUp() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "edit-one", STANDALONE.formatted(160))) {
            shop.awaitHealthy();
            shop.apply(STANDALONE.formatted(144));
            awaitPods(shop, 1, "144Mi");
            shop.awaitHealthy();
            shop.write(100, 0);

            shop.apply(STANDALONE.formatted(128));
            shop.awaitCondition("ConfigurationApplied", "False", "RestartNeedsApproval");
            shop.awaitEvents("RestartNeedsApproval");
            shop.awaitData(100);

            Matcher id = APPROVAL.matcher(shop.condition("ConfigurationApplied")
                    .map(Condition::getMessage)
                    .orElseThrow());
            assertThat(id.find()).isTrue();
            shop.client()
                    .resources(RedisCluster.class)
                    .inNamespace(shop.namespace())
                    .withName("shop")
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\": {\"annotations\": {\"redtier.io/approve\": \"" + id.group(1) + "\"}}}");
            awaitPods(shop, 1, "128Mi");
            shop.awaitCondition("ConfigurationApplied", "True", "Applied");
            try (Jedis jedis = shop.connect("shop")) {
                assertThat(jedis.dbSize()).isZero();
            }
        }
    }

    private static void awaitPods(ClusterUnderTest shop, int count, String memory) {
        eventually(count + " data pods with " + memory).atMost(ROLL).untilAsserted(() -> assertThat(
                        shop.pods(Labels.REDIS))
                .as("%s", shop.status().getConditions())
                .hasSize(count)
                .extracting(SeveralChangesIT::memory)
                .containsOnly(memory));
    }

    private static String memory(Pod pod) {
        return pod.getSpec()
                .getContainers()
                .get(0)
                .getResources()
                .getLimits()
                .get("memory")
                .toString();
    }
}
