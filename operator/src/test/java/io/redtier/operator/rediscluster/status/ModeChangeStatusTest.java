package io.redtier.operator.rediscluster.status;

import static io.redtier.operator.rediscluster.ObservedNodes.primary;
import static io.redtier.operator.rediscluster.ObservedNodes.replica;
import static io.redtier.operator.rediscluster.ObservedNodes.stopped;
import static io.redtier.operator.rediscluster.ObservedNodes.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.KubernetesFaults;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.rollout.PodStartFailure;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The status of a Standalone RedisCluster that changes to Sentinel mode, and whose new pods wait for volumes. */
class ModeChangeStatusTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final PodStartFailure UNBOUND =
            new PodStartFailure("Unschedulable", "pod has unbound immediate PersistentVolumeClaims", false);

    private final RedisCluster cluster = Specs.standalone();

    @BeforeEach
    void changeTheMode() {
        assertThat(reconcile(0, 0, primary(0))).isEqualTo("Ready AsExpected");
        cluster.getSpec().setMode(Mode.Sentinel);
        cluster.getSpec().setPersistence(Specs.persistent().getSpec().getPersistence());
    }

    @Test
    void sentinelsThatStartAreNoLoss() {
        assertThat(reconcile(1, 0, primary(0))).isEqualTo("Progressing AsExpected");
    }

    @Test
    void replicasThatWaitForTheirVolumesAreNoLossAndStallAtTheDeadline() {
        cluster.getSpec().setReplicas(2);

        assertThat(reconcile(1, 3, primary(0), stopped(1), stopped(2))).isEqualTo("Progressing AsExpected");
        assertThat(reconcile(2, 3, primary(0), replica(1, 0, 100), stopped(2))).isEqualTo("Progressing AsExpected");
        assertThat(reconcile(602, 3, primary(0), replica(1, 0, 100), stopped(2)))
                .isEqualTo("Degraded RolloutStalled");
    }

    @Test
    void aReplicaThatWasReadyIsALoss() {
        cluster.getSpec().setReplicas(2);
        reconcile(1, 3, primary(0), replica(1, 0, 100), replica(2, 0, 100));

        assertThat(reconcile(2, 3, primary(0), replica(1, 0, 100), stopped(2))).endsWith("RedundancyLost");
        assertThat(reconcile(3, 3, primary(0), replica(1, 0, 100), stopped(2))).endsWith("RedundancyLost");
    }

    @Test
    void sentinelsThatHaveWorkedAreALoss() {
        cluster.getSpec().setReplicas(2);
        reconcile(1, 3, primary(0), replica(1, 0, 100), replica(2, 0, 100));

        assertThat(reconcile(2, 0, primary(0), replica(1, 0, 100), replica(2, 0, 100)))
                .endsWith("RedundancyLost");
    }

    /** Returns the phase and the reason of the condition Degraded. */
    private String reconcile(int second, int sentinels, NodeView... nodes) {
        Instant now = START.plusSeconds(second);
        boolean changing = ClusterSpec.hasSentinels(cluster);
        List<RollingPod> pods = Stream.of(nodes)
                .map(node -> new RollingPod(
                        node.pod(),
                        "1",
                        !changing || !node.isPrimary(),
                        node.isUp(),
                        false,
                        START,
                        node.isUp() ? Optional.empty() : Optional.of(UNBOUND),
                        false))
                .toList();
        RollingUpdate update =
                new RollingUpdate(RollingSet.none(), new RollingSet("shop", pods.size(), true, 1, "t", false, pods));
        ClusterView all = view(cluster, List.of(nodes), "10.0.0.0");
        ClusterView view = new ClusterView(all.nodes(), all.sentinels().subList(0, sentinels), all.lastPrimary(), "");
        ClusterState state = new ClusterState(
                        Optional.empty(),
                        new Rollout(update, changing, Optional.empty(), false),
                        ClusterObservation.of(cluster, view, pods.size()),
                        pods.stream()
                                .filter(RollingPod::ready)
                                .map(RollingPod::name)
                                .collect(Collectors.toSet()),
                        Optional.empty(),
                        Optional.empty(),
                        KubernetesFaults.NONE)
                .at(cluster, Duration.ofMinutes(10), now);
        cluster.setStatus(StatusBuilder.assemble(cluster, state, List.of(), List.of(), now));
        return cluster.getStatus().getPhase() + " "
                + Degraded.TYPE
                        .findIn(cluster.getStatus().getConditions())
                        .orElseThrow()
                        .getReason();
    }
}
