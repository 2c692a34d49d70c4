package io.redtier.operator.rediscluster.sharding;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.sharding.ShardStep.AddSlots;
import io.redtier.operator.rediscluster.sharding.ShardStep.Erase;
import java.util.ArrayList;
import java.util.List;

/** Plans who gets the slots for which no Redis node names an owner. Pure. */
final class UnassignedSlots {

    private final ShardsView view;
    private final ShardsSpec spec;
    private final SlotOwnership ownership;
    private final List<Step> steps = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    UnassignedSlots(ShardsView view, ShardsSpec spec, SlotOwnership ownership) {
        this.view = view;
        this.spec = spec;
        this.ownership = ownership;
        assignSlots();
    }

    List<Step> steps() {
        return steps;
    }

    List<Problem> problems() {
        return problems;
    }

    /** Assigns slots without an owner to new primaries; where there are enough, to the one with the fewest slots. */
    private void assignSlots() {
        if (!view.showsAllData(spec) || !ownership.ownedByAbsent().isEmpty()) {
            waitForOwners();
            return;
        }
        List<ShardNode> keepers = ownership.free().stream()
                .filter(node -> node.node().data().keys() > 0)
                .toList();
        if (!keepers.isEmpty()) {
            reportKeysWithoutSlots(keepers.get(0));
            return;
        }
        List<ShardNode> primaries =
                ownership.shards().stream().map(Shard::primary).toList();
        List<ShardNode> chosen = newPrimaries(primaries);
        if (chosen.isEmpty() && primaries.isEmpty()) {
            problems.add(new Problem(Degraded.WAITING_FOR_NODES, "no node can become a primary yet"));
            return;
        }
        if (chosen.isEmpty()) {
            Shard smallest = ownership.smallest().orElseThrow();
            steps.add(new AddSlots(smallest.primary(), ownership.unassigned(), "the slots are unassigned"));
            return;
        }
        String reason = primaries.isEmpty()
                ? "no Redis node owns slots or holds data"
                : "the slots are unassigned and a shard is missing";
        assign(chosen, reason);
    }

    private void assign(List<ShardNode> owners, String reason) {
        List<Slots> parts = ownership.unassigned().split(owners.size());
        for (int i = 0; i < owners.size(); i++) {
            steps.add(new AddSlots(owners.get(i), parts.get(i), reason));
        }
    }

    private void waitForOwners() {
        Slots slots = ownership.unassigned();
        if (!ownership.ownedByAbsent().isEmpty()) {
            report("the other slots have a running owner", List.of());
            return;
        }
        List<ShardNode> missing =
                view.nodes().stream().filter(node -> !node.isUp()).toList();
        if (!ownership.shards().isEmpty()) {
            Shard heir = ownership.heirs().findFirst().orElseThrow();
            assignIfApproved(List.of(heir.primary()), ApprovalRequests.giveAway(heir, slots, missing, ownership));
            return;
        }
        List<ShardNode> owners = newPrimaries(List.of());
        if (owners.isEmpty() || view.unseen(spec).isEmpty()) {
            report(view.describeWait(spec), List.of());
        } else {
            assignIfApproved(owners, ApprovalRequests.startEmpty(owners, view.unseen(spec), ownership));
        }
    }

    private void assignIfApproved(List<ShardNode> owners, ApprovalRequest request) {
        if (request.isTaken(spec.approved())) {
            assign(owners, request.reason());
        } else {
            report(view.describeWait(spec), List.of(request));
        }
    }

    private void report(String awaited, List<ApprovalRequest> requests) {
        problems.add(new Problem(
                Degraded.WAITING_FOR_NODES,
                "slots " + ownership.unassigned() + " have no known owner and are not assigned until " + awaited,
                requests));
    }

    /** A node without a shard holds keys of slots without an owner. */
    private void reportKeysWithoutSlots(ShardNode keeper) {
        ApprovalRequest own = ApprovalRequests.own(keeper, ownership.unassigned());
        ApprovalRequest erase = ApprovalRequests.erase(keeper);
        boolean isPrimary = keeper.primaryId().isEmpty();
        if (isPrimary && own.isTaken(spec.approved())) {
            steps.add(new AddSlots(keeper, ownership.unassigned(), own.reason()));
        } else if (erase.isTaken(spec.approved())) {
            steps.add(new Erase(keeper, erase.reason()));
        } else {
            problems.add(new Problem(
                    Degraded.DATA_AT_RISK,
                    keeper.pod() + " holds " + keeper.node().data().keys()
                            + " keys in unassigned slots. Assign these slots to it (CLUSTER ADDSLOTS, after"
                            + " CLUSTER FAILOVER TAKEOVER if it is a replica), or delete its pod and volume if you"
                            + " do not need its data",
                    isPrimary ? List.of(own, erase) : List.of(erase)));
        }
    }

    /** A surplus pod is better than none: it fails over to a replica that stays. */
    private List<ShardNode> newPrimaries(List<ShardNode> primaries) {
        List<ShardNode> all = new ArrayList<>(primaries);
        for (boolean stays : new boolean[] {true, false}) {
            List<ShardNode> blank = ownership.free().stream()
                    .filter(node -> node.isBlank() && node.node().ordinal() < spec.pods() == stays)
                    .toList();
            all.addAll(ReplicaAntiAffinity.primaries(blank, all, spec.shards() - all.size()));
        }
        return all.subList(primaries.size(), all.size());
    }
}
