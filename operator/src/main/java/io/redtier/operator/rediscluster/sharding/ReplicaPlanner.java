package io.redtier.operator.rediscluster.sharding;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.sharding.ShardStep.Attach;
import io.redtier.operator.rediscluster.sharding.ShardStep.Erase;
import io.redtier.operator.rediscluster.sharding.ShardStep.Handover;
import io.redtier.operator.rediscluster.sharding.ShardStep.Release;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plans the replicas of every shard (their placement: {@link ReplicaAntiAffinity}), and has surplus pods fail over
 * before they are removed.
 */
final class ReplicaPlanner {

    /**
     * Replicas are exchanged only when no node was restarted for so long, in milliseconds: one that has just come may
     * leave again.
     */
    static final long CALM_MILLIS = 300_000;

    private final ShardsView view;
    private final ShardsSpec spec;
    private final SlotOwnership ownership;
    private final List<Step> steps;
    private final List<Problem> problems;

    ReplicaPlanner(ShardsView view, ShardsSpec spec, SlotOwnership ownership) {
        this(view, spec, ownership, new ArrayList<>(), new ArrayList<>());
    }

    private ReplicaPlanner(
            ShardsView view, ShardsSpec spec, SlotOwnership ownership, List<Step> steps, List<Problem> problems) {
        this.view = view;
        this.spec = spec;
        this.ownership = ownership;
        this.steps = steps;
        this.problems = problems;
    }

    /** The same for another spec, adding to the steps and problems of this one. */
    ReplicaPlanner withSpec(ShardsSpec other) {
        return new ReplicaPlanner(view, other, ownership, steps, problems);
    }

    List<Step> steps() {
        return steps;
    }

    List<Problem> problems() {
        return problems;
    }

    /**
     * A replica may keep an address that its primary no longer has, with the link down, while CLUSTER NODES looks well
     * and nobody repairs it.
     */
    void reconnectReplicas() {
        for (Shard shard : ownership.shards()) {
            for (ShardNode replica : shard.replicas()) {
                if (!replica.node().replicates(shard.primary().node()) && replica.knowsAddressOf(shard.primary())) {
                    steps.add(new Attach(
                            replica,
                            shard.primary(),
                            "the node replicates from " + replica.node().data().primaryHost()
                                    + ", which is no longer the address of its primary"));
                }
            }
        }
    }

    /** @param complete whether every pod that is wanted answers: only then a replica is taken from one for another */
    void planReplicas(TargetShards targetShards, boolean complete) {
        List<ShardNode> free = free(targetShards);
        List<Shard> places = targetShards.wanted().stream()
                .sorted(Comparator.comparingInt(spec::remainingMembers))
                .flatMap(shard -> Stream.generate(() -> shard)
                        .limit(Math.max(0, 1 + spec.replicas() - spec.remainingMembers(shard))))
                .toList();
        for (ReplicaAntiAffinity.Assignment assignment : ReplicaAntiAffinity.replicas(free, places)) {
            boolean mayWait = complete && isCalm() && places.size() == 1;
            Shard shard = assignment.shard();
            attach(
                    assignment.node(),
                    mayWait
                            ? betterShard(targetShards, assignment.node(), shard)
                                    .orElse(shard)
                            : shard);
        }
        targetShards.added().forEach(this::reconnect);
        if (complete && steps.isEmpty() && targetShards.missing() > 0) {
            release(targetShards, free).ifPresent(steps::add);
        }
        if (complete && steps.isEmpty() && free.isEmpty()) {
            places.stream()
                    .findFirst()
                    .flatMap(poor -> spareFor(targetShards, poor))
                    .ifPresent(steps::add);
        }
        if (complete && steps.isEmpty()) {
            failOverSurplusPrimary(targetShards).ifPresent(steps::add);
        }
        if (complete && steps.isEmpty() && places.isEmpty() && targetShards.missing() == 0 && isCalm()) {
            spreadReplicas(targetShards).ifPresent(steps::add);
        }
    }

    private boolean isCalm() {
        return view.nodes().stream()
                .allMatch(node -> spec.keeps(node)
                        && node.node().hasCurrentFiles()
                        && node.vitals().uptimeMillis() >= CALM_MILLIS);
    }

    /**
     * Pods come back on other machines, and after a while a primary and its replica may be on one. Then two shards
     * exchange replicas: the first one joins the other shard, and when it is in sync, that one has a replica to spare.
     */
    private Optional<Step> spreadReplicas(TargetShards targetShards) {
        if (targetShards.kept().stream().anyMatch(shard -> inSync(shard).count() < spec.replicas())) {
            return Optional.empty();
        }
        return targetShards.kept().stream()
                .flatMap(shard -> shard.replicas().stream()
                        .filter(node -> betterShard(targetShards, node, shard).isPresent()))
                .findFirst()
                .map(node -> new Release(
                        node, "swapping it with a replica of another shard spreads the copies of its shard better"));
    }

    private Optional<Shard> betterShard(TargetShards targetShards, ShardNode node, Shard shard) {
        List<Shard> others = targetShards.kept().stream()
                .filter(other ->
                        !other.equals(shard) && other.replicas().stream().allMatch(other::isInSync))
                .toList();
        // For a moment the primary has the only copy: that is worth another machine, and not another zone.
        boolean risky = spec.replicas() == 1 && (!spec.persistent() || spec.addingPersistence());
        return ReplicaAntiAffinity.exchange(
                node, shard.membersBut(node).toList(), others, risky ? ReplicaAntiAffinity.OTHER_MACHINE : 1);
    }

