package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Approval requests of mode Cluster: what a person may allow where a plan can't be sure. Pure. */
final class ApprovalRequests {

    private ApprovalRequests() {}

    /** To erase a node without a shard, so that it can join one. */
    static ApprovalRequest erase(ShardNode node) {
        return new ApprovalRequest(
                ApprovalKind.EraseNode,
                ApprovalRequest.idOf("erase " + node.id(), node.node(), List.of(node.node())),
                "erase " + node.pod() + " and reset it; its "
                        + node.node().data().keys() + " keys will be lost",
                "all keys on " + node.pod());
    }

    /** To have all nodes forget one that is no pod of the RedisCluster. */
    static ApprovalRequest forget(ClusterNodesEntry foreigner, List<ShardNode> nodes) {
        return new ApprovalRequest(
                ApprovalKind.ForgetNode,
                ApprovalRequest.idOf("forget " + foreigner.id(), nodes.get(0).node(), views(nodes)),
                "make all Redis nodes forget the node at " + foreigner.ip(),
                "any data that exists only on the node at " + foreigner.ip());
    }

    /**
     * To remove surplus pods without knowing what is on their volumes.
     *
     * @param all every node of the RedisCluster
     */
    static ApprovalRequest letGo(List<ShardNode> unseen, List<ShardNode> all) {
        // It has to hold for as long as it takes, in which replicas may be promoted: their data do not count.
        String pods = all.stream().map(node -> node.node().uid()).collect(Collectors.joining(" "));
        return new ApprovalRequest(
                        ApprovalKind.RemoveUnreachablePods,
                        ApprovalRequest.idOf(
                                "let go " + names(unseen) + " of " + pods,
                                unseen.get(0).node(),
                                List.of()),
                        "remove " + names(unseen) + " without checking their data; their volumes are kept",
                        "any data that exists only on " + names(unseen))
                .during(names(unseen), views(unseen));
    }

    /** To fail over to a replica although others may hold more. */
    static ApprovalRequest takeover(ShardNode replica, Slots slots, List<ShardNode> unseen) {
        return ApprovalRequest.losing(
                        ApprovalKind.TakeOverSlots,
                        ApprovalRequest.idOf("takeover " + slots, replica.node(), concerned(replica, unseen)),
                        "let " + replica.node().describeData() + " take over slots " + slots,
                        "any data in these slots that exists only on " + names(unseen))
                .during(slots.toString(), views(unseen));
    }

    /** Returns the same request, with a warning if another replica may have been promoted behind a partition. */
    static ApprovalRequest takeover(ShardNode replica, Slots slots, List<ShardNode> unseen, SlotOwnership ownership) {
        return withRival(takeover(replica, slots, unseen), slots, ownership)
                .during(slots.toString(), possibleHolders(slots, unseen, ownership));
    }

    /**
     * To give slots to a shard that has none of their keys. The shard's primary takes a new config epoch, which applies to
     * all its slots, and overrules a replica that was elected in its place behind a partition.
     */
    static ApprovalRequest giveAway(Shard shard, Slots slots, List<ShardNode> unseen, SlotOwnership ownership) {
        ShardNode owner = shard.primary();
        String overruled = !shard.slots().isEmpty() && ownership.hasAbsentReplica(owner.id())
                ? "; if an unreachable replica has replaced " + owner.pod()
                        + ", one of the two also loses its recent writes to slots " + shard.slots()
                : "";
        String lost = "any data in these slots on " + names(unseen);
        ApprovalRequest request = new ApprovalRequest(
                ApprovalKind.AssignEmptySlots,
                ApprovalRequest.idOf(
                        "give away " + slots + (overruled.isEmpty() ? "" : " over " + shard.slots()),
                        owner.node(),
                        concerned(owner, unseen)),
                "give slots " + slots + " to " + owner.pod() + " without data; " + lost + " will be lost" + overruled,
                lost + overruled);
        return withRival(request, slots, ownership).during(slots.toString(), possibleHolders(slots, unseen, ownership));
    }

