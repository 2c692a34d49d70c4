package io.redtier.operator.rediscluster.sharding;

import java.util.List;
import java.util.Locale;

/**
 * The shards of a source in Cluster mode. Until the promotion, a placeholder primary at the relay's address owns the slots
 * of each shard, see placeholders.sh. Immutable.
 *
 * @param shards the slots of each shard
 * @param relay the IP address of the relay
 */
public record SourceLayout(List<Slots> shards, String relay) {

    /**
     * The node timeout until the promotion: ten years. Placeholders never answer on the cluster bus. With an ordinary
     * timeout, the Redis nodes would consider the cluster down, and would reject writes for seconds after the promotion.
     */
    public static final String NODE_TIMEOUT_MILLIS = "315360000000";

    private static final String PLACEHOLDER = "f".repeat(36);

    public SourceLayout {
        shards = List.copyOf(shards);
    }

    /** Returns the node ID of the placeholder of a shard. */
    static String placeholder(int shard) {
        return PLACEHOLDER + String.format(Locale.ROOT, "%04d", shard);
    }

    static boolean isPlaceholder(String nodeId) {
        return nodeId.startsWith(PLACEHOLDER);
    }

    /** Returns the shard that the start script assigns to the pod. */
    int shardOf(ShardNode node) {
        return node.node().ordinal() % shards.size();
    }

    /** Returns whether the Redis node replicates the placeholder of its shard, and would take over exactly its slots. */
    boolean isFollowedBy(ShardNode node) {
        int shard = shardOf(node);
        return node.primaryId().equals(placeholder(shard))
                && node.entryOf(node.primaryId())
                        .filter(entry -> entry.slots().equals(shards.get(shard)))
                        .isPresent();
    }
}
