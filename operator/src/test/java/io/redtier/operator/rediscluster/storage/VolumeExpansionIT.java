package io.redtier.operator.rediscluster.storage;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** A RedisCluster whose volumes are to be larger. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class VolumeExpansionIT {

    private static final String SPEC = """
            mode: %s
            version: "7.0"
            replicas: %s
            memory: {maxMemory: %s}
            persistence: {mode: AppendOnly, size: %s, storageClassName: %s, reclaimPolicy: Delete}
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    private static String replicated(int replicas, String size) {
        return SPEC.formatted("Sentinel", replicas, "64Mi", size, "standard");
    }

    private static String alone(String memory, String size) {
        return SPEC.formatted("Standalone", 0, memory, size, "limited");
    }

    private static List<Quantity> capacities(ClusterUnderTest shop) {
        return shop.client().persistentVolumeClaims().inNamespace(shop.namespace()).list().getItems().stream()
                .map(claim -> claim.getStatus().getCapacity().get("storage"))
                .toList();
    }

    @Test
    void volumesGrowWhileThePodsRunAndThoseOfNewPodsFollow() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "grow", replicated(1, "100Mi"))) {
            shop.awaitHealthy();
            List<String> before = uids(shop);
            shop.apply(replicated(1, "200Mi"));
            eventually("both volumes are larger").untilAsserted(() -> assertThat(capacities(shop))
                    .containsExactly(new Quantity("200Mi"), new Quantity("200Mi")));
            shop.awaitCondition("ConfigurationApplied", "True", "Applied");
            assertThat(uids(shop)).isEqualTo(before);

            shop.apply(replicated(2, "200Mi"));
            eventually("so is that of a new pod")
                    .untilAsserted(() -> assertThat(capacities(shop)).hasSize(3).containsOnly(new Quantity("200Mi")));
        }
    }

    private static List<String> uids(ClusterUnderTest shop) {
        return shop.pods("redis").stream()
                .map(pod -> pod.getMetadata().getUid())
                .sorted()
                .toList();
    }

    @Test
    void aStorageClassThatCanNotGrowIsNamedAndHoldsUpNothingElse() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "fixed", alone("16Mi", "64Mi"))) {
            shop.awaitHealthy();
            shop.apply(alone("24Mi", "128Mi"));
            shop.awaitCondition("ConfigurationApplied", "False", "VolumesNotResized");
            assertThat(shop.condition("ConfigurationApplied").orElseThrow().getMessage())
                    .contains("persistentvolumeclaims \"data-shop-0\" is forbidden", "allowVolumeExpansion: true");
            try (Jedis jedis = shop.connect("shop")) {
                eventually("the rest of the change is in force")
                        .untilAsserted(() ->
                                assertThat(jedis.configGet("maxmemory")).containsValue(Integer.toString(24 << 20)));
            }
        }
    }
}
