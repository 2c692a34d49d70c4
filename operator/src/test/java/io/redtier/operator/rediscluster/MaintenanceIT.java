package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.Phase;
import io.redtier.crds.rediscluster.PlannedStep;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.testredis.Slow;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** {@code spec.maintenanceWindow}: what disrupts clients waits until it opens, and nothing else does. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class MaintenanceIT {

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    @Slow
    void anotherImageWaitsWhileRepairsAndSettingsDoNot() {
        String spec = """
                mode: Sentinel
                replicas: 1
                version: "7.0"
                memory: {maxMemory: 64Mi}
                """ + closed();
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "maintenance", spec)) {
            shop.awaitHealthy();
            shop.awaitCondition("MaintenancePending", "False", "NothingWaits");

            shop.apply(spec.replace("7.0", "7.0.15").replace("64Mi", "32Mi"));
            shop.awaitCondition("MaintenancePending", "True", "Waiting");
            shop.awaitCondition("ConfigurationApplied", "False", "MaintenancePending");
            assertThat(shop.condition("MaintenancePending").orElseThrow().getMessage())
                    .contains(
                            "image redis:7.0.15 instead of redis:7.0",
                            "the maintenance window opens at ",
                            "redtier.io/maintain=");
            assertThat(shop.status().getPlan()).extracting(PlannedStep::getStep).contains("Restart the pods of shop");
            assertThat(shop.status().getPhase()).isEqualTo(Phase.Ready);
            eventually("a directive that needs no restart is set")
                    .until(() -> maxMemory(shop), String.valueOf(32 << 20)::equals);

            Pod lost = shop.pods(Labels.REDIS).get(0);
            shop.client().resource(lost).delete();
            eventually("a pod that is lost comes back as it was")
                    .until(() -> shop.pods(Labels.REDIS).stream().noneMatch(pod -> pod.getMetadata()
                                    .getUid()
                                    .equals(lost.getMetadata().getUid()))
                            && shop.pods(Labels.REDIS).size() == 2);
            shop.awaitHealthy();
            assertThat(images(shop)).containsOnly("redis:7.0");

            openNow(shop);
            eventually("what has waited is done")
                    .untilAsserted(() -> assertThat(images(shop)).hasSize(2).containsOnly("redis:7.0.15"));
            shop.awaitHealthy();
            shop.awaitCondition("MaintenancePending", "False", "NothingWaits");
            shop.awaitCondition("ConfigurationApplied", "True", "Applied");
        }
    }

    @Test
    @Slow
    void anotherNumberOfShardsWaits() {
        String spec = """
                mode: Cluster
                shards: 3
                version: "7.0"
                memory: {maxMemory: 64Mi}
                """ + closed();
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "maintenance-shards", spec)) {
            shop.awaitHealthy();

            shop.apply(spec.replace("shards: 3", "shards: 4"));
            shop.awaitCondition("MaintenancePending", "True", "Waiting");
            assertThat(shop.condition("MaintenancePending").orElseThrow().getMessage())
                    .contains("postponed: Change 3 shards to 4");
            assertThat(shop.pods(Labels.REDIS)).hasSize(3);

            openNow(shop);
            eventually("the fourth one has its share")
                    .until(() -> shop.status().getPrimaries() == 4
                            && shop.status().getPlan().isEmpty());
            shop.awaitHealthy();
        }
    }

    /** A window that opens in twelve hours. */
    static String closed() {
        int hour = Instant.now().atZone(ZoneOffset.UTC).plusHours(12).getHour();
        return "maintenanceWindow: {start: \"0 " + hour + " * * *\", duration: 30m}\n";
    }

    static void openNow(ClusterUnderTest shop) {
        shop.annotate(MaintenanceWindow.ANNOTATION, String.valueOf(Instant.now().getEpochSecond()));
    }

    private static List<String> images(ClusterUnderTest shop) {
        return shop.pods(Labels.REDIS).stream()
                .map(pod -> pod.getSpec().getContainers().get(0).getImage())
                .toList();
    }

    private static String maxMemory(ClusterUnderTest shop) {
        try (Jedis jedis = shop.connect("shop")) {
            return jedis.configGet("maxmemory").get("maxmemory");
        }
    }
}
