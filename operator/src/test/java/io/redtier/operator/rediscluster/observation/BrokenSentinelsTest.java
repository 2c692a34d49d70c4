package io.redtier.operator.rediscluster.observation;

import static io.redtier.operator.rediscluster.ObservedNodes.primary;
import static io.redtier.operator.rediscluster.ObservedNodes.replica;
import static io.redtier.operator.rediscluster.ObservedNodes.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.conditions.StatusCondition.Truth;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.plan.SentinelView.Suspicion;
import io.redtier.operator.rediscluster.plan.SentinelView.Watch;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import io.redtier.operator.rediscluster.status.ClusterConditions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Sentinels that cannot fail over are reported and replaced, also while the maintenance window is closed. */
class BrokenSentinelsTest {

    private static final Instant NOW = Instant.parse("2026-12-22T12:00:00Z");
    private static final MaintenanceWindow CLOSED =
            new MaintenanceWindow(false, Optional.of(NOW.plus(Duration.ofDays(5))), Optional.empty(), Set.of());
    private static final RollingUpdate OUTDATED_SENTINELS =
            new RollingUpdate(set("shop-sentinel", false), set("shop", true));

    private final RedisCluster cluster = Specs.sentinel();

    @Test
    void workingSentinelsWaitForTheWindowUnlessACertificateExpiresFirst() {
        assertThat(steps(observe(0), CLOSED)).isEmpty();
        assertThat(steps(observe(0), CLOSED.withCertificateExpiry(NOW.plus(Duration.ofDays(6)), NOW)))
                .isEmpty();
        assertThat(steps(observe(0), CLOSED.withCertificateExpiry(NOW.plus(Duration.ofDays(4)), NOW)))
                .containsExactly("Restart shop-sentinel-2");
    }

    @Test
    void sentinelsThatCannotReachThePrimaryAreReplacedImmediately() {
        assertThat(observe(2).health().whole()).isFalse();
        assertThat(steps(observe(2), CLOSED)).containsExactly("Restart shop-sentinel-0", "Restart shop-sentinel-1");
    }

    @Test
    void aRollingUpdateDoesNotHideTheLossOfTheQuorum() {
        assertThat(degraded(observe(1)).truth()).isEqualTo(Truth.FALSE);
        assertThat(degraded(observe(2)).truth()).isEqualTo(Truth.TRUE);
        assertThat(degraded(observe(2)).message()).contains("automatic failover does not work: 1 of 3 sentinels");
    }

    private StatusCondition degraded(ClusterObservation observation) {
        RedisClusterStatus before = new RedisClusterStatus();
        before.setConditions(List.of(
                new ConditionBuilder().withType("Ready").withReason("Serving").build()));
        ClusterState state = new ClusterState(
                Optional.empty(),
                new Rollout(OUTDATED_SENTINELS, false, Optional.empty(), false),
                observation,
                Set.of("shop-0", "shop-1", "shop-2"),
                Optional.empty(),
                Optional.empty(),
                KubernetesFaults.NONE);
        return ClusterConditions.of(cluster, state, before).stream()
                .filter(condition -> condition.type().equals("Degraded"))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> steps(ClusterObservation observation, MaintenanceWindow window) {
        return observation.with(OUTDATED_SENTINELS, window, Duration.ofMinutes(5), NOW).plan().steps().stream()
                .map(Step::describe)
                .toList();
    }

    /** @param cutOff how many sentinels have considered the working primary down for a minute */
    private ClusterObservation observe(int cutOff) {
        ClusterView healthy = view(cluster, List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0");
        List<SentinelView> sentinels = new ArrayList<>(healthy.sentinels());
        for (int i = 0; i < cutOff; i++) {
            SentinelView sentinel = sentinels.get(i);
            Watch watch = sentinel.watch().orElseThrow();
            sentinels.set(
                    i,
                    new SentinelView(
                            sentinel.pod(),
                            sentinel.uid(),
                            sentinel.ip(),
                            true,
                            Optional.of(new Watch(
                                    watch.ip(),
                                    1,
                                    watch.settings(),
                                    new Suspicion(true, 60_000),
                                    false,
                                    watch.sentinels(),
                                    watch.replicas(),
                                    Set.of()))));
        }
        return ClusterObservation.of(cluster, new ClusterView(healthy.nodes(), sentinels, "shop-0", ""), 3);
    }

    private static RollingSet set(String name, boolean current) {
        return new RollingSet(
                name,
                3,
                true,
                3,
                "template",
                true,
                IntStream.range(0, 3)
                        .mapToObj(i ->
                                new RollingPod(name + "-" + i, "1", current, true, false, NOW, Optional.empty(), true))
                        .toList());
    }
}
