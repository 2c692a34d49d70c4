package io.redtier.operator.rediscluster.status;

import static io.redtier.operator.rediscluster.ObservedNodes.node;
import static io.redtier.operator.rediscluster.ObservedNodes.primary;
import static io.redtier.operator.rediscluster.ObservedNodes.replica;
import static io.redtier.operator.rediscluster.ObservedNodes.stopped;
import static io.redtier.operator.rediscluster.ObservedNodes.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.conditions.FeatureConditions.FleetRolloutPending;
import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.PlannedStep;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.KubernetesFaults;
import io.redtier.operator.rediscluster.plan.NodeStorage;
import io.redtier.operator.rediscluster.plan.NodeStorage.FileState;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.plan.SentinelView.Watch;
import io.redtier.operator.rediscluster.plan.Transfer;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The plan and the status of a rolling update that meets a fault. The pod shop-0 is the primary. */
class StalledRolloutTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration DEADLINE = Duration.ofMinutes(10);
    private static final List<NodeView> IN_SYNC = List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100));

    private final RedisCluster cluster = Specs.sentinel();
    private List<NodeView> nodes = IN_SYNC;
    private boolean discovered = true;
    private List<StatusCondition> fleet = List.of();

    @BeforeEach
    void form() {
        assertThat(reconcile(0, ready(0, true), ready(1, true), ready(2, true))).isEqualTo("Ready AsExpected");
    }

    @Test
    void outdatedReplicasThatCannotCopyAnUpgradedPrimaryAreReplacedTogether() {
        nodes = List.of(upgradedPrimary(), outOfSync(1, 0), outOfSync(2, 0));

        assertThat(reconcile(5, ready(0, true), unready(1, false), unready(2, false)))
                .isEqualTo("Degraded RedundancyLost");
        assertThat(plan()).containsExactly("Restart shop-1", "Restart shop-2");
    }

    @Test
    void replicasAreKeptWhileThePrimaryIsOutdatedTooOrHasLessData() {
        nodes = List.of(primary(0), outOfSync(1, 0), outOfSync(2, 0));
        reconcile(5, ready(0, false), unready(1, false), unready(2, false));
        assertThat(plan()).isEmpty();

        nodes = List.of(upgradedPrimary(), outOfSync(1, 500), outOfSync(2, 0));
        reconcile(6, ready(0, true), unready(1, false), unready(2, false));
        assertThat(plan()).containsExactly("Restart shop-2");
    }

    @Test
    void aReplacedPodCountsAsPlannedOnlyUntilTheDeadline() {
        nodes = List.of(primary(0), replica(1, 0, 100), outOfSync(2, 0));
        RollingPod[] pods = {ready(0, false), ready(1, false), unready(2, true)};

        assertThat(reconcile(0, pods)).isEqualTo("Progressing AsExpected");
        assertThat(reconcile(600, pods)).isEqualTo("Progressing AsExpected");
        assertThat(reconcile(601, pods)).isEqualTo("Degraded RolloutStalled");
        assertThat(degraded().getMessage()).contains("no progress for more than 600 s", "waiting for shop-2");

        nodes = IN_SYNC;
        assertThat(reconcile(700, ready(0, false), ready(1, false), pod(2, true, true, 699)))
                .isEqualTo("Progressing AsExpected");
    }

    @Test
    void aSyncThatAdvancesHasNoDeadlineAndShowsItsProgress() {
        Transfer sync = new Transfer(Optional.of("has received 900 MiB of a full sync"), true, false, Set.of());
        nodes = List.of(primary(0), replica(1, 0, 100), with(FileState.CURRENT, sync, outOfSync(2, 0)));
        RollingPod[] pods = {ready(0, false), ready(1, false), unready(2, true)};

        reconcile(0, pods);

        assertThat(reconcile(5000, pods)).isEqualTo("Progressing AsExpected");
        assertThat(cluster.getStatus().getConditions())
                .anyMatch(one -> one.getType().equals("Progressing")
                        && one.getMessage().contains("shop-2 has received 900 MiB"));
    }

    @Test
    void aSyncLoopIsNamed() {
        Transfer loop = new Transfer(Optional.of("starts one full sync after another"), false, true, Set.of());
        nodes = List.of(primary(0), replica(1, 0, 100), with(FileState.CURRENT, loop, outOfSync(2, 0)));

        assertThat(reconcile(1, ready(0, false), ready(1, false), unready(2, true)))
                .isEqualTo("Degraded SyncLoop");
        assertThat(degraded().getMessage()).isEqualTo("shop-2 starts one full sync after another");
    }

    @Test
    void restartsAndTheSwitchoverWaitForTheFirstRewrite() {
        nodes = List.of(
                primary(0), replica(1, 0, 100), with(FileState.BEING_WRITTEN, Transfer.NONE, replica(2, 0, 100)));
        reconcile(1, ready(0, false), ready(1, false), ready(2, true));
        assertThat(plan()).isEmpty();
        reconcile(2, ready(0, false), ready(1, true), ready(2, true));
        assertThat(plan()).isEmpty();

        nodes = IN_SYNC;
        reconcile(3, ready(0, false), ready(1, true), ready(2, true));
        assertThat(plan()).containsExactly("Failover from shop-0");
    }

    private static NodeView with(FileState files, Transfer transfer, NodeView node) {
        return node.with(new NodeStorage(true, false, files, transfer));
    }

    @Test
    void aSecondMissingCopyIsNeverPlanned() {
        nodes = List.of(primary(0), stopped(1), stopped(2));

        assertThat(reconcile(1, ready(0, false), unready(1, false), unready(2, true)))
                .isEqualTo("Degraded RedundancyLost");
    }

    @Test
    void anUpdateStaysStalledAfterItHasHaltedTheFleet() {
        nodes = List.of(primary(0), replica(1, 0, 100), outOfSync(2, 0));
        RollingPod[] pods = {ready(0, false), ready(1, false), unready(2, true)};
        fleet = List.of(FleetRolloutPending.ROLLING_OUT.with(""));
        reconcile(0, pods);
        fleet = List.of(FleetRolloutPending.FAILED.with(""));

        assertThat(reconcile(601, pods)).isEqualTo("Degraded RolloutStalled");
        assertThat(reconcile(602, pods)).isEqualTo("Degraded RolloutStalled");
    }

    @Test
    void aPausedUpdateIsNotStalled() {
        reconcile(0, ready(0, false), ready(1, false), ready(2, true));
        cluster.getSpec().setPaused(true);
        reconcile(1, ready(0, false), ready(1, false), ready(2, true));
        cluster.getSpec().setPaused(false);
        nodes = List.of(primary(0), replica(1, 0, 100), outOfSync(2, 0));

        assertThat(reconcile(5000, ready(0, false), ready(1, false), ready(2, true)))
                .isEqualTo("Progressing AsExpected");
        assertThat(reconcile(5001, ready(0, false), ready(1, false), ready(2, true)))
                .isEqualTo("Progressing AsExpected");
    }

    @Test
    void aDowngradeThatCannotLoadThePrimarysSnapshotsIsReportedImmediately() {
        nodes = List.of(upgradedPrimary(), replica(1, 0, 100), outOfSync(2, 0));

        assertThat(reconcile(1, ready(0, false), ready(1, false), unready(2, true)))
                .isEqualTo("Degraded RolloutStalled");
        assertThat(degraded().getMessage()).contains("shop-2 runs Redis 7.0.15", "shop-0 (Redis 8.0.2)");
    }

    @Test
    void theSentinelsGetAMinuteToDiscoverTheLastPod() {
        reconcile(0, ready(0, true), ready(1, true), ready(2, false));
        discovered = false;
        RollingPod[] pods = {ready(0, true), ready(1, true), pod(2, true, true, 20)};

        assertThat(reconcile(21, pods)).isEqualTo("Progressing AsExpected");
        assertThat(reconcile(80, pods)).isEqualTo("Progressing AsExpected");
        assertThat(reconcile(81, pods)).isEqualTo("Degraded RedundancyLost");
    }

    /** Returns the phase and the reason of the condition Degraded. */
    private String reconcile(int second, RollingPod... pods) {
        Instant now = START.plusSeconds(second);
        RollingUpdate update =
                new RollingUpdate(RollingSet.none(), new RollingSet("shop", 3, true, 3, "new", false, List.of(pods)));
        ClusterView view = view(cluster, nodes, "10.0.0.0");
        ClusterObservation observed = ClusterObservation.of(cluster, discovered ? view : withoutReplicas(view), 3)
                .with(update, MaintenanceWindow.ALWAYS, DEADLINE, now);
        ClusterState state = new ClusterState(
                        Optional.empty(),
                        new Rollout(update, false, Optional.empty(), false),
                        observed,
                        Stream.of(pods)
                                .filter(RollingPod::ready)
                                .map(RollingPod::name)
                                .collect(Collectors.toSet()),
                        Optional.empty(),
                        Optional.empty(),
                        KubernetesFaults.NONE)
                .at(cluster, DEADLINE, now);
        cluster.setStatus(StatusBuilder.assemble(cluster, state, fleet, List.of(), now));
        return cluster.getStatus().getPhase() + " " + degraded().getReason();
    }

    /** Returns the view with sentinels that have just been reset. */
    private static ClusterView withoutReplicas(ClusterView view) {
        List<SentinelView> sentinels = view.sentinels().stream()
                .map(one -> new SentinelView(
                        one.pod(),
                        one.uid(),
                        one.ip(),
                        true,
                        one.watch()
                                .map(watch -> new Watch(
                                        watch.ip(),
                                        1,
                                        watch.settings(),
                                        watch.suspicion(),
                                        false,
                                        watch.sentinels(),
                                        Set.of(),
                                        Set.of()))))
                .toList();
        return new ClusterView(view.nodes(), sentinels, view.lastPrimary(), "");
    }

    private Condition degraded() {
        return Degraded.TYPE.findIn(cluster.getStatus().getConditions()).orElseThrow();
    }

    private List<String> plan() {
        return cluster.getStatus().getPlan().stream().map(PlannedStep::getStep).toList();
    }

    private static NodeView upgradedPrimary() {
        return node(0, State.UP, "primary", new Data(Role.PRIMARY, "h", "", 100, 1, "", false, "8.0.2"));
    }

    private static NodeView outOfSync(int ordinal, long offset) {
        return node(
                ordinal, State.UP, "replica", new Data(Role.REPLICA, "h", "", offset, 1, "10.0.0.0", false, "7.0.15"));
    }

    private static RollingPod ready(int ordinal, boolean current) {
        return pod(ordinal, current, true, 0);
    }

    private static RollingPod unready(int ordinal, boolean current) {
        return pod(ordinal, current, false, 0);
    }

    private static RollingPod pod(int ordinal, boolean current, boolean ready, int since) {
        return new RollingPod(
                "shop-" + ordinal, "1", current, ready, false, START.plusSeconds(since), Optional.empty(), false);
    }
}
