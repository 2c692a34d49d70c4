package io.redtier.operator.rediscluster.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.ObservedNodes;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

class PromotionLabelsTest {

    @Test
    void theOthersLoseTheLabelFirst() {
        NodeView promoted = ObservedNodes.replica(2, 0, 100);
        NodeView withoutRole = ObservedNodes.node(3, NodeView.State.LOADING, "", NodeView.Data.NONE);
        List<NodeView> nodes =
                List.of(ObservedNodes.silent(0), ObservedNodes.replica(1, 0, 100), promoted, withoutRole);
        assertThat(PromotionLabels.steps(nodes, promoted))
                .extracting(Step::describe)
                .containsExactly("Label shop-0 replica", "Label shop-1 replica", "Label shop-2 primary");
    }
}
