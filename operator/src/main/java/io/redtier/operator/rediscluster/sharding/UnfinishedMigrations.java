package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.sharding.ShardStep.Concede;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.ShardStep.Settle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finishes slot migrations that an operator or a person has left half done, or whose source or target has failed over,
 * which the new primary knows nothing of. The slots are moved on, for some of their keys are there already; where they
 * were not wanted there, they are moved again later. As long as both ends answer, this waits for no other node: until
 * it is done clients do not find the keys that went ahead.
 */
final class UnfinishedMigrations {

    private final ShardsSpec spec;
    private final SlotOwnership ownership;
    private final boolean complete;
    private final List<ShardNode> primaries;
    private final Set<Integer> open = new TreeSet<>();

    /** The two nodes of a step. */
    private record Pair(ShardNode one, ShardNode other) {}

    /** @param complete see {@link ShardsView#showsAllData} */
    UnfinishedMigrations(ShardsSpec spec, SlotOwnership ownership, boolean complete) {
        this.spec = spec;
        this.ownership = ownership;
        this.complete = complete;
        this.primaries =
                ownership.up().filter(node -> node.primaryId().isEmpty()).toList();
        for (ShardNode node : primaries) {
            open.addAll(node.migratingSlots().migrating().keySet());
            open.addAll(node.migratingSlots().importing().keySet());
        }
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    List<Step> steps() {
        Map<Pair, Set<Integer>> moves = pairs();
        Map<Pair, Set<Integer>> concessions = pairs();
        Map<Pair, Set<Integer>> settlements = pairs();
        for (int slot : open) {
            Optional<Shard> shard = ownership.shards().stream()
                    .filter(s -> s.slots().contains(slot))
                    .findFirst();
            if (shard.isPresent()) {
                ShardNode owner = shard.get().primary();
                primaries.stream()
                        .filter(node -> node != owner
                                && node.migratingSlots().migrating().containsKey(slot))
                        .forEach(node -> add(concessions, node, owner, slot));
                Optional<ShardNode> target = target(slot, owner);
                if (target.isPresent()) {
                    if (canMove(owner, target.get())) {
                        add(moves, owner, target.get(), slot);
                    }
                } else if (complete
                        && (owner.migratingSlots().migrating().containsKey(slot)
                                || owner.migratingSlots().importing().containsKey(slot))) {
                    add(settlements, owner, owner, slot);
                }
            }
        }
        List<Step> steps = new ArrayList<>();
        concessions.forEach((pair, slots) -> steps.add(new Concede(
                pair.one(),
                pair.other(),
                Slots.of(slots),
                "the slots were migrated, but the source node was not told that the migration finished")));
        settlements.forEach((pair, slots) -> steps.add(new Settle(
                pair.one(),
                Slots.of(slots),
                without(pair),
                "the target of the migration is gone or does not have the slots")));
        moves.forEach((pair, slots) -> steps.add(new MoveSlots(
                pair.one(),
                pair.other(),
                Slots.of(slots),
                without(pair),
                spec.largestKeyBytes(),
                "the migration of these slots has started, and clients cannot find all keys until it finishes")));
        return steps;
    }

    /** Returns the steps that end the migrations whose target does not answer, whatever the missing pods hold. */
    Stream<Settle> withoutTarget() {
        return new UnfinishedMigrations(spec, ownership, true)
                .steps().stream()
                        .filter(Settle.class::isInstance)
                        .map(Settle.class::cast)
                        .filter(step -> step.owner().migratingSlots().migrating().keySet().stream()
                                .anyMatch(step.slots()::contains));
    }

    private static boolean canMove(ShardNode owner, ShardNode target) {
        return owner.vitals().stateOk()
                && target.vitals().stateOk()
                && owner.knowsAddressOf(target)
                && target.knowsAddressOf(owner)
                && target.canOverrideEpochOf(owner);
    }

    /** The node that has, may have or is about to get keys of the slot. */
    private Optional<ShardNode> target(int slot, ShardNode owner) {
        String id = owner.migratingSlots().migrating().getOrDefault(slot, "");
        return Optional.ofNullable(ownership.byId(id))
                // It may be a replica by now of the node that took over from it.
                .map(node -> node.primaryId().isEmpty() ? node : ownership.byId(node.primaryId()))
                .filter(node -> node != owner && primaries.contains(node))
                .or(() -> primaries.stream()
                        .filter(node -> node != owner
                                && node.migratingSlots().importing().containsKey(slot))
                        .findFirst());
    }

    private List<ShardNode> without(Pair pair) {
        return primaries.stream()
                .filter(node -> node != pair.one() && node != pair.other())
                .toList();
    }

    private static Map<Pair, Set<Integer>> pairs() {
        return new TreeMap<>((a, b) -> (a.one().pod() + " " + a.other().pod())
                .compareTo(b.one().pod() + " " + b.other().pod()));
    }

    private static void add(Map<Pair, Set<Integer>> pairs, ShardNode one, ShardNode other, int slot) {
        pairs.computeIfAbsent(new Pair(one, other), pair -> new TreeSet<>()).add(slot);
    }

    /**
     * Returns the steps that keep the keys which were already imported from a lost owner. Forgetting that owner would
     * remove their marks and hide them, so the marks name another primary until the slots have a new owner.
     */
    static List<Step> keepImports(SlotOwnership ownership, String lostId, Slots lost) {
        List<ShardNode> primaries =
                ownership.up().filter(node -> node.primaryId().isEmpty()).toList();
        List<Step> steps = new ArrayList<>();
        for (ShardNode target : primaries) {
            Slots slots = Slots.of(target.migratingSlots().importing().entrySet().stream()
                    .filter(mark -> mark.getValue().equals(lostId) && lost.contains(mark.getKey()))
                    .map(Map.Entry::getKey)
                    .toList());
            primaries.stream()
                    .filter(other -> !slots.isEmpty() && other != target && target.knowsAddressOf(other))
                    .findFirst()
                    .ifPresent(other -> steps.add(new Settle(
                            other,
                            slots,
                            List.of(target),
                            "the source of the migration is lost, and " + target.pod() + " keeps the imported keys")));
        }
        return steps;
    }

    /** Ids of the nodes that the marks name: forgetting a node removes its marks. */
    static Set<String> peerIds(SlotOwnership ownership) {
        return ownership
                .up()
                .map(ShardNode::migratingSlots)
                .flatMap(open -> Stream.concat(open.migrating().values().stream(), open.importing().values().stream()))
                .collect(Collectors.toSet());
    }

    /** The ids of nodes that do not answer and are being given slots by one that does. */
    static Set<String> absentTargets(SlotOwnership ownership) {
        return ownership.shards().stream()
                .flatMap(shard -> shard.primary().migratingSlots().migrating().values().stream())
                .filter(id -> ownership.byId(id) == null)
                .collect(Collectors.toSet());
    }
}
