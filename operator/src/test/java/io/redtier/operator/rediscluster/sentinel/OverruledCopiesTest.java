package io.redtier.operator.rediscluster.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.PrimaryEpoch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The operator has elected shop-0 while shop-2 was unreachable, and the sentinels then promote shop-1. */
class OverruledCopiesTest {

    private static final NodeView UNREACHABLE = Views.silent(2, State.UNREACHABLE);

    @Test
    void aCopyThatWasGivenUpLosesTheElectionAfterTheFailover() {
        ClusterView view = Views.healthy()
                .newSentinels()
                .node(Views.parked(0, "successor", 300, 10))
                .node(Views.silent(1, State.STOPPED))
                .node(Views.parked(2, "given up", 900, 15))
                .view()
                .withRecorded(Optional.of(afterFailover(UNREACHABLE, "shop-2")));

        assertThat(Planner.plan(view, Views.spec()).primary().map(NodeView::pod))
                .contains("shop-0");
    }

    @Test
    void theRecordDropsSentinelsAndPodsThatHaveCopiedTheElectedPrimary() {
        assertThat(afterFailover(Views.replica(2, Views.ip(0), 100), "shop-2", "shop-sentinel-2")
                        .unreachable())
                .isEmpty();
    }

    @Test
    void theRecordDropsAllPodsIfOneOfThemIsPromoted() {
        assertThat(afterFailover(UNREACHABLE, "shop-1", "shop-2").unreachable()).isEmpty();
    }

    private static PrimaryEpoch afterFailover(NodeView third, String... overruled) {
        ClusterView view = Views.healthy()
                .node(Views.silent(0, State.STOPPED))
                .node(Views.promoted(1, "successor", Views.HISTORY, 200))
                .node(third)
                .watching(Views.ip(1), 2)
                .view()
                .withRecorded(Optional.of(new PrimaryEpoch("shop-0", 1, Views.HISTORY, List.of(overruled))));
        return Planner.plan(view, Views.spec()).epoch().orElseThrow();
    }
}
