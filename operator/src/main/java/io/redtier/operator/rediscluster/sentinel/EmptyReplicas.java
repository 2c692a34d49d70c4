package io.redtier.operator.rediscluster.sentinel;

import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.List;

/**
 * Finds the replicas that sentinels must not promote because they have no data yet. Sentinels would accept such a
 * replica, and then make the nodes that have the data copy it. {@code empty-replica.sh} applies the same rule without the
 * operator. Pure.
 */
public final class EmptyReplicas {

    private EmptyReplicas() {}

    /** Returns the names of their pods; none if no other node can hold data. */
    public static List<String> of(ClusterView view, TopologySpec spec) {
        return view.wasFormed() && view.nodes().stream().anyMatch(node -> mayHoldData(node, spec))
                ? view.up().stream()
                        .filter(node -> node.isBlank()
                                && !node.isPrimary()
                                && !node.data().linkUp())
                        .map(NodeView::pod)
                        .toList()
                : List.of();
    }

    private static boolean mayHoldData(NodeView node, TopologySpec spec) {
        return switch (node.state()) {
            case UP -> node.data().keys() > 0;
            case LOADING, UNREACHABLE, FOREIGN -> true;
            case DOWN, STOPPED -> spec.persistent();
            case UNUSED -> false;
        };
    }
}
