package io.redtier.operator.rediscluster.sharding;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.sharding.ShardStep.AddSlots;
import io.redtier.operator.rediscluster.sharding.ShardStep.Election;
import io.redtier.operator.rediscluster.sharding.ShardStep.Forget;
import io.redtier.operator.rediscluster.sharding.ShardStep.Takeover;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans failovers of shards: which replica takes over from a primary that does not answer, who gets slots without a
 * copy, and which dead nodes are forgotten.
 */
final class FailoverPlanner {

    private final ShardsView view;
    private final ShardsSpec spec;
    private final SlotOwnership ownership;
    private final List<Step> steps = new ArrayList<>();
    private final List<Step> elections = new ArrayList<>();
    private final List<Step> forgets = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private boolean lost;

    FailoverPlanner(ShardsView view, ShardsSpec spec, SlotOwnership ownership) {
        this.view = view;
        this.spec = spec;
        this.ownership = ownership;
        ownership.ownedByAbsent().forEach(this::failOver);
        UnfinishedMigrations.absentTargets(ownership).stream()
                .filter(id -> !ownership.ownedByAbsent().containsKey(id))
                .forEach(this::failOverMigrationTarget);
        if (steps.isEmpty() && view.showsAllData(spec)) {
            forgetDeadNodes();
        }
    }

    List<Step> steps() {
        return steps;
    }

    /** Forced elections, which only bring forward what the nodes would do by themselves. */
    List<Step> elections() {
        return elections;
    }

    /** Dead nodes to forget, after everything else. */
    List<Step> forgets() {
        return forgets;
    }

    List<Problem> problems() {
        return problems;
    }

    /** Whether there are slots of which no node that answers has a copy. */
    boolean hasLostSlots() {
        return lost;
    }

    private void failOver(String id, Slots slots) {
        List<ShardNode> replicas = ownership.replicasOf(id);
        ClusterNodesEntry last = ownership.absent().get(id);
        if (replicas.isEmpty()) {
            lost = true;
            reassignLostSlots(id, slots);
        } else if (ownership.hasMajority()
                && !last.ip().isEmpty()
                && last.liveness().silentMillis() <= spec.patienceMillis()) {
            problems.add(new Problem(
                    Degraded.WAITING_FOR_FAILOVER,
                    "the primary of slots " + slots + " at " + last.ip()
                            + " does not answer; the other primaries will promote one of " + names(replicas)));
            forceElection(id, slots, last, replicas);
        } else if (!view.unseen(spec).isEmpty()
                || new ReplicaCopies(replicas).candidates().size() > 1) {
            takeOverIfApproved(slots, new ReplicaCopies(replicas));
        } else {
            takeOver(
                    new ReplicaCopies(replicas).newest(),
                    "the primary of slots " + slots
                            + " is gone, the other primaries cannot elect a replacement, and no other node holds"
                            + " more of its data");
        }
    }

    private void takeOverIfApproved(Slots slots, ReplicaCopies copies) {
        List<ApprovalRequest> requests = new ArrayList<>();
        for (ShardNode replica : copies.candidates()) {
            List<ShardNode> losers = new ArrayList<>(view.unseen(spec));
            losers.addAll(copies.rivalsOf(replica));
            ApprovalRequest takeover = ApprovalRequests.takeover(replica, slots, losers, ownership);
            if (takeover.isTaken(spec.approved())) {
                takeOver(replica, takeover.reason());
                return;
            }
            requests.add(takeover);
        }
        problems.add(
                view.unseen(spec).isEmpty()
                        ? new Problem(
                                Degraded.AMBIGUOUS_PRIMARY,
                                "the primary of slots " + slots
                                        + " is gone, and any of these replicas may have the latest data: "
                                        + names(copies.candidates()),
                                requests)
                        : waitingForNodes(slots, requests));
    }

    /**
     * A takeover claims all slots that the replica last knew of its primary, and wins over every other claim. Slots
     * that were migrated while it did not run would be taken from their owner, with their keys: so it has to hear of
     * the migration first.
     */
    private void takeOver(ShardNode replica, String reason) {
        Slots moved = ownership.supersededSlots(replica);
        if (moved.isEmpty()) {
            steps.add(new Takeover(replica, reason));
            return;
        }
        problems.add(new Problem(
                Degraded.WAITING_FOR_FAILOVER,
                replica.pod() + " will replace its lost primary as soon as it learns that slots " + moved
                        + " now belong to other shards"));
    }

    /**
     * Kubernetes reports at once that a process has ended; the other nodes notice only after a node timeout. As in
     * Redis, a replica that was disconnected for longer is not elected. All replicas have to have noticed, for only
     * then they have all data that they will get, and no better one may be missing. One election at a time, for two
     * would compete for votes.
     */
    private void forceElection(String id, Slots slots, ClusterNodesEntry last, List<ShardNode> replicas) {
        ShardNode replica = new ReplicaCopies(replicas).newest();
        boolean ended = view.nodes().stream()
                .filter(node -> node.ip().equals(last.ip()))
                .anyMatch(node -> node.isStopped() || node.isDown() && !replica.isConnectedTo(id));
        boolean allNoticed =
                replicas.stream().noneMatch(node -> node.node().data().linkUp());
        boolean othersMayBeBetter = replica.entries().stream()
                .anyMatch(entry -> entry.primaryId().equals(id)
                        && !entry.liveness().failed()
                        && replicas.stream().noneMatch(node -> node.id().equals(entry.id())));
        if (ended
                && allNoticed
                && replica.vitals().linkDownMillis() <= spec.nodeTimeoutMillis()
                && !othersMayBeBetter
                && ownership.canBeElected(replica)
                && elections.isEmpty()) {
            elections.add(new Election(
                    replica,
                    id,
                    spec.handoverPatienceMillis(),
                    "the process of the primary of slots " + slots
                            + " has exited, and no other replica has more of its data"));
        }
    }