    /**
     * A replica of another primary is emptied first: until it has the keys of its new one it could be elected, for
     * nodes compare offsets without asking whose they are.
     */
    private void attach(ShardNode node, Shard shard) {
        String reason = shard.slots().isEmpty()
                ? "the node will be a replica of a new shard"
                : "the shard of slots " + shard.slots() + " lacks a replica";
        if (!node.primaryId().isEmpty()) {
            steps.add(new Release(node, reason));
        } else if (node.knowsAddressOf(shard.primary())) {
            steps.add(new Attach(node, shard.primary(), reason));
        }
    }

    /** Nodes that may join any shard. */
    private List<ShardNode> free(TargetShards targetShards) {
        List<ShardNode> placed =
                targetShards.added().stream().flatMap(Shard::members).toList();
        List<ShardNode> free = new ArrayList<>();
        for (ShardNode node : ownership.free()) {
            if (node.primaryId().isEmpty() && !node.isBlank()) {
                keepOrErase(node);
            } else if (spec.keeps(node) && !placed.contains(node)) {
                free.add(node);
            }
        }
        return free;
    }

    private void keepOrErase(ShardNode node) {
        ApprovalRequest erase = ApprovalRequests.erase(node);
        if (erase.isTaken(spec.approved())) {
            steps.add(new Erase(node, erase.reason()));
            return;
        }
        problems.add(new Problem(
                Degraded.DATA_AT_RISK,
                node.pod() + " holds " + node.node().data().keys()
                        + " keys but owns no slots. It is not attached as a replica, because that would erase"
                        + " the keys. Delete the pod and volume of " + node.pod() + " if you do not need its data",
                List.of(erase)));
    }

    /** A primary that was restarted before it had slots serves no replicas until it is told to. */
    private void reconnect(Shard shard) {
        shard.replicas().stream()
                .filter(replica -> !shard.isInSync(replica) && replica.knowsAddressOf(shard.primary()))
                .forEach(replica -> steps.add(new Attach(
                        replica, shard.primary(), "a shard is being added, and this replica is not in sync yet")));
    }

    /** A node that can become the primary of the new shard; best a replica of a primary without slots. */
    private Optional<Step> release(TargetShards targetShards, List<ShardNode> free) {
        return Stream.concat(free.stream().filter(node -> !node.primaryId().isEmpty()), spares(targetShards))
                .findFirst()
                .map(node -> new Release(node, "a shard is being added, and no other shard needs this replica"));
    }

    /**
     * Not before all of a shard are in sync: the one that still copies may have just been sent there, for another to
     * leave.
     */
    private Optional<Step> spareFor(TargetShards targetShards, Shard poor) {
        return spares(targetShards)
                .min(Comparator.comparingInt(node -> ReplicaAntiAffinity.cost(node, poor.members())
                        - ReplicaAntiAffinity.cost(
                                node, shardOf(targetShards, node).membersBut(node))))
                .map(node -> new Release(
                        node,
                        "its shard has an extra replica, and the shard of "
                                + (poor.slots().isEmpty() ? poor.primary().pod() : "slots " + poor.slots())
                                + " lacks a replica"));
    }

    private static Shard shardOf(TargetShards targetShards, ShardNode replica) {
        return targetShards.wanted().stream()
                .filter(shard -> shard.replicas().contains(replica))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the replicas that their shard can spare, once they have finished their own sync and first rewrite. */
    private Stream<ShardNode> spares(TargetShards targetShards) {
        return targetShards.wanted().stream()
                .filter(shard -> spec.remainingMembers(shard) > 1 + spec.replicas())
                .flatMap(shard -> inSync(shard)
                        .filter(node -> inSync(shard)
                                        .filter(other -> !other.equals(node))
                                        .count()
                                >= spec.replicas()));
    }

    /** Returns the remaining replicas that have the shard's data in memory and in their files. */
    private Stream<ShardNode> inSync(Shard shard) {
        return shard.replicas().stream()
                .filter(spec::keeps)
                .filter(shard::isInSync)
                .filter(replica -> replica.node().hasCurrentFiles());
    }

    /** One at a time: an election is tried again only after four node timeouts. */
    private Optional<Step> failOverSurplusPrimary(TargetShards targetShards) {
        for (Shard shard : targetShards.kept()) {
            if (!spec.keeps(shard.primary())) {
                Optional<ShardNode> replica = ownership.failoverCandidate(shard, spec::keeps);
                if (replica.isPresent()) {
                    return Optional.of(new Handover(
                            replica.get(),
                            shard.primary(),
                            spec.handoverPatienceMillis(),
                            "scale-in removes the primary's pod"));
                }
            }
        }
        return Optional.empty();
    }

    /** Whether the surplus pods can be removed without loss of data. */
    boolean canRemoveSurplus() {
        boolean allStaffed = ownership.shards().size() == spec.shards()
                && ownership.shards().stream()
                        .allMatch(shard -> spec.keeps(shard.primary())
                                && shard.primary().node().hasCurrentFiles()
                                && inSync(shard).count() >= spec.replicas());
        return allStaffed
                && new UnfinishedMigrations(spec, ownership, true).isEmpty()
                && new RunningImports(spec, ownership).isEmpty()
                && new UnreachableExcessPods(view, spec).isEmpty()
                && ownership.served() == Slots.COUNT;
    }
}
