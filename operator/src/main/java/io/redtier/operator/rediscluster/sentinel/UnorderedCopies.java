package io.redtier.operator.rediscluster.sentinel;

import io.redtier.operator.rediscluster.plan.NodeStorage.AofTimes;
import io.redtier.operator.rediscluster.plan.NodeStorage.FileState;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import java.util.List;
import java.util.Optional;

/**
 * Finds the candidates for an election if the files of the last primary may not be the newest copy. Key counts do not
 * help then, because clients overwrite keys. Pure.
 *
 * @param copies the Redis nodes with data, which no other Redis node is known to be ahead of
 * @param lastPrimaries those of {@code copies} that may have been the last primary
 */
record UnorderedCopies(ClusterView view, List<NodeView> copies, List<NodeView> lastPrimaries) {

    /** Returns the Redis nodes that may have the newest data; empty if the usual rules apply. */
    Optional<List<NodeView>> candidates() {
        if (histories(copies) < 2) {
            return Optional.empty();
        }
        List<NodeView> deciding = lastPrimaries.isEmpty() ? copies : lastPrimaries;
        if (deciding.stream().anyMatch(NodeView::hasLoadedIncompleteFiles)) {
            return Optional.of(sourceOfSync().map(List::of).orElse(copies));
        }
        boolean unknown = lastPrimaries.isEmpty()
                ? view.wasFormed() && haveLostTheirHistories()
                : lastPrimaries.stream().anyMatch(this::hasLoadedOldSnapshot)
                        || lastPrimaries.stream().allMatch(this::mayHaveLoadedOldAof);
        return unknown ? Optional.of(copies) : Optional.empty();
    }

    /**
     * A Redis node that has only the snapshot of its last sync cannot be ahead of the source of that sync. The source is
     * known if only one other history exists, and no Redis node has lost its data.
     */
    private Optional<NodeView> sourceOfSync() {
        List<NodeView> others = copies.stream()
                .filter(node -> node.data().storage().files() != FileState.LOADED_FROM_SYNC)
                .toList();
        boolean known = others.size() == copies.size() - 1
                && histories(others) == 1
                && others.stream().noneMatch(node -> node.hasLoadedIncompleteFiles() || view.wasOverruled(node))
                && view.nodes().stream()
                        .allMatch(node -> node.isUp() && node.data().keys() > 0);
        return known ? others.stream().findFirst() : Optional.empty();
    }

    private boolean haveLostTheirHistories() {
        List<NodeView> eligible =
                copies.stream().filter(node -> !view.wasOverruled(node)).toList();
        return histories(eligible) > 1
                && eligible.stream().anyMatch(node -> node.data().storage().appendOnly());
    }

    /** The replication offset keeps growing across failovers, and a snapshot records it. */
    private boolean hasLoadedOldSnapshot(NodeView last) {
        return last.data().role() == Role.PARKED
                && !last.data().storage().appendOnly()
                && last.data().offset() > 0
                && copies.stream()
                        .anyMatch(other -> other.data().offset() > last.data().offset() && !view.wasOverruled(other));
    }

    /** A later write suggests an unobserved failover. It proves none, because a replica that hung writes old data late. */
    private boolean mayHaveLoadedOldAof(NodeView last) {
        AofTimes times = last.data().storage().loaded();
        return copies.stream()
                .filter(other -> !view.wasOverruled(other))
                .anyMatch(other -> other.data().storage().loaded().wasAppendedAfter(times));
    }

    private static long histories(List<NodeView> nodes) {
        return nodes.stream()
                .map(node -> node.data().replicationId())
                .distinct()
                .count();
    }
}
