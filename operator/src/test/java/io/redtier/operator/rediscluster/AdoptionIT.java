package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A RedisCluster is deleted with {@code --cascade=orphan} and applied again. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class AdoptionIT {

    private static final String SPEC = """
            version: "7.0"
            memory: {maxMemory: 64Mi, policy: noeviction}
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void adoptsTheOnlyCopyWithoutARestartOnceTheModeMatches() {
        String spec = SPEC + "mode: Standalone\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "adopt-standalone", spec)) {
            shop.awaitHealthy();
            shop.write(20, 0);
            Map<String, String> binding = shop.binding();
            String password = shop.administratorPassword();
            List<String> pods = podUids(shop);

            delete(shop, DeletionPropagation.ORPHAN);
            shop.apply(SPEC + "mode: Cluster\nshards: 3\n");
            shop.awaitCondition("Ready", "False", "AdoptionBlocked");
            assertThat(shop.condition("Ready").orElseThrow().getMessage()).contains("spec.mode: Standalone");
            delete(shop, DeletionPropagation.BACKGROUND);
            shop.apply(spec);

            shop.awaitHealthy();
            shop.awaitData(20);
            shop.awaitEvents("Adopted");
            assertThat(podUids(shop)).isEqualTo(pods);
            assertThat(shop.binding()).isEqualTo(binding);
            assertThat(shop.administratorPassword()).isEqualTo(password);
        }
    }

    @Test
    @Slow
    void theServiceFollowsAFailoverAfterTheAdoption() {
        String spec = SPEC + "mode: Sentinel\nreplicas: 1\nauth: {enabled: false}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "adopt-sentinel", spec)) {
            shop.awaitHealthy();
            shop.write(20, 1);
            String primary = shop.status().getCurrentPrimary();
            List<String> pods = podUids(shop);

            delete(shop, DeletionPropagation.ORPHAN);
            shop.apply(spec);
            shop.awaitHealthy();
            shop.kill(primary);

            eventually("the Service selects the other pod")
                    .until(() -> shop.role(primary.equals("shop-0") ? "shop-1" : "shop-0"), Labels.PRIMARY::equals);
            shop.awaitHealthy();
            shop.awaitData(20);
            shop.write(30, 1);
            assertThat(podUids(shop)).isEqualTo(pods);
        }
    }

    private static void delete(ClusterUnderTest shop, DeletionPropagation propagation) {
        Resource<RedisCluster> cluster = shop.client()
                .resources(RedisCluster.class)
                .inNamespace(shop.namespace())
                .withName("shop");
        cluster.withPropagationPolicy(propagation).delete();
        eventually("the RedisCluster is gone").until(() -> cluster.get() == null);
    }

    static List<String> podUids(ClusterUnderTest shop) {
        return Stream.concat(shop.pods(Labels.REDIS).stream(), shop.pods(Labels.SENTINEL).stream())
                .map(Pod::getMetadata)
                .map(metadata -> metadata.getUid())
                .sorted()
                .toList();
    }
}
