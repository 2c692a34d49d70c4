package io.redtier.operator.rediscluster.observation;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import java.util.List;
import java.util.Optional;

/**
 * Redis nodes that reject the operator's connection because they have reached {@code maxclients}. The planners treat
 * them like any Redis node that does not answer, but they are running and serve their clients. Pure.
 */
public final class FullOfClients {

    private FullOfClients() {}

    public static List<NodeView> among(List<NodeView> nodes) {
        return nodes.stream()
                .filter(node -> node.state() == State.UNREACHABLE)
                .filter(node -> node.issue()
                        .filter(issue -> issue.reason() == Degraded.MAX_CLIENTS_REACHED)
                        .isPresent())
                .toList();
    }

    /** Returns the cause and the remedy if such a node was last known as a primary; empty otherwise. */
    public static Optional<String> describePrimaries(List<NodeView> nodes) {
        return describe(among(nodes).stream()
                .filter(node -> nodes.size() == 1 || node.roleLabel().equals(Labels.PRIMARY))
                .toList());
    }

    /** Returns the cause and the remedy; empty if there is no such node. */
    public static Optional<String> describe(List<NodeView> nodes) {
        String pods = among(nodes).stream().map(NodeView::pod).collect(Listing.names());
        return pods.isEmpty()
                ? Optional.empty()
                : Optional.of("Redis in " + pods + " rejects new connections, including the operator's, as it does at"
                        + " maxclients. Open connections keep working, and the operator keeps trying to connect."
                        + " Raise spec.config.maxclients, or close connections in the clients");
    }
}
