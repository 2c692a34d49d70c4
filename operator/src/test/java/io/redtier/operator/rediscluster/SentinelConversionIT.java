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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The change of a running RedisCluster from Standalone to Sentinel mode. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class SentinelConversionIT {

    private static final String COMMON = "version: \"7.0\"\nmemory: {maxMemory: 64Mi}\n";
    private static final String SENTINEL = "mode: Sentinel\nreplicas: 1\nsentinel: {replicas: 1, quorum: 1}\n";

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void aCacheKeepsItsKeysItsServiceAndItsCredentials() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "convert", COMMON + "mode: Standalone\n")) {
            shop.awaitHealthy();
            String address = shop.address("shop");
            String uri = shop.binding().get("uri");
            try (WritingApp app = WritingApp.startWithFixedBinding(shop)) {
                shop.apply(COMMON + SENTINEL);
                shop.awaitApplied();
                app.awaitNothingLost();
                app.assertNoErrors();
            }

            assertThat(shop.status().getReadyReplicas()).isEqualTo(1);
            assertThat(shop.status().getEndpoints().getSentinel()).isNotNull();
            assertThat(shop.address("shop")).isEqualTo(address);
            assertThat(shop.binding()).containsEntry("uri", uri).containsEntry("mode", "Sentinel");
            assertThat(shop.events()).contains("PlannedFailover").doesNotContain("CacheLost", "WritesDiscarded");
            shop.awaitCondition("IsolationFencing", "True", "Enabled");
        }
    }

    @Test
    @Slow
    void outsideTheMaintenanceWindowOnlyTheFirstPodKeepsTheStandaloneTemplate() {
        String common = COMMON + MaintenanceIT.closed();
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "convert-later", common + "mode: Standalone\n")) {
            shop.awaitHealthy();

            shop.apply(common + SENTINEL);
            shop.awaitCondition("ConfigurationApplied", "False", "MaintenancePending");
            eventually("the replica is in sync")
                    .until(() -> shop.status().getReadyReplicas(), Integer.valueOf(1)::equals);

            assertThat(shop.pods(Labels.REDIS))
                    .filteredOn(pod -> pod.getSpec().getContainers().get(0).getLifecycle() != null)
                    .extracting(pod -> pod.getMetadata().getName())
                    .containsExactly("shop-1");
        }
    }

    @Test
    @Slow
    void aCrashWithTlsAndAVolumeLosesNothing() {
        String common = COMMON + "tls: {enabled: true}\nconfig: {appendfsync: always}\n"
                + "persistence: {mode: AppendOnly, size: 100Mi, reclaimPolicy: Delete}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "convert-tls", common + "mode: Standalone\n")) {
            shop.awaitHealthy();
            shop.write(100, 0);

            shop.apply(common + SENTINEL);
            shop.awaitCondition("ConfigurationApplied", "False", "ChangingMode");
            shop.kill("shop-0");

            shop.awaitApplied();
            assertThat(shop.status().getNodes()).hasSize(2);
            shop.awaitData(100);
        }
    }
}
