package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RecoveryStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.testredis.Slow;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Automatic recovery on real Redis, after so many pods hang that no failover is possible. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class AutoRecoveryIT {

    private static final String CACHE = """
            version: "7.0"
            replicas: 1
            memory: {maxMemory: 32Mi, policy: allkeys-lru}
            """;
    private static final String RECOVERY = "autoRecovery: {after: 10s}\n";

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void electsAReplicaOnceTheFieldIsSet() {
        String spec = CACHE + "mode: Sentinel\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "recovery-sentinel", spec)) {
            shop.awaitHealthy();
            shop.write(10, 1);
            shop.annotate(ClusterSpec.APPROVE, "0123456789");
            List<String> uids = uids(shop);
            String primary = shop.status().getCurrentPrimary();

            whileFrozen(shop, List.of("shop-sentinel-1", "shop-sentinel-2", primary), () -> {
                eventually("the status mentions the field").untilAsserted(() -> assertThat(
                                shop.condition("Degraded").orElseThrow().getMessage())
                        .contains("spec.autoRecovery"));
                assertThat(shop.status().getLastRecovery()).isNull();

                shop.apply(spec + RECOVERY);

                assertThat(awaitRecovery(shop).getDiscards()).contains(primary);
                try (Jedis redis = shop.connect("shop")) {
                    redis.set("key-10", "value-10");
                }
            });

            RecoveryStatus record = shop.status().getLastRecovery();
            shop.awaitHealthy();
            shop.awaitApplied();
            shop.awaitData(11);
            assertThat(shop.status().getLastRecovery()).isEqualTo(record);
            assertThat(shop.status().getAcceptedApproval()).isNull();
            assertThat(uids(shop)).hasSameElementsAs(uids);
        }
    }

    @Test
    @Slow
    void recordsAnAdministratorsApprovalSoThatCachesArePurged() {
        String spec = CACHE + "mode: Sentinel\nautoRecovery: {after: 1h}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "recovery-approved", spec)) {
            shop.awaitHealthy();
            shop.write(10, 1);
            String primary = shop.status().getCurrentPrimary();

            whileFrozen(shop, List.of("shop-sentinel-1", "shop-sentinel-2", primary), () -> {
                String id = eventually("an approval is offered")
                        .until(() -> shop.status().getPendingApprovals(), Objects::nonNull)
                        .get(0)
                        .getId();

                shop.annotate(ClusterSpec.APPROVE, id);

                shop.awaitCondition("Ready", "True", "Serving");
                eventually().untilAsserted(() -> assertThat(shop.status().getLastRecovery())
                        .isNotNull()
                        .returns(id, RecoveryStatus::getId)
                        .doesNotReturn(null, RecoveryStatus::getCompletionTime));
                assertThat(shop.events()).doesNotContain("RecoveryApproved");
            });
        }
    }

    @Test
    @Slow
    void takesOverTwoShards() {
        String spec = CACHE + "mode: Cluster\nshards: 3\n" + RECOVERY;
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "recovery-shards", spec)) {
            shop.awaitHealthy();
            List<NodeStatus> lost = shop.status().getNodes().stream()
                    .filter(node -> node.getRole() == NodeRole.Primary)
                    .limit(2)
                    .toList();
            Slots slots =
                    Slots.parseAll(lost.get(0).getSlots() + "," + lost.get(1).getSlots());

            whileFrozen(shop, lost.stream().map(NodeStatus::getPod).toList(), () -> {
                RecoveryStatus record = awaitRecovery(shop);
                assertThat(record.getKind()).isEqualTo("TakeOverSlots");
                // The first takeover restores the majority, so Redis may elect the second replica.
                assertThat(record.getSlots())
                        .isIn(lost.get(0).getSlots(), lost.get(1).getSlots(), slots.toString());
            });

            shop.awaitHealthy();
        }
    }

    private static RecoveryStatus awaitRecovery(ClusterUnderTest shop) {
        shop.awaitEvents("RecoveryApproved");
        assertThat(shop.warnings()).anyMatch(warning -> warning.startsWith("RecoveryApproved"));
        shop.awaitCondition("Ready", "True", "Serving");
        return eventually("the recovery is complete")
                .until(() -> shop.status().getLastRecovery(), last -> last != null && last.getCompletionTime() != null);
    }

    private void whileFrozen(ClusterUnderTest shop, List<String> pods, Runnable check) {
        pods.forEach(pod -> kubernetes.faults().freeze(shop.namespace(), pod));
        try {
            check.run();
        } finally {
            pods.forEach(pod -> kubernetes.faults().resume(shop.namespace(), pod));
        }
    }

    private static List<String> uids(ClusterUnderTest shop) {
        return shop.pods(Labels.REDIS).stream()
                .map(pod -> pod.getMetadata().getUid())
                .toList();
    }
}