    /**
     * Redis elects no replica of a primary without slots, though it may have keys of one that was being migrated there.
     */
    private void failOverMigrationTarget(String id) {
        List<ShardNode> replicas = ownership.replicasOf(id);
        ClusterNodesEntry last = ownership.absent().get(id);
        if (replicas.isEmpty()) {
            return;
        }
        if (last == null || isDead(last)) {
            takeOver(
                    new ReplicaCopies(replicas).newest(),
                    "its primary was lost while importing slots and may have held keys of those slots");
        } else {
            problems.add(new Problem(
                    Degraded.WAITING_FOR_FAILOVER,
                    "the node at " + last.ip()
                            + ", which is importing slots, does not answer; if this persists, one of " + names(replicas)
                            + " will take over"));
        }
    }

    private void reassignLostSlots(String id, Slots slots) {
        ClusterNodesEntry last = ownership.absent().get(id);
        if (view.showsAllData(spec) && !isDead(last)) {
            problems.add(new Problem(
                    Degraded.WAITING_FOR_NODES,
                    "slots " + slots + " are owned by a node at " + last.ip() + " (" + id
                            + ") that is not a pod of this RedisCluster but was recently active. The slots are not"
                            + " reassigned while that node is active. If this persists, stop the node, or run"
                            + " CLUSTER FORGET " + id
                            + " on every node"));
        } else if (view.showsAllData(spec)) {
            steps.addAll(UnfinishedMigrations.keepImports(ownership, id, slots));
            steps.add(forget(
                    id,
                    "no pod is this node or can hold a copy of its data: slots " + slots
                            + " are reassigned without data"));
        } else {
            reassignUnseenSlots(id, slots);
        }
    }

    /** No node that answers has a copy; one that does not may have it. */
    private void reassignUnseenSlots(String id, Slots slots) {
        List<ShardNode> replaced = ownership
                .up()
                .filter(node ->
                        !node.slots().isEmpty() && node.slots().without(slots).isEmpty())
                .toList();
        // A former primary becomes a replica as soon as it hears of its successor, and can then take over with its
        // data.
        if (replaced.stream().anyMatch(node -> node.entryOf(id).isPresent())) {
            problems.add(waitingForNodes(slots, List.of()));
            return;
        }
        List<ShardNode> losers =
                Stream.concat(view.missing().stream(), replaced.stream()).toList();
        Optional<Shard> heir = ownership
                .heirs()
                .filter(shard -> formerOwners(shard, id, slots).allMatch(former -> ownership.byId(former) == null))
                .findFirst();
        Optional<ApprovalRequest> approval =
                heir.map(shard -> ApprovalRequests.giveAway(shard, slots, losers, ownership));
        if (approval.filter(o -> o.isTaken(spec.approved())).isPresent()) {
            ShardNode owner = heir.orElseThrow().primary();
            String reason = approval.get().reason();
            steps.addAll(UnfinishedMigrations.keepImports(ownership, id, slots));
            formerOwners(heir.get(), id, slots)
                    .forEach(former -> steps.add(new Forget(List.of(owner), former, reason)));
            steps.add(forget(id, reason));
            steps.add(new AddSlots(owner, slots, reason));
        } else {
            problems.add(waitingForNodes(slots, approval.stream().toList()));
        }
    }

    /**
     * Returns the other node IDs to which the heir attributes the slots, because it has missed a failover or a migration.
     * Redis rejects the slots until the heir has forgotten those nodes.
     */
    private static Stream<String> formerOwners(Shard heir, String ownerId, Slots slots) {
        return heir.primary().entries().stream()
                .filter(entry -> !entry.id().equals(ownerId) && entry.slots().intersects(slots))
                .map(ClusterNodesEntry::id);
    }

    private Problem waitingForNodes(Slots slots, List<ApprovalRequest> approvals) {
        return new Problem(
                Degraded.WAITING_FOR_NODES,
                "slots " + slots + " have no running owner and are not reassigned until " + view.describeWait(spec),
                approvals);
    }

    /** A replica can't forget its own primary, so one that still has replicas is kept. */
    private void forgetDeadNodes() {
        for (Map.Entry<String, ClusterNodesEntry> absent : ownership.absent().entrySet()) {
            ClusterNodesEntry last = absent.getValue();
            boolean isNeeded = ownership.ownedByAbsent().containsKey(absent.getKey())
                    || !ownership.replicasOf(absent.getKey()).isEmpty()
                    || UnfinishedMigrations.peerIds(ownership).contains(absent.getKey())
                    || !isDead(last);
            if (!isNeeded) {
                forgets.add(forget(absent.getKey(), "no pod has this node ID any more"));
            }
        }
    }

    private boolean isDead(ClusterNodesEntry last) {
        return last.liveness().failed() || last.liveness().silentMillis() > spec.patienceMillis();
    }

    private Forget forget(String id, String reason) {
        return new Forget(
                ownership.up().filter(node -> node.entryOf(id).isPresent()).toList(), id, reason);
    }

    private static String names(List<ShardNode> nodes) {
        return nodes.stream().map(ShardNode::pod).collect(Collectors.joining(", "));
    }
}
