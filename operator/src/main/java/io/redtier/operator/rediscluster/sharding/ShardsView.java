package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Observed nodes of one RedisCluster of mode Cluster. Immutable.
 *
 * @param nodes one entry for every data pod that is wanted or exists, in order of their ordinals
 * @param blocked slots whose migration was refused
 * @param overdue the names of the pods that have not started within their grace period
 */
public record ShardsView(List<ShardNode> nodes, BlockedSlots blocked, Set<String> overdue) {

    public ShardsView {
        nodes = List.copyOf(nodes);
        overdue = Set.copyOf(overdue);
    }

    /** Creates a view in which no pod is overdue. */
    public ShardsView(List<ShardNode> nodes, BlockedSlots blocked) {
        this(nodes, blocked, Set.of());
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

    /** Returns the Redis nodes that do not answer or are terminating. */
    List<ShardNode> missing() {
        return nodes.stream()
                .filter(node -> !node.isUp() || node.node().terminating())
                .toList();
    }

    /** Returns the Redis nodes that may hold data which the operator cannot see. */
    List<ShardNode> unseen(ShardsSpec spec) {
        return nodes.stream()
                .filter(node -> node.mayHoldUnseenData(spec.persistent()))
                .toList();
    }

    /** Returns whether no pod may hold unseen data, and every wanted pod answers or has had its time to start. */
    boolean showsAllData(ShardsSpec spec) {
        return unseen(spec).isEmpty()
                && missing().stream().filter(spec::keeps).allMatch(node -> overdue.contains(node.pod()));
    }

    /** Returns whether no pod may hold unseen data, and every wanted pod answers. */
    boolean isComplete(ShardsSpec spec) {
        return unseen(spec).isEmpty() && missing().stream().noneMatch(spec::keeps);
    }

    /** Describes what must happen before slots are assigned, to be read after "until". */
    String describeWait(ShardsSpec spec) {
        return (unseen(spec).isEmpty()
                        ? "these pods, which hold no data, start or exceed their grace period: "
                        : "these pods report what data they hold: ")
                + missing().stream().map(ShardNode::pod).collect(Collectors.joining(", "));
    }

    ShardsView without(List<ShardNode> others) {
        return new ShardsView(
                nodes.stream().filter(node -> !others.contains(node)).toList(), blocked, overdue);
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
