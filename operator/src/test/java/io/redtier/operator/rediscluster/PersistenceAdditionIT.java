package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** The edit that adds persistence to a running RedisCluster. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class PersistenceAdditionIT {

    private static final String COMMON = "version: \"7.0\"\nmemory: {maxMemory: 16Mi}\n";
    private static final String STANDALONE = COMMON + "mode: Standalone\n";
    private static final String SENTINEL = COMMON + "mode: Sentinel\nreplicas: 1\nsentinel: {replicas: 1, quorum: 1}\n";
    private static final String APPEND_ONLY = "persistence: {mode: AppendOnly, size: 64Mi}\n";
    private static final String SNAPSHOT = "persistence: {mode: Snapshot, size: 64Mi}\n";
    private static final String UNKNOWN_CLASS = "persistence: {mode: AppendOnly, size: 64Mi, storageClassName: fsat}\n";

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void standaloneModeWaitsForAnApprovalAndKeepsItsDataWithAReplica() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "persist", STANDALONE)) {
            shop.awaitHealthy();
            shop.write(100, 0);
            String uri = shop.binding().get("uri");

            shop.apply(STANDALONE + APPEND_ONLY);
            shop.awaitCondition("ConfigurationApplied", "False", "RestartNeedsApproval");
            shop.awaitCondition("VolumesDurable", "False", "AddingPersistence");
            assertThat(shop.condition("ConfigurationApplied").orElseThrow().getMessage())
                    .contains("set mode: Sentinel and replicas: 1");
            assertThat(shop.status().getPersistence()).isEqualTo(PersistenceMode.None);

            try (WritingApp app = WritingApp.startWithFixedBinding(shop)) {
                shop.apply(SENTINEL + APPEND_ONLY);
                awaitPersistence(shop, PersistenceMode.AppendOnly);
                app.awaitNothingLost();
            }
            assertThat(shop.binding()).containsEntry("uri", uri);
            assertThat(shop.events()).doesNotContain("CacheLost", "WritesDiscarded", "AppendOnlyDisabled");
            assertThatThrownBy(() -> shop.apply(SENTINEL)).hasMessageContaining("persistence can be added, but not");

            replaceAllPods(shop);
            shop.awaitData(100);
        }
    }

    @Test
    @Slow
    void anApprovedRestartStartsEmptyOnAVolume() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "persist-approved", STANDALONE)) {
            shop.awaitHealthy();
            shop.write(100, 0);
            shop.apply(STANDALONE + SNAPSHOT);
            shop.awaitCondition("ConfigurationApplied", "False", "RestartNeedsApproval");
            try (Jedis redis = shop.connect("shop")) {
                assertThat(redis.configGet("save")).containsEntry("save", "");
            }

            shop.annotate(
                    "redtier.io/approve",
                    shop.status().getPendingApprovals().getFirst().getId());

            awaitPersistence(shop, PersistenceMode.Snapshot);
            shop.write(10, 0);
            replaceAllPods(shop);
            shop.awaitData(10);
        }
    }

    @Test
    @Slow
    void clusterModeKeepsItsKeysAlthoughItsStatefulSetIsMissing() {
        String shards = COMMON + "mode: Cluster\nshards: 3\nreplicas: 1\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "persist-shards", shards)) {
            shop.awaitHealthy();
            try (WritingApp app = WritingApp.ofShards(shop).start()) {
                shop.apply(shards + SNAPSHOT);
                eventually("the first claim exists").until(() -> !shop.claims().isEmpty());
                // This is the state that an operator leaves if it is killed while it replaces the StatefulSet.
                shop.client()
                        .apps()
                        .statefulSets()
                        .inNamespace(shop.namespace())
                        .withName("shop")
                        .withPropagationPolicy(DeletionPropagation.ORPHAN)
                        .delete();
                awaitPersistence(shop, PersistenceMode.Snapshot);
                app.awaitNothingLost();
            }
            assertThat(shop.claims()).hasSize(6);
        }
    }

    @Test
    @Slow
    void anEditWhoseClaimsNeverBindIsUndoneAndLaterCorrected() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "persist-undo", SENTINEL)) {
            shop.awaitHealthy();
            shop.write(100, 1);
            String primary = shop.status().getCurrentPrimary();
            String uid = uidOf(shop, primary);

            shop.apply(SENTINEL + UNKNOWN_CLASS);
            awaitPendingReplica(shop);
            shop.apply(SENTINEL);
            shop.awaitApplied();
            shop.awaitData(100);
            assertThat(uidOf(shop, primary)).isEqualTo(uid);
            eventually("the unbound claims are deleted").until(shop::claims, List::isEmpty);

            shop.apply(SENTINEL + UNKNOWN_CLASS);
            awaitPendingReplica(shop);
            shop.apply(SENTINEL + APPEND_ONLY);
            awaitPersistence(shop, PersistenceMode.AppendOnly);
            shop.awaitData(100);
        }
    }

    @Test
    @Slow
    void aPodThatRestartsOutsideTheMaintenanceWindowWritesNoFile() {
        String closed = STANDALONE + MaintenanceIT.closed();
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "persist-later", closed)) {
            shop.awaitHealthy();
            shop.apply(closed + APPEND_ONLY);
            shop.awaitCondition("ConfigurationApplied", "False", "MaintenancePending");

            replaceAllPods(shop);

            try (Jedis redis = shop.connect("shop")) {
                assertThat(redis.configGet("appendonly")).containsEntry("appendonly", "no");
            }
            assertThat(shop.claims()).isEmpty();
            assertThat(shop.status().getPersistence()).isEqualTo(PersistenceMode.None);
        }
    }

    @Test
    @Slow
    void theVolumesOfAnEarlierRedisClusterAreNotOverwritten() {
        try (ClusterUnderTest earlier = new ClusterUnderTest(kubernetes, "persist-kept", STANDALONE + APPEND_ONLY)) {
            earlier.awaitHealthy();
            earlier.write(10, 0);
        }
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "persist-kept", SENTINEL)) {
            shop.awaitHealthy();
            shop.apply(SENTINEL + APPEND_ONLY);
            shop.awaitCondition("ConfigurationApplied", "False", "VolumesOfAnotherCluster");
        }
        try (ClusterUnderTest again = new ClusterUnderTest(kubernetes, "persist-kept", STANDALONE + APPEND_ONLY)) {
            again.awaitHealthy();
            again.awaitData(10);
        }
    }

    private static void awaitPersistence(ClusterUnderTest shop, PersistenceMode mode) {
        shop.awaitApplied();
        eventually("persistence is in effect").until(() -> shop.status().getPersistence(), mode::equals);
        assertThat(shop.condition("VolumesDurable")).isEmpty();
    }

    private static void awaitPendingReplica(ClusterUnderTest shop) {
        eventually("a replica waits for its volume").until(() -> shop.pods(Labels.REDIS).stream()
                .anyMatch(pod -> !Readiness.isPodReady(pod)
                        && pod.getSpec().getVolumes().stream()
                                .anyMatch(volume -> volume.getPersistentVolumeClaim() != null)));
    }

    private static void replaceAllPods(ClusterUnderTest shop) {
        List<Pod> old = shop.pods(Labels.REDIS);
        List<String> uids = old.stream().map(pod -> pod.getMetadata().getUid()).toList();
        old.forEach(pod -> shop.client().resource(pod).delete());
        eventually("the pods are replaced").untilAsserted(() -> assertThat(shop.pods(Labels.REDIS))
                .hasSameSizeAs(old)
                .allMatch(pod -> !uids.contains(pod.getMetadata().getUid()) && Readiness.isPodReady(pod)));
    }

    private static String uidOf(ClusterUnderTest shop, String pod) {
        return shop.client()
                .pods()
                .inNamespace(shop.namespace())
                .withName(pod)
                .require()
                .getMetadata()
                .getUid();
    }
}
