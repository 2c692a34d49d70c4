package io.redtier.operator.rediscluster.sharding;

import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.sharding.ShardNode.NodeMemory;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.ShardsView.BlockedSlots;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans slot migrations to the target shards; only while no node is missing or failed. */
public final class Resharding {

    /** Reasons of problems that only keep slots where they are. */
    public static final Set<Reason> STANDSTILL = Set.of(Degraded.SCALE_IN_REFUSED, Degraded.SLOTS_NOT_MOVABLE);

    /** How full the primaries that stay may get, in percent of their limit: clients and replicas need some, too. */
    public static final int FULL_PERCENT = 90;

    private final BlockedSlots blocked;
    private final ShardsSpec spec;
    private final TargetShards targetShards;

    Resharding(ShardsSpec spec, TargetShards targetShards, BlockedSlots blocked) {
        this.blocked = blocked;
        this.spec = spec;
        this.targetShards = targetShards;
    }

    /** Why surplus shards can't be removed. */
    Optional<Problem> refusal() {
        if (targetShards.leaving().isEmpty() || spec.evicts()) {
            return Optional.empty();
        }
        long data = targetShards.all().stream()
                .mapToLong(shard -> shard.primary().vitals().memory().dataBytes())
                .sum();
        long each = data / spec.shards();
        return targetShards.kept().stream()
                .map(shard -> shard.primary().vitals().memory())
                .filter(memory ->
                        memory.maxBytes() > 0 && memory.emptyBytes() + each > memory.maxBytes() / 100 * FULL_PERCENT)
                .findFirst()
                .map(memory -> new Problem(
                        Degraded.SCALE_IN_REFUSED,
                        "the data of all shards (" + mebibytes(data) + ") does not fit into " + spec.shards()
                                + " primaries: each would hold " + mebibytes(each) + " and may use " + FULL_PERCENT
                                + " % of its " + mebibytes(memory.maxBytes())
                                + " (spec.memory). No slots are moved. Set shards: "
                                + shardsFor(data, memory) + ", add memory, or delete keys"));
    }

    private int shardsFor(long data, NodeMemory memory) {
        long room = memory.maxBytes() / 100 * FULL_PERCENT - memory.emptyBytes();
        int now = targetShards.kept().size() + targetShards.leaving().size();
        return room <= 0 ? now : (int) Math.min(now, (data + room - 1) / room);
    }

    private static String mebibytes(long bytes) {
        return (bytes + (1 << 20) - 1) / (1 << 20) + " MiB";
    }

    /**
     * Whether a failure during a migration loses nothing: all primaries that have or get slots work and have their
     * replicas.
     */
    boolean isSafe() {
        List<ShardNode> primaries =
                targetShards.all().stream().map(Shard::primary).toList();
        return targetShards.missing() == 0
                // Who has just joined serves nothing for a moment, and not everybody has heard of it yet.
                && primaries.stream()
                        .allMatch(node -> node.vitals().stateOk()
                                && primaries.stream().allMatch(other -> knowsEnoughAbout(node, other)))
                && targetShards.all().stream()
                        .allMatch(shard -> shard.replicas().stream().allMatch(shard::isInSync))
                && targetShards.added().stream().allMatch(shard -> spec.remainingMembers(shard) == 1 + spec.replicas());
    }

    /**
     * Two primaries without slots claim nothing from each other, so their epochs may be equal. Redis never resolves that
     * collision if the node that should act remembers a higher epoch, from when the other was a replica.
     */
    private static boolean knowsEnoughAbout(ShardNode node, ShardNode other) {
        boolean bothEmpty = node.slots().isEmpty() && other.slots().isEmpty();
        return node.knowsAddressOf(other) && (bothEmpty || node.canOverrideEpochOf(other));
    }

    List<Step> steps() {
        return moves(targetShards, blocked).stream().map(this::move).toList();
    }

    /**
     * Redis does not fail over a primary without slots, so a new one gets a single slot first and holds hardly any keys
     * in the meantime.
     */
    private Step move(SlotMove slotMove) {
        Shard to = slotMove.to();
        String reason = targetShards.leaving().contains(slotMove.from())
                ? "the shard of " + slotMove.from().primary().pod() + " is being removed"
                : to.primary().pod() + " owns " + to.slots().count() + " of the " + slotMove.share()
                        + " slots that it should own";
        return new MoveSlots(
                slotMove.from().primary(),
                to.primary(),
                to.slots().isEmpty() ? slotMove.slots().lowest(1) : slotMove.slots(),
                targetShards.all().stream()
                        .map(Shard::primary)
                        .filter(node -> node != slotMove.from().primary() && node != to.primary())
                        .toList(),
                Stream.concat(slotMove.from().replicas().stream(), to.replicas().stream())
                        .toList(),
                spec.largestKeyBytes(),
                reason);
    }

    /** Slots that go from one shard to another. {@code share} is the number of slots that the other is to have then. */
    record SlotMove(Shard from, Shard to, Slots slots, int share) {}

    /**
     * The fewest migrations that balance the slots over the shards; empty when the numbers of slots differ by one at most
     * and no leaving shard has any.
     *
     * @param blocked what can't be moved; other slots go in its place, and to others, where that is possible
     */
    static List<SlotMove> moves(TargetShards targetShards, BlockedSlots blocked) {
        Map<Shard, Integer> shares = shares(targetShards.wanted());
        Map<Shard, Slots> spare = new LinkedHashMap<>();
        targetShards.leaving().forEach(shard -> spare.put(shard, shard.slots().without(blocked.slots())));
        for (Shard shard : targetShards.kept()) {
            int tooMany = Math.max(0, shard.slots().count() - shares.get(shard));
            spare.put(shard, shard.slots().without(blocked.slots()).highest(tooMany));
        }
        List<SlotMove> slotMoves = new ArrayList<>();
        for (Shard to : targetShards.wanted()) {
            boolean takesNone = blocked.targets().contains(to.primary().pod());
            int lacks = takesNone ? 0 : shares.get(to) - to.slots().count();
            for (Map.Entry<Shard, Slots> from : spare.entrySet()) {
                if (lacks > 0 && !from.getValue().isEmpty()) {
                    Slots slots = from.getValue().lowest(lacks);
                    lacks -= slots.count();
                    from.setValue(from.getValue().without(slots));
                    slotMoves.add(new SlotMove(from.getKey(), to, slots, shares.get(to)));
                }
            }
        }
        return slotMoves;
    }

    /** The largest shards keep one more where it does not come out even. */
    private static Map<Shard, Integer> shares(List<Shard> shards) {
        List<Shard> bySize = shards.stream()
                .sorted(Comparator.<Shard, Integer>comparing(
                                shard -> -shard.slots().count())
                        .thenComparing(Shard::number))
                .toList();
        int remainder = Slots.COUNT % shards.size();
        return bySize.stream()
                .collect(Collectors.toMap(
                        shard -> shard,
                        shard -> Slots.COUNT / shards.size() + (bySize.indexOf(shard) < remainder ? 1 : 0)));
    }
}
