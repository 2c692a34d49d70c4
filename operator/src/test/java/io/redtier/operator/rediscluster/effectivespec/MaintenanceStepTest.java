package io.redtier.operator.rediscluster.effectivespec;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.MaintenanceWindowSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterSpec;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.RestoredStatus;
import io.redtier.operator.rediscluster.ObservedNodes;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.effectivespec.MaintenanceStep.Maintenance;
import io.redtier.operator.rediscluster.maintenance.Disruption;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.plan.Deferred;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.operator.rediscluster.resources.ConfigurationMap;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import io.redtier.operator.rediscluster.sharding.ShardStep.Handover;
import io.redtier.operator.rediscluster.tls.TlsMove;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What waits for a closed maintenance window, and what does not. */
class MaintenanceStepTest {

    /** A Tuesday; the window opens on Sundays. */
    private static final Instant NOW = Instant.parse("2026-12-22T12:00:00Z");

    private final RedisCluster cluster = Specs.sharded();
    private Context<RedisCluster> context;

    @BeforeEach
    void runsWithThreeShardsAndTls() {
        cluster.getSpec().setShards(3);
        cluster.getSpec().setTls(Specs.encrypted().getSpec().getTls());
        cluster.getSpec()
                .setMaintenanceWindow(Serialization.unmarshal(
                        "start: '0 5 * * 0'\nduration: 2h\ntimeZone: UTC", MaintenanceWindowSpec.class));
        cluster.setStatus(
                Serialization.unmarshal("slotsAssigned: 16384\ntls: {enabled: true}", RedisClusterStatus.class));
        context =
                ReconciliationContext.with(cluster, ConfigurationMap.desired(cluster, 6, NodeConfig.initial(cluster)));
    }

    private Maintenance begin() {
        EffectiveSpec spec = EffectiveSpec.resolve(cluster, Optional.empty(), NOW, context);
        cluster.setSpec(spec.override(cluster.getSpec()));
        return spec.maintenance();
    }

    private void restored(Integer pendingShards) {
        RestoredStatus restored = new RestoredStatus();
        restored.setCompletedAt(NOW.minusSeconds(60).toString());
        restored.setPendingShards(pendingShards);
        cluster.getStatus().setRestored(restored);
    }

    @ParameterizedTest
    @EnumSource(Disruption.class)
    void everyDisruptionWaitsAfterARestore(Disruption disruption) {
        restored(null);

        assertThat(begin().window().allows(disruption)).isFalse();
        assertThat(begin().topology().allows(disruption)).isFalse();
    }

    @Test
    void theEffectiveSpecIsACopyOfTheWrittenSpec() {
        RedisClusterSpec written = cluster.getSpec();
        assertThat(EffectiveSpec.resolve(cluster, Optional.empty(), NOW, context)
                        .override(written))
                .isSameAs(written);

        written.setShards(5);
        RedisClusterSpec effective =
                EffectiveSpec.resolve(cluster, Optional.empty(), NOW, context).override(written);

        assertThat(effective.getShards()).isEqualTo(3);
        assertThat(written.getShards()).isEqualTo(5);
    }

    @Test
    void onlyTheShardsThatARestoreAskedForDoNotWait() {
        restored(4);
        cluster.getSpec().setShards(4);
        assertThat(begin().shards()).isEmpty();
        assertThat(begin().window().allows(Disruption.POD_TEMPLATE)).isFalse();

        cluster.getSpec().setShards(5);
        assertThat(begin().shards()).map(Deferred::describe).contains("Change 3 shards to 5");
    }

    @Test
    void aSwitchoverAndTheRestartOfAReadyPodWaitButRepairsDoNot() {
        MaintenanceWindow window = begin().window();
        RollingPod ready = new RollingPod("shop-1", "1", false, true, false, NOW, Optional.empty(), true);
        RollingPod unready = new RollingPod("shop-1", "1", false, false, false, NOW, Optional.empty(), true);

        assertThat(window.holds(new Restart(ready, "outdated"))).isTrue();
        assertThat(window.holds(new Switchover(ObservedNodes.primary(0), List.of(), null, "outdated")))
                .isTrue();
        assertThat(window.holds(new Handover(null, null, 0, "outdated"))).isTrue();
        assertThat(window.holds(new Restart(unready, "outdated"))).isFalse();
        assertThat(window.holds(new Step.Promote(ObservedNodes.primary(0), "no primary")))
                .isFalse();
    }

    @Test
    void turningTlsOffWaitsUnlessTheCertificateExpiresFirst() {
        cluster.getSpec().setTls(null);

        assertThat(begin().changes(cluster, context))
                .extracting(Deferred::describe)
                .containsExactly("Turn TLS off");
        assertThat(NodeConfig.tls(cluster, false, context, NOW, Duration.ZERO))
                .isEqualTo(new TlsMove(true, Optional.empty()));
        assertThat(NodeConfig.tls(cluster, true, context, NOW, Duration.ZERO).since())
                .contains(NOW);
        assertThat(MaintenanceStep.resolve(cluster, Optional.of(NOW.plus(Duration.ofDays(1))), NOW, context)
                        .changes(cluster, context))
                .isEmpty();
    }
}
