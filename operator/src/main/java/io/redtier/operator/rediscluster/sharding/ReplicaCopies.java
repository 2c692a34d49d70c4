package io.redtier.operator.rediscluster.sharding;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares the replicas of a lost primary. A replica that has restarted from its append-only file has no replication history, and
 * its key count does not show its age, because clients overwrite keys. Pure.
 *
 * @param replicas not empty
 */
record ReplicaCopies(List<ShardNode> replicas) {

    /** Returns the replica that most likely has the newest data. */
    ShardNode newest() {
        Comparator<ShardNode> byData = Comparator.comparing((ShardNode node) -> keys(node) > 0)
                .thenComparing(node -> !node.node().hasLoadedIncompleteFiles())
                .thenComparingLong(ReplicaCopies::keys);
        return leading().stream()
                .max(byData.thenComparing(node -> -node.node().ordinal()))
                .orElseThrow();
    }

    /** Returns the replicas that may have the newest data, beginning with {@link #newest}. */
    List<ShardNode> candidates() {
        return Stream.concat(Stream.of(newest()), rivalsOf(newest()).stream().filter(leading()::contains))
                .toList();
    }

    /** Returns the replicas that may have data which this replica lacks. */
    List<ShardNode> rivalsOf(ShardNode replica) {
        String history = replica.node().data().replicationId();
        return replicas.stream()
                .filter(other -> keys(other) > 0 && !replica.node().isAheadOf(other.node()))
                .filter(other -> !other.node().data().replicationId().equals(history))
                .toList();
    }

    private List<ShardNode> leading() {
        List<ShardNode> leading = replicas.stream()
                .filter(node ->
                        replicas.stream().noneMatch(other -> other.node().isAheadOf(node.node())))
                .toList();
        return leading.isEmpty() ? replicas : leading;
    }

    private static long keys(ShardNode replica) {
        return replica.node().data().keys();
    }
}
