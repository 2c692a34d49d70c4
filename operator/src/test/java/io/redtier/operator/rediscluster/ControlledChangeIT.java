package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Changes that replace pods, with a client that writes all the while. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class ControlledChangeIT {

    /** Every pod is stopped, started, synced and found by the sentinels again, one after the other. */
    private static final Duration ROLL = LIMIT.multipliedBy(2);

    private static final String SENTINEL = """
            mode: Sentinel
            version: "7.0"
            replicas: 2
            sentinel: {downAfter: 5s, failoverTimeout: 10s}
            memory: {maxMemory: 64Mi, policy: noeviction}
            config: {min-replicas-to-write: "1"}
            """;
    private static final String CLUSTER = """
            mode: Cluster
            version: "7.0"
            shards: 3
            replicas: 1
            memory: {maxMemory: 64Mi, policy: noeviction}
            """;
    private static final String STANDALONE = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 64Mi, policy: noeviction}
            persistence: {mode: AppendOnly, size: 100Mi, reclaimPolicy: Delete}
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    @Slow
    void anUpgradeOfModeSentinelLosesNothingAndAClientWithRetriesSeesNoError() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "upgrade", SENTINEL)) {
            shop.awaitHealthy();
            String primary = shop.status().getCurrentPrimary();
            try (WritingApp app = WritingApp.startWithFixedBinding(shop)) {
                shop.apply(SENTINEL.replace("\"7.0\"", "\"7.0.15\""));

                awaitImage(shop, "redis:7.0.15");
                shop.awaitHealthy();

                app.awaitNothingLost();
                app.assertNoErrors();
            }
            assertThat(shop.status().getCurrentPrimary()).isNotEqualTo(primary);
            awaitReplicasToWrite(shop, "1");
            shop.awaitCondition("ConfigurationApplied", "True", "Applied");
            shop.awaitEvents("PodRestarted", "PlannedFailover", "PrimaryChanged");
            assertThat(shop.events()).doesNotContain("RedundancyLost", "RolloutStalled");
        }
    }

    @Test
    @Slow
    void anUpgradeOfModeStandaloneLosesNothingAndAClientWithRetriesSeesNoError() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "upgrade-one", STANDALONE)) {
            shop.awaitHealthy();
            try (WritingApp app = WritingApp.startWithFixedBinding(shop)) {
                shop.apply(STANDALONE.replace("\"7.0\"", "\"7.0.15\""));

                awaitImage(shop, "redis:7.0.15");
                shop.awaitHealthy();

                app.awaitNothingLost();
                app.assertNoErrors();
            }
        }
    }

    @Test
    @Slow
    void anUpgradeOfModeClusterLosesNothingAndAClientWithRetriesSeesNoError() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "upgrade-shards", CLUSTER)) {
            shop.awaitHealthy();
            try (WritingApp app = WritingApp.ofShards(shop).start()) {
                shop.apply(CLUSTER.replace("\"7.0\"", "\"7.0.15\""));

                awaitImage(shop, "redis:7.0.15");
                shop.awaitHealthy();
                app.awaitNothingLost();
                app.assertNoErrors();
            }
        }
    }

    @Test
    void aWrongImageStopsAfterTheFirstPodAndThePreviousOneIsRestored() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "wrong-image", SENTINEL)) {
            shop.awaitHealthy();
            Map<String, String> before = uids(shop);
            try (WritingApp app = WritingApp.startWithFixedBinding(shop)) {
                shop.apply(SENTINEL.replace("version: \"7.0\"", "image: example.com/nothing:1"));

                shop.awaitCondition("ConfigurationApplied", "False", "RolloutFailed");
                assertThat(shop.condition("ConfigurationApplied"))
                        .get()
                        .extracting(Condition::getMessage)
                        .asString()
                        .contains("shop-sentinel-2", "example.com/nothing:1", "redtier.io/approve=");
                shop.awaitEvents("RolloutFailed");
                awaitImage(shop, "redis:7.0");
                shop.awaitHealthy();

                Map<String, String> after = uids(shop);
                assertThat(after.keySet()).isEqualTo(before.keySet());
                assertThat(before.keySet().stream()
                                .filter(pod -> !before.get(pod).equals(after.get(pod)))
                                .toList())
                        .as("pods that were made anew")
                        .containsExactly("shop-sentinel-2");

                shop.apply(SENTINEL);
                shop.awaitCondition("ConfigurationApplied", "True", "Applied");
                app.awaitNothingLost();
                app.assertNoErrors();
            }
            assertThat(uids(shop).keySet()).isEqualTo(before.keySet());
        }
    }

    /** A planned failover demands more of the old primary for a while. */
    private static void awaitReplicasToWrite(ClusterUnderTest shop, String count) {
        eventually("all nodes of " + shop.namespace() + " demand what the spec says")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .untilAsserted(
                        () -> assertThat(shop.status().getNodes()).hasSize(3).allSatisfy(node -> {
                            try (Jedis jedis = shop.connectTo(node)) {
                                assertThat(jedis.configGet("min-replicas-to-write"))
                                        .containsValue(count);
                            }
                        }));
    }

    private static List<Pod> pods(ClusterUnderTest shop) {
        return Stream.of(Labels.REDIS, Labels.SENTINEL)
                .flatMap(component -> shop.pods(component).stream())
                .toList();
    }

    private static Map<String, String> uids(ClusterUnderTest shop) {
        return pods(shop).stream()
                .map(Pod::getMetadata)
                .collect(Collectors.toMap(pod -> pod.getName(), pod -> pod.getUid()));
    }

    private static void awaitImage(ClusterUnderTest shop, String image) {
        Function<Pod, String> imageOf =
                pod -> pod.getSpec().getContainers().get(0).getImage();
        eventually("all pods of " + shop.namespace() + " run " + image)
                .atMost(ROLL)
                .untilAsserted(() -> assertThat(pods(shop))
                        .as("%s", shop.status().getConditions())
                        .isNotEmpty()
                        .extracting(imageOf)
                        .containsOnly(image));
    }
}
