package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.plan.PodSentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Health of a topology of mode Cluster: what it lacks of what the spec asks for. Pure. */
public final class ShardsHealth {

    /** The shortcoming of a Redis node that has marked slots. */
    public static final String MIGRATING = "has slots that are being migrated";

    private ShardsHealth() {}

    /** One sentence for everything that is missing; empty when nothing is. */
    public static List<String> shortcomings(ShardsView view, ShardsSpec spec) {
        SlotOwnership ownership = SlotOwnership.of(view);
        List<String> missing = new ArrayList<>();
        if (ownership.served() < Slots.COUNT) {
            missing.add(ownership.served() + " of " + Slots.COUNT + " slots are served");
        }
        if (ownership.shards().size() != spec.shards()) {
            missing.add(ownership.shards().size() + " of " + spec.shards() + " primaries own slots");
        }
        PodSentences pods = new PodSentences();
        for (ShardNode node : view.nodes()) {
            // Who has a shard counts wherever it is: a shard that can't be given up yet may be the one of the last
            // pods.
            if (node.node().ordinal() < spec.pods() || ownership.shardOf(node).isPresent()) {
                problem(node, ownership)
                        .or(() -> missingGossip(node, ownership))
                        .ifPresent(what -> pods.add(node.pod(), what));
            }
        }
        missing.addAll(pods.all());
        return missing;
    }

    /**
     * Whether shards are being added or given up, or slots are on their way, while everybody who owns slots has what is
     * there for it: nothing is amiss then.
     */
    public static boolean isResharding(ShardsView view, ShardsSpec spec) {
        SlotOwnership ownership = SlotOwnership.of(view);
        TargetShards targetShards = new TargetShards(ownership, spec, true);
        return ownership.served() == Slots.COUNT
                && (ownership.shards().size() != spec.shards()
                        || !Resharding.moves(targetShards, view.blocked()).isEmpty())
                && ownership.shards().stream()
                        .allMatch(shard -> shard.replicas().size() >= Math.min(1, spec.replicas())
                                && shard.replicas().stream().allMatch(shard::isInSync));
    }

    private static Optional<String> problem(ShardNode node, SlotOwnership ownership) {
        return silence(node).or(() -> problemOfLiving(node, ownership));
    }

    /** Returns why the Redis node does not answer; empty if it answers. */
    static Optional<String> silence(ShardNode node) {
        return switch (node.node().state()) {
            case UNUSED, STOPPED -> Optional.of("is not ready");
            case DOWN -> Optional.of("is not ready (Redis is not listening)");
            case UNREACHABLE -> Optional.of(node.node().silence());
            case FOREIGN -> Optional.of("rejects the password or is a different Redis server");
            case LOADING -> Optional.of("is loading its data");
            case UP -> Optional.empty();
        };
    }

    private static Optional<String> problemOfLiving(ShardNode node, SlotOwnership ownership) {
        Optional<Shard> shard = ownership.shardOf(node);
        if (shard.isEmpty()) {
            return Optional.of("has no shard yet");
        }
        if (!node.vitals().stateOk()) {
            return Optional.of("cannot reach a majority of the primaries");
        }
        if (node != shard.get().primary() && !shard.get().isInSync(node)) {
            return Optional.of("is not in sync with " + shard.get().primary().pod());
        }
        if (!node.migratingSlots().isEmpty()) {
            return Optional.of(MIGRATING);
        }
        Optional<ClusterNodesEntry> failed = node.entries().stream()
                .filter(entry -> entry.liveness().failed())
                .findFirst();
        return failed.map(entry -> "reports the node at " + entry.ip() + " as failed");
    }

    /** What the nodes have yet to tell each other: a client that asks now may take the cluster for incomplete. */
    private static Optional<String> missingGossip(ShardNode node, SlotOwnership ownership) {
        int known = node.entries().stream()
                .map(ClusterNodesEntry::slots)
                .reduce(Slots.NONE, Slots::and)
                .count();
        if (known < ownership.served()) {
            return Optional.of("knows the owners of only " + known + " slots");
        }
        return ownership.shards().stream()
                .map(Shard::primary)
                .filter(other -> ownership.isPrimary(node) && !node.canOverrideEpochOf(other))
                .findFirst()
                .map(other -> "has not learned the config epoch of " + other.pod() + " yet");
    }
}
