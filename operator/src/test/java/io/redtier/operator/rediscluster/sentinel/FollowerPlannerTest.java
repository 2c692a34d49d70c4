package io.redtier.operator.rediscluster.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.SentinelSettings;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.plan.Step;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FollowerPlannerTest {

    private static final String RELAY = "10.96.0.9";

    @Test
    void connectsNothingBeforeTheChecksHavePassed() {
        FollowerPlanner planner = new FollowerPlanner(view(blank(0, "")), spec(1, ""), Optional.empty(), 7000);

        assertThat(planner.plan().steps()).isEmpty();
        assertThat(planner.promotion()).isEmpty();
    }

    @Test
    void connectsOneNodeToTheRelayAndLetsTheSentinelsMonitorOnlyAtThePromotion() {
        assertThat(steps(planner(2, blank(0, ""), blank(1, "")).plan()))
                .containsExactly(
                        "Label shop-0 primary", "Replicate shop-0 from the source", "Replicate shop-1 from shop-0");

        FollowerPlanner following =
                planner(2, replica(0, "primary", RELAY, true, 500), replica(1, "replica", ip(0), true, 510));
        assertThat(following.plan().steps()).isEmpty();
        assertThat(following.shortcomings()).isEmpty();
        assertThat(following.promotion())
                .map(Step::describe)
                .containsExactly("Promote shop-0", "Let shop-sentinel-0 watch shop-0");
    }

    @Test
    void anEmptyFollowerGivesWayToTheCopyAndIsNeverPromoted() {
        NodeView emptied = node(0, "primary", new Data(Role.REPLICA, "new", "", 0, 0, RELAY, false, "7.0"));
        FollowerPlanner planner = planner(2, emptied, replica(1, "replica", ip(0), false, 500));

        assertThat(planner.promotion()).isEmpty();
        assertThat(steps(planner.plan()))
                .containsExactly(
                        "Label shop-0 replica",
                        "Label shop-1 primary",
                        "Replicate shop-1 from the source",
                        "Replicate shop-0 from shop-1");
    }

    @Test
    void prefersAReplicaWithAnOffsetToDataFromAnAppendOnlyFile() {
        NodeView loaded = node(0, "primary", new Data(Role.PARKED, "new", "", 0, 99, "", false, "7.0"));

        assertThat(steps(planner(2, loaded, replica(1, "replica", ip(0), false, 500))
                        .plan()))
                .contains("Replicate shop-1 from the source");
    }

    @Test
    void startsNoSecondCopyWhileANodeIsLoading() {
        NodeView loading = new NodeView("shop-0", "uid-0", ip(0), State.LOADING, false, "primary", Data.NONE);

        assertThat(planner(2, loading, blank(1, "replica")).plan().steps()).isEmpty();
    }

    @Test
    void erasesANodeThatWasPromotedManuallyOnlyAfterApproval() {
        NodeView writable = node(0, "primary", new Data(Role.PRIMARY, "own", "source", 600, 9, "", false, "7.0"));

        Plan waiting = planner(1, writable).plan();
        assertThat(waiting.steps()).isEmpty();
        String id = waiting.problems().get(0).approvals().get(0).id();

        assertThat(steps(new FollowerPlanner(view(writable), spec(1, id), Optional.of(RELAY), 7000).plan()))
                .containsExactly("Replicate shop-0 from the source");
    }

    @Test
    void aScaleInKeepsTheFollowerUntilARemainingNodeHasTakenOver() {
        FollowerPlanner before =
                planner(1, replica(0, "replica", ip(1), true, 500), replica(1, "primary", RELAY, true, 500));
        assertThat(before.podsNeeded(2)).isEqualTo(2);
        assertThat(steps(before.plan())).containsExactly("Replicate shop-0 from the source");

        assertThat(planner(1, replica(0, "primary", RELAY, true, 500), replica(1, "replica", ip(0), true, 500))
                        .podsNeeded(2))
                .isEqualTo(1);
    }

    private static List<String> steps(Plan plan) {
        return plan.steps().stream().map(Step::describe).toList();
    }

    private static FollowerPlanner planner(int pods, NodeView... nodes) {
        return new FollowerPlanner(view(nodes), spec(pods, ""), Optional.of(RELAY), 7000);
    }

    private static TopologySpec spec(int pods, String approved) {
        return new TopologySpec("shop", pods, 1, new SentinelSettings(1, 5000, 10_000, 1), false, approved);
    }

    private static ClusterView view(NodeView... nodes) {
        SentinelView sentinel = new SentinelView("shop-sentinel-0", "uid", "10.0.1.0", true, Optional.empty());
        return new ClusterView(List.of(nodes), List.of(sentinel), "", "");
    }

    private static NodeView blank(int ordinal, String label) {
        return node(ordinal, label, new Data(Role.PARKED, "new-" + ordinal, "", 0, 0, "", false, "7.0"));
    }

    private static NodeView replica(int ordinal, String label, String of, boolean linkUp, long offset) {
        return node(ordinal, label, new Data(Role.REPLICA, "source", "", offset, 100, of, linkUp, "7.0"));
    }

    private static NodeView node(int ordinal, String label, Data data) {
        return new NodeView("shop-" + ordinal, "uid-" + ordinal, ip(ordinal), State.UP, false, label, data);
    }

    private static String ip(int ordinal) {
        return "10.0.0." + ordinal;
    }
}