    /** Returns the request to divide all slots among empty Redis nodes, which know of no earlier owner. */
    static ApprovalRequest startEmpty(List<ShardNode> owners, List<ShardNode> unseen, SlotOwnership ownership) {
        ShardNode first = owners.get(0);
        ApprovalRequest request = ApprovalRequest.losing(
                ApprovalKind.AssignEmptySlots,
                ApprovalRequest.idOf("start empty " + names(owners), first.node(), concerned(first, unseen)),
                "give slots " + Slots.ALL + " to " + names(owners) + " without data",
                "any data in these slots on " + names(unseen));
        return withRival(request, Slots.ALL, ownership).during(Slots.ALL.toString(), views(unseen));
    }

    /** Returns the request to end a migration whose target may be one of the {@code unseen} nodes. */
    static ApprovalRequest endMigration(ShardNode owner, Slots slots, List<ShardNode> unseen) {
        return ApprovalRequest.losing(
                        ApprovalKind.AssignSlotsWithKeys,
                        ApprovalRequest.idOf("end migration " + slots, owner.node(), concerned(owner, unseen)),
                        "end the migration of slots " + slots + " from " + owner.pod() + " without its target",
                        "any data in these slots that exists only on " + names(unseen))
                .undoneIf("the target has already claimed these slots and returns")
                .during(slots.toString(), views(unseen));
    }

    /** A node whose shard is unknown may hold any slot. */
    private static List<NodeView> possibleHolders(Slots slots, List<ShardNode> unseen, SlotOwnership ownership) {
        return views(unseen.stream()
                .filter(node -> ownership.up().noneMatch(witness -> isInOtherShard(node, slots, witness)))
                .toList());
    }

    /** The address of a failed entry may belong to another pod by now. */
    private static boolean isInOtherShard(ShardNode node, Slots slots, ShardNode witness) {
        return witness.entries().stream()
                .filter(entry ->
                        entry.ip().equals(node.ip()) && !entry.liveness().failed())
                .map(entry ->
                        witness.entryOf(entry.primaryId()).orElse(entry).claim().slots())
                .anyMatch(owned -> !owned.isEmpty() && !owned.intersects(slots));
    }

    /** Redis keeps the claim with the higher config epoch, and no command raises that epoch by more than one. */
    private static ApprovalRequest withRival(ApprovalRequest request, Slots slots, SlotOwnership ownership) {
        if (ownership.unassigned().intersects(slots)) {
            return request.undoneIf("an unreachable Redis node owns these slots and returns");
        }
        boolean possible = ownership.ownedByAbsent().entrySet().stream()
                .anyMatch(owner -> owner.getValue().intersects(slots) && ownership.hasAbsentReplica(owner.getKey()));
        return possible ? request.undoneIf("an unreachable replica was promoted in the meantime and returns") : request;
    }

    /** To give slots that belong to nobody to a node that holds keys of them. */
    static ApprovalRequest own(ShardNode keeper, Slots slots) {
        return new ApprovalRequest(
                ApprovalKind.AssignSlotsWithKeys,
                ApprovalRequest.idOf("own " + slots, keeper.node(), List.of(keeper.node())),
                "give slots " + slots + " to " + keeper.pod() + " with the "
                        + keeper.node().data().keys() + " keys that it holds",
                "any data in these slots that " + keeper.pod() + " lacks");
    }

    private static List<NodeView> concerned(ShardNode subject, List<ShardNode> unseen) {
        return views(Stream.concat(Stream.of(subject), unseen.stream()).toList());
    }

    private static List<NodeView> views(List<ShardNode> nodes) {
        return nodes.stream().map(ShardNode::node).toList();
    }

    private static String names(List<ShardNode> nodes) {
        return nodes.isEmpty()
                ? "a node that is gone"
                : nodes.stream().map(ShardNode::pod).collect(Collectors.joining(", "));
    }
}
