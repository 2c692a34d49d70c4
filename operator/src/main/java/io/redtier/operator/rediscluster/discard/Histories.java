package io.redtier.operator.rediscluster.discard;

import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Follows the history of each primary until the node has copied a successor. Start with {@link #NONE}, and pass each
 * observation to the result of the previous one. Immutable.
 */
public final class Histories {

    public static final Histories NONE = new Histories(Map.of(), List.of(), List.of());

    private final Map<String, History> byPod;
    private final List<NodeView> previous;
    private final List<Discard> discards;

    private Histories(Map<String, History> byPod, List<NodeView> previous, List<Discard> discards) {
        this.previous = List.copyOf(previous);
        this.byPod = byPod;
        this.discards = List.copyOf(discards);
    }

    /** @param nodes all Redis nodes of the RedisCluster, including those that do not answer */
    public Histories after(List<NodeView> nodes) {
        Map<String, History> next = new HashMap<>();
        List<Discard> found = new ArrayList<>();
        for (NodeView node : nodes) {
            History history = byPod.get(node.pod());
            history = history == null ? null : history.after(node, nodes);
            if (history != null && history.isOverwritten(node)) {
                history.discard(node, copiedBy(node, nodes)).ifPresent(found::add);
            } else if (history != null && !history.isContinuedBy(node, nodes)) {
                next.put(node.pod(), history);
            } else if (node.isPrimary()) {
                next.put(node.pod(), History.of(node).after(node, nodes));
            }
        }
        return new Histories(next, nodes, found);
    }

    /**
     * Returns how many changes the replica's primary has made since the previous observation. Empty if that is unknown,
     * or if the replica had already copied the primary by then.
     */
    private OptionalLong copiedBy(NodeView replica, List<NodeView> nodes) {
        return nodes.stream()
                .filter(replica::replicates)
                .map(primary -> primary.data().progress())
                .flatMapToLong(now -> previous.stream()
                        .map(NodeView::data)
                        .filter(before -> now.continues(before.progress()))
                        .filter(before ->
                                before.offset() < replica.data().progress().backlogStart())
                        .mapToLong(before -> now.changes() - before.progress().changes()))
                .findFirst();
    }

    /** Returns the discards that the last observation revealed. Each discard is returned once. */
    public List<Discard> discards() {
        return discards;
    }
}
