package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.rollout.TemplateInputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The default limit of three rolling updates. The Kubernetes case {@code fleet-rollout} upgrades a real operator. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class FleetRolloutIT {

    private static final String PENDING = "FleetRolloutPending";
    private static final String SPEC = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 32Mi, policy: noeviction}
            """;

    /** The image of this version has no programs. */
    private static final String BROKEN = SPEC.replace("7.0", "7.0.99");

    private final List<ClusterUnderTest> shops = new ArrayList<>();

    EmbeddedCluster kubernetes;

    @AfterEach
    void deleteRedisClusters() {
        shops.forEach(shop -> setFinalizers(shop, List.of()));
        shops.forEach(ClusterUnderTest::close);
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void aBrokenTemplateStopsAfterThreeRedisClusters() {
        IntStream.range(0, 5).forEach(i -> shops.add(new ClusterUnderTest(kubernetes, "fleet-" + i, SPEC)));
        shops.forEach(ClusterUnderTest::awaitHealthy);
        List<ClusterUnderTest> first = shops.subList(0, 3);
        ClusterUnderTest windowed = shops.get(3);
        ClusterUnderTest onlyCopy = shops.get(4);
        onlyCopy.write(10, 0);

        changeAsOperator(windowed, BROKEN + "maintenanceWindow: {start: \"0 0 29 2 *\"}\n");
        changeAsOperator(onlyCopy, BROKEN);
        windowed.awaitCondition(PENDING, "True", "Postponed");
        onlyCopy.awaitCondition("ConfigurationApplied", "False", "RestartNeedsApproval");
        for (ClusterUnderTest shop : first) {
            // The rolling update lasts until the finalizer is removed.
            setFinalizers(shop, List.of("example.com/hold"));
            changeAsOperator(shop, BROKEN);
        }
        first.forEach(shop -> shop.awaitCondition(PENDING, "False", "RollingOut"));

        windowed.apply(BROKEN);
        String request =
                onlyCopy.condition("ConfigurationApplied").orElseThrow().getMessage();
        onlyCopy.annotate("redtier.io/approve", request.substring(request.lastIndexOf('=') + 1));
        windowed.awaitCondition(PENDING, "True", "Queued");
        onlyCopy.awaitCondition(PENDING, "True", "Queued");

        first.forEach(shop -> setFinalizers(shop, List.of()));
        first.forEach(shop -> shop.awaitCondition(PENDING, "True", "FleetRolloutFailed"));
        onlyCopy.awaitCondition(PENDING, "True", "FleetRolloutHalted");
        onlyCopy.awaitEvents("FleetRolloutQueued", "FleetRolloutHalted");
        onlyCopy.awaitData(10);
        assertThat(image(windowed)).isEqualTo("redis:7.0");

        windowed.apply(SPEC.replace("7.0", "7.0.15"));
        windowed.awaitApplied();
        assertThat(image(windowed)).as("a user's edit does not wait").isEqualTo("redis:7.0.15");
        first.forEach(ClusterUnderTest::awaitHealthy);
    }

    /** Leaves what an earlier operator would have left if it had built the running pods from {@code spec}. */
    private static void changeAsOperator(ClusterUnderTest shop, String spec) {
        pause(shop, spec);
        RedisCluster cluster = shop.client()
                .resources(RedisCluster.class)
                .inNamespace(shop.namespace())
                .withName("shop")
                .get();
        String inputs = TemplateInputs.ofRedis(cluster, NodeConfig.initial(cluster));
        patchMetadata(statefulSet(shop), Map.of("annotations", Map.of("redtier.io/template-inputs", inputs)));
        // Another reconciliation gives the operator's cache of StatefulSets the time to receive the annotation.
        pause(shop, spec + "config: {slowlog-max-len: \"9\"}\n");
        shop.apply(spec);
    }

    private static void pause(ClusterUnderTest shop, String spec) {
        long before = shop.status().getObservedGeneration();
        shop.apply(spec + "paused: true\n");
        eventually("the pause is observed").until(() -> shop.status().getObservedGeneration(), now -> now > before);
    }

    private static String image(ClusterUnderTest shop) {
        return statefulSet(shop)
                .get()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0)
                .getImage();
    }

    private static Resource<StatefulSet> statefulSet(ClusterUnderTest shop) {
        return shop.client().apps().statefulSets().inNamespace(shop.namespace()).withName("shop");
    }

    private static void setFinalizers(ClusterUnderTest shop, List<String> finalizers) {
        shop.pods(Labels.REDIS).stream()
                .filter(pod -> !pod.getMetadata().getFinalizers().equals(finalizers))
                .forEach(pod -> patchMetadata(shop.client().resource(pod), Map.of("finalizers", finalizers)));
    }

    private static void patchMetadata(Resource<?> object, Map<String, Object> metadata) {
        object.patch(PatchContext.of(PatchType.JSON_MERGE), Serialization.asJson(Map.of("metadata", metadata)));
    }
}
