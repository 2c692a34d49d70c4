package io.redtier.operator.rediscluster.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.plan.NodeStorage;
import io.redtier.operator.rediscluster.plan.NodeStorage.AofTimes;
import io.redtier.operator.rediscluster.plan.NodeStorage.FileState;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.PrimaryEpoch;
import io.redtier.operator.rediscluster.plan.Step.LabelRole;
import io.redtier.operator.rediscluster.plan.Step.Monitor;
import io.redtier.operator.rediscluster.plan.Step.Promote;
import io.redtier.operator.rediscluster.plan.Transfer;
import io.redtier.operator.rediscluster.recovery.RecoveryChoice;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The copy that an automatic recovery elects after all sentinels were replaced. The last known primary is shop-0. */
class CopyRankingTest {

    @Test
    void afterAStaggeredShutdownTheLatestFileWinsAlthoughItsKeysHaveExpired() {
        ClusterView view = view(aof(0, 100, 900), aof(1, 124, 500), aof(2, 125, 490));

        assertThat(recovered(view, Degraded.AMBIGUOUS_PRIMARY)).isEqualTo("shop-2");
        assertThat(plan(view, "").problems().get(0).approvals())
                .extracting(request -> request.what().split(" ", 3)[1])
                .containsExactly("shop-2", "shop-1", "shop-0");
    }

    @Test
    void theLastPrimaryWinsWhileAReplicaStaysPending() {
        ClusterView view = view(
                Views.parked(0, Views.HISTORY, 5000, 10),
                Views.silent(1, State.STOPPED),
                Views.parked(2, Views.HISTORY, 5000, 11));

        assertThat(recovered(view, Degraded.WAITING_FOR_NODES)).isEqualTo("shop-0");
    }

    @Test
    void theLaterSnapshotWinsWhileAReplicaStaysPending() {
        ClusterView view = view(
                Views.parked(0, Views.HISTORY, 5000, 90),
                Views.silent(1, State.STOPPED),
                Views.parked(2, "after the switchover", 6000, 10));

        assertThat(recovered(view, Degraded.WAITING_FOR_NODES)).isEqualTo("shop-2");
    }

    @Test
    void filesOfAnUnknownAgeLose() {
        NodeView last = aof(0, 0, 90);
        ClusterView view = view(last.with(last.data().storage().with(FileState.LOADED_OUTDATED)), aof(1, 0, 10));

        assertThat(recovered(view, Degraded.AMBIGUOUS_PRIMARY)).isEqualTo("shop-1");
    }

    @Test
    void theSnapshotOfASyncWinsOnlyWithClearlyMoreKeys() {
        NodeView last = aof(0, 0, 90);
        NodeView synced = last.with(last.data().storage().with(FileState.LOADED_FROM_SYNC));
        NodeView pending = Views.silent(2, State.STOPPED);

        assertThat(recovered(view(synced, aof(1, 0, 10), pending), Degraded.WAITING_FOR_NODES))
                .isEqualTo("shop-0");
        assertThat(recovered(view(synced, aof(1, 0, 89), pending), Degraded.WAITING_FOR_NODES))
                .isEqualTo("shop-1");
    }

    @Test
    void aCopyThatAnEarlierElectionGaveUpLoses() {
        ClusterView view = view(aof(0, 100, 10), aof(1, 900, 90), aof(2, 125, 10))
                .withRecorded(Optional.of(new PrimaryEpoch("shop-0", 1, Views.HISTORY, List.of("shop-1"))));

        assertThat(recovered(view, Degraded.AMBIGUOUS_PRIMARY)).isEqualTo("shop-2");
    }

    @Test
    void aPromotedNodeBeatsTheRestartedPrimary() {
        ClusterView view = view(aof(0, 100, 12), Views.promoted(1, "later", "unknown", 500));

        assertThat(recovered(view, Degraded.AMBIGUOUS_PRIMARY)).isEqualTo("shop-1");
    }

    @Test
    void withoutOtherEvidenceClearlyMoreKeysWin() {
        assertThat(recovered(view(aof(0, 0, 10), aof(1, 0, 90)), Degraded.AMBIGUOUS_PRIMARY))
                .isEqualTo("shop-1");
    }

    /** Grants the chosen request, checks that clients then get a primary, and returns its pod. */
    private static String recovered(ClusterView view, Reason reason) {
        Plan waiting = plan(view, "");
        assertThat(waiting.problems()).extracting(Problem::reason).containsExactly(reason);

        Plan granted = plan(view, RecoveryChoice.of(waiting).orElseThrow().id());
        NodeView primary = granted.primary().orElseThrow();
        assertThat(granted.problems()).isEmpty();
        assertThat(granted.steps()).filteredOn(Promote.class::isInstance).hasSize(primary.isPrimary() ? 0 : 1);
        assertThat(granted.steps()).filteredOn(Monitor.class::isInstance).hasSize(3);
        assertThat(granted.steps())
                .anyMatch(
                        step -> step instanceof LabelRole label && label.node().equals(primary));
        return primary.pod();
    }

    private static Plan plan(ClusterView view, String approved) {
        return Planner.plan(view, new TopologySpec("shop", view.nodes().size(), 3, Views.SETTINGS, true, approved));
    }

    private static ClusterView view(NodeView... nodes) {
        return new ClusterView(List.of(nodes), Views.fresh().sentinels, "shop-0", "")
                .withRecorded(Optional.of(new PrimaryEpoch("shop-0", 1, Views.HISTORY)));
    }

    private static NodeView aof(int ordinal, long appended, long keys) {
        return Views.parked(ordinal, "history-" + ordinal, 0, keys)
                .with(new NodeStorage(true, false, FileState.CURRENT, Transfer.NONE, new AofTimes(appended, appended)));
    }
}
