package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.List;
import java.util.Set;

/**
 * Observed nodes of one RedisCluster of mode Cluster. Immutable.
 *
 * @param nodes one entry for every data pod that is wanted or exists, in order of their ordinals
 * @param blocked slots whose migration was refused
 */
public record ShardsView(List<ShardNode> nodes, BlockedSlots blocked) {

    public ShardsView {
        nodes = List.copyOf(nodes);
    }

    /** One in which no migration was refused. */
    public ShardsView(List<ShardNode> nodes) {
        this(nodes, BlockedSlots.NONE);
    }

    /** The nodes that answer and stay. */
    public List<ShardNode> up() {
        return nodes.stream()
                .filter(node -> node.isUp() && !node.node().terminating())
                .toList();
    }

    /** The pods without what they say of the cluster. */
    public List<NodeView> pods() {
        return nodes.stream().map(ShardNode::node).toList();
    }

    /**
     * Slots whose migration is blocked. Immutable.
     *
     * @param slots that are left where they are for now
     * @param targets pods that get no slots for now
     * @param reasons what stands in the way and what to do about it, for people
     */
    public record BlockedSlots(Slots slots, Set<String> targets, List<String> reasons) {

        public static final BlockedSlots NONE = new BlockedSlots(Slots.NONE, Set.of(), List.of());

        public BlockedSlots {
            targets = Set.copyOf(targets);
            reasons = List.copyOf(reasons);
        }
    }
}
