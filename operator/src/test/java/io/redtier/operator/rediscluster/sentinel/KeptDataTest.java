package io.redtier.operator.rediscluster.sentinel;

import static io.redtier.operator.rediscluster.sentinel.Views.parked;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A new RedisCluster on the append-only files of an earlier one, which have no history that could be compared. */
class KeptDataTest {

    @Test
    void aPersonChoosesWhereNothingSaysWhichOfTwoStatesIsTheLatest() {
        Plan plan = plan("", 1000, 5000);

        assertThat(plan.steps()).isEmpty();
        assertThat(plan.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.reason().name()).isEqualTo("AmbiguousPrimary");
            assertThat(problem.message()).contains("shop-0 (1000 keys)", "shop-1 (5000 keys)");
            assertThat(problem.approvals()).hasSize(2);
        });
    }

    @Test
    void nobodyIsAskedWhereTheyAreAlikeOrOneIsEmpty() {
        assertThat(plan("", 1000, 1010).problems()).isEmpty();
        assertThat(plan("", 0, 5000).primary()).get().extracting(NodeView::pod).isEqualTo("shop-1");
    }

    @Test
    void whoLedLastIsWrittenDown() {
        assertThat(plan("shop-0", 1000, 1010).primary())
                .get()
                .extracting(NodeView::pod)
                .isEqualTo("shop-0");
        assertThat(plan("shop-0", 1000, 5000).problems())
                .extracting(one -> one.reason().name())
                .containsExactly("AmbiguousPrimary");
    }

    private static Plan plan(String lastPrimary, long first, long second) {
        ClusterView view = new ClusterView(
                List.of(parked(0, "a", 0, first), parked(1, "b", 0, second)), List.of(), lastPrimary, "");
        return Planner.plan(view, new TopologySpec("shop", 2, 0, null, true, ""));
    }
}
