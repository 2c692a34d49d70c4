package io.redtier.operator.rediscluster.sentinel;

import io.redtier.operator.rediscluster.plan.NodeStorage.AofTimes;
import io.redtier.operator.rediscluster.plan.NodeStorage.FileState;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.PrimaryEpoch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Orders the candidates of an election that needs an approval, by how likely each has the latest writes. The order
 * proves nothing, so it never replaces the approval. Pure.
 */
record CopyRanking(ClusterView view) {

    /** A difference in keys that says nothing, however few keys there are in all. */
    private static final long FEW_KEYS = 10;

    List<NodeView> bestFirst(List<NodeView> candidates) {
        List<NodeView> remaining = new ArrayList<>(candidates);
        List<NodeView> ranked = new ArrayList<>();
        while (!remaining.isEmpty()) {
            NodeView best = best(remaining);
            remaining.remove(best);
            ranked.add(best);
        }
        return ranked;
    }

    /** Most rules can compare only some pairs of copies, so they eliminate candidates and form no comparator. */
    private NodeView best(List<NodeView> candidates) {
        List<NodeView> remaining = candidates;
        for (BiPredicate<NodeView, NodeView> beats : rules()) {
            List<NodeView> rivals = remaining;
            List<NodeView> unbeaten = rivals.stream()
                    .filter(node -> rivals.stream().noneMatch(rival -> beats.test(rival, node)))
                    .toList();
            remaining = unbeaten.isEmpty() ? rivals : unbeaten;
        }
        return remaining.get(0);
    }

    /** Returns the rules by which a copy beats another one, with the strongest evidence first. */
    private List<BiPredicate<NodeView, NodeView>> rules() {
        String lastPrimary = view.recorded().map(PrimaryEpoch::pod).orElse(view.lastPrimary());
        return List.of(
                prefer(node -> !node.isBlank()),
                prefer(node -> !view.wasOverruled(node)),
                NodeView::isAheadOf,
                CopyRanking::wentOnAfter,
                prefer(node -> node.data().storage().files() != FileState.LOADED_OUTDATED),
                (node, other) -> times(node).wasAppendedAfter(times(other)),
                CopyRanking::hasLaterOffset,
                CopyRanking::holdsClearlyMore,
                prefer(node -> !node.hasLoadedIncompleteFiles()),
                prefer(NodeView::isPrimary),
                prefer(node -> node.pod().equals(lastPrimary)),
                (node, other) -> times(other).written() > 0
                        && times(node).appended() > times(other).written(),
                (node, other) -> node.data().keys() > other.data().keys());
    }

    private static BiPredicate<NodeView, NodeView> prefer(Predicate<NodeView> quality) {
        return (node, other) -> quality.test(node) && !quality.test(other);
    }

    private static AofTimes times(NodeView node) {
        return node.data().storage().loaded();
    }

    /** The offset keeps growing across failovers. Data from an append-only file has no offset. */
    private static boolean hasLaterOffset(NodeView node, NodeView other) {
        return other.data().offset() > 0 && node.data().offset() > other.data().offset();
    }

    /**
     * Whether another history holds over a tenth more keys, and more than {@link #FEW_KEYS}. Nodes that stopped seconds
     * apart differ by what expired or was written in between; a difference above that says that the node went on as a
     * primary while nobody looked.
     */
    static boolean holdsClearlyMore(NodeView node, NodeView other) {
        long keys = other.data().keys();
        return !node.data().replicationId().equals(other.data().replicationId())
                && node.data().keys() > keys + Math.max(FEW_KEYS, keys / 10);
    }

    /**
     * Whether {@code node} leads since it was promoted, while {@code other} was restarted and leads no more. The same
     * would be seen of one that hung while another one led, so a person has to say.
     */
    static boolean wentOnAfter(NodeView node, NodeView other) {
        return node.isPrimary()
                && !node.isBlank()
                && !node.data().previousReplicationId().isEmpty()
                && other.data().role() == NodeView.Role.PARKED;
    }
}
