package io.redtier.operator.rediscluster.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.NodeStorage;
import io.redtier.operator.rediscluster.plan.NodeStorage.AofTimes;
import io.redtier.operator.rediscluster.plan.NodeStorage.FileState;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Transfer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Elections among restarted Redis nodes. The last primary was shop-0. */
class UnorderedCopiesTest {

    private static final String ASKS = "AmbiguousPrimary";

    @Test
    void theSourceOfTheSyncWinsEvenWithFewerKeys() {
        assertThat(choice(loaded(0, FileState.LOADED_FROM_SYNC, 1000), loaded(1, FileState.CURRENT, 10)))
                .isEqualTo("shop-1");
    }

    @Test
    void anApprovalIsNeededIfTheSourceIsOneOfSeveralOrMayBeLost() {
        NodeView last = loaded(0, FileState.LOADED_FROM_SYNC, 10);

        assertThat(choice(last, loaded(1, FileState.CURRENT, 10), loaded(2, FileState.CURRENT, 10)))
                .isEqualTo(ASKS);
        assertThat(choice(last, loaded(1, FileState.CURRENT, 10), loaded(2, FileState.CURRENT, 0)))
                .isEqualTo(ASKS);
        assertThat(choice(last, loaded(1, FileState.LOADED_OUTDATED, 10))).isEqualTo(ASKS);
    }

    @Test
    void theIncompleteFilesOfAReplicaDoNotDelayTheLastPrimary() {
        assertThat(choice(loaded(0, FileState.CURRENT, 10), loaded(1, FileState.LOADED_OUTDATED, 10)))
                .isEqualTo("shop-0");
    }

    @Test
    void keyCountsDoNotChooseBetweenTheFilesOfReplicas() {
        assertThat(choice(
                        loaded(0, FileState.CURRENT, 0),
                        loaded(1, FileState.CURRENT, 11),
                        loaded(2, FileState.CURRENT, 10)))
                .isEqualTo(ASKS);
    }

    @Test
    void aSnapshotFromBeforeThePromotionDoesNotOverwriteALaterOne() {
        assertThat(choice(Views.parked(0, "before", 100, 10), Views.parked(1, "after", 5000, 10)))
                .isEqualTo(ASKS);
        assertThat(choice(Views.parked(0, "after", 5000, 10), Views.parked(1, "before", 100, 10)))
                .isEqualTo("shop-0");
    }

    @Test
    void aLaterWriteOnAnotherCopyNeedsAnApproval() {
        assertThat(choice(written(0, 100, 100), written(1, 111, 111))).isEqualTo(ASKS);
        assertThat(choice(written(0, 100, 100), written(1, 110, 110))).isEqualTo("shop-0");
    }

    @Test
    void rewritesAndUnknownTimesNeedNoApproval() {
        assertThat(choice(written(0, 100, 100), written(1, 0, 900))).isEqualTo("shop-0");
        assertThat(choice(written(0, 0, 900), written(1, 100, 100))).isEqualTo("shop-0");
        assertThat(choice(loaded(0, FileState.CURRENT, 10), written(1, 900, 900)))
                .isEqualTo("shop-0");
    }

    private static NodeView written(int ordinal, long appended, long written) {
        NodeView node = loaded(ordinal, FileState.CURRENT, 10);
        return node.with(node.data().storage().with(new AofTimes(appended, written)));
    }

    private static NodeView loaded(int ordinal, FileState files, long keys) {
        return Views.parked(ordinal, "history-" + ordinal, 0, keys)
                .with(new NodeStorage(true, false, files, Transfer.NONE));
    }

    private static String choice(NodeView... nodes) {
        Plan plan = Planner.plan(
                new ClusterView(List.of(nodes), List.of(), "shop-0", ""),
                new TopologySpec("shop", nodes.length, 3, Views.SETTINGS, true, ""));
        return plan.primary()
                .map(NodeView::pod)
                .orElseGet(() -> plan.problems().get(0).reason().name());
    }
}
