package io.redtier.operator.rediscluster.sharding;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The pods that hold the copy of one shard of a source. Immutable.
 *
 * @param number the shard's index in the {@link SourceLayout}
 * @param pods all pods of the shard, whether they answer or not
 * @param followers the Redis nodes that answer and replicate the shard's placeholder
 * @param promoted whether Redis nodes of the RedisCluster own all slots of the shard
 */
record CopiedShard(int number, Slots slots, List<ShardNode> pods, List<ShardNode> followers, boolean promoted) {

    /** A connected Redis node that is less far behind than this catches up in well under a second. */
    private static final long CLOSE_BYTES = 1 << 20;

    static List<CopiedShard> of(ShardsView view, SourceLayout layout) {
        // Placeholders have the lowest epoch, so a slot that any Redis node attributes to a real one is promoted.
        Slots promoted = view.nodes().stream()
                .flatMap(node -> node.entries().stream())
                .filter(entry -> !SourceLayout.isPlaceholder(entry.id()))
                .map(ClusterNodesEntry::slots)
                .reduce(Slots.NONE, Slots::and);
        List<ShardNode> followers =
                view.up().stream().filter(layout::isFollowedBy).toList();
        return IntStream.range(0, layout.shards().size())
                .mapToObj(number -> new CopiedShard(
                        number,
                        layout.shards().get(number),
                        inShard(view.nodes(), layout, number),
                        inShard(followers, layout, number),
                        layout.shards().get(number).without(promoted).isEmpty()))
                .toList();
    }

    private static List<ShardNode> inShard(List<ShardNode> nodes, SourceLayout layout, int number) {
        return nodes.stream().filter(node -> layout.shardOf(node) == number).toList();
    }

    static boolean isConnected(ShardNode node) {
        return node.node().data().linkUp();
    }

    /** Returns whether the Redis node has received the shard's data. After a restart, only its keys show that. */
    static boolean holdsCopy(ShardNode node) {
        return node.vitals().linkDownMillis() != Long.MAX_VALUE
                || node.node().data().keys() > 0;
    }

    /** Returns the follower with the most recent data. */
    Optional<ShardNode> newest() {
        return followers.stream()
                .max(Comparator.comparing(CopiedShard::isConnected)
                        .thenComparing(CopiedShard::holdsCopy)
                        .thenComparingLong(node -> node.node().data().offset())
                        .thenComparingLong(node -> node.node().data().keys())
                        .thenComparingInt(node -> -node.node().ordinal()));
    }

    /**
     * Returns the followers that can become the primary, in the order of their pods. While followers are connected, small
     * differences between their offsets do not count, so that the choice is stable under write load.
     */
    List<ShardNode> candidates() {
        Optional<ShardNode> newest = newest();
        if (newest.filter(CopiedShard::isConnected).isEmpty()) {
            return newest.stream().toList();
        }
        long offset = newest.orElseThrow().node().data().offset();
        return followers.stream()
                .filter(node -> isConnected(node) && offset - node.node().data().offset() < CLOSE_BYTES)
                .toList();
    }

    /** Returns the pods that may hold a copy that cannot be observed now. */
    List<ShardNode> unseen(boolean persistent) {
        return pods.stream().filter(node -> node.mayHoldUnseenData(persistent)).toList();
    }
}
