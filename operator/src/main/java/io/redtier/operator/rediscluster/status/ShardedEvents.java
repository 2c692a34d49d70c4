package io.redtier.operator.rediscluster.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.Phase;
import io.redtier.crds.rediscluster.PlannedStep;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.ShardsHealth;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.operator.rediscluster.status.ClusterEvents.NewEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Events of a RedisCluster of mode Cluster. Pure. */
final class ShardedEvents {

    private ShardedEvents() {}

    static List<NewEvent> between(RedisClusterStatus before, RedisClusterStatus now) {
        List<NewEvent> all = new ArrayList<>();
        if (ClusterConditions.isForming(before) && !ClusterConditions.isForming(now) && now.getSource() == null) {
            all.add(new NewEvent(
                    ClusterEvent.FORMED_CLUSTER,
                    pods(now, ShardedEvents::isOwner).size() + " primaries own all " + Slots.COUNT + " slots"));
        }
        List<String> replicas = pods(before, node -> node.getRole() == NodeRole.Replica);
        now.getNodes().stream()
                .filter(ShardedEvents::isOwner)
                .filter(node -> replicas.contains(node.getPod()))
                .forEach(node -> all.add(new NewEvent(
                        ClusterEvent.PRIMARY_CHANGED,
                        node.getPod() + " is the primary of slots " + node.getSlots() + " now")));
        moves(before, now).ifPresent(all::add);
        if (now.getPhase() == Phase.Ready && before.getPhase() != Phase.Ready) {
            all.add(new NewEvent(
                    ClusterEvent.READY,
                    now.getPrimaries() + " primaries accept writes, each with " + now.getReadyReplicas()
                            + " replicas in sync"));
        }
        return all;
    }

    /**
     * Slot migrations take a while: one Event at the start, one at the end, and one when they continue after a failure.
     */
    private static Optional<NewEvent> moves(RedisClusterStatus before, RedisClusterStatus now) {
        List<Integer> sizes = sizes(now);
        if (isRebalancing(before) && isEven(sizes) && !isRebalancing(now)) {
            return Optional.of(new NewEvent(
                    ClusterEvent.SLOTS_MOVED,
                    sizes.size() + " primaries own " + Collections.min(sizes) + " slots or one more each"));
        }
        return moves(before).isEmpty() && !moves(now).isEmpty()
                ? Optional.of(new NewEvent(
                        ClusterEvent.SLOT_MIGRATION_STARTED, "moving slots " + Listing.clauses(moves(now))))
                : Optional.empty();
    }

    /** Slots that lack an owner, as during a failover, are no sign of rebalancing. */
    private static boolean isRebalancing(RedisClusterStatus status) {
        List<Integer> sizes = sizes(status);
        boolean allOwned = sizes.stream().mapToInt(size -> size).sum() == Slots.COUNT;
        return (allOwned && !isEven(sizes)) || !moves(status).isEmpty() || hasSplitSlots(status);
    }

    private static boolean hasSplitSlots(RedisClusterStatus status) {
        return Stream.ofNullable(status.getConditions())
                .flatMap(List::stream)
                .map(Condition::getMessage)
                .anyMatch(message -> message != null && message.contains(ShardsHealth.MIGRATING));
    }

    private static List<Integer> sizes(RedisClusterStatus status) {
        return pods(status, ShardedEvents::isOwner, node -> Slots.parseAll(node.getSlots())
                .count());
    }

    private static boolean isEven(List<Integer> sizes) {
        return sizes.stream().mapToInt(size -> size).sum() == Slots.COUNT
                && Collections.max(sizes) - Collections.min(sizes) <= 1;
    }

    /** Omits the slots of each step, because a migration to a new shard starts with a single slot. */
    private static List<String> moves(RedisClusterStatus status) {
        List<PlannedStep> plan = status.getPlan() == null ? List.of() : status.getPlan();
        return plan.stream()
                .filter(step -> step.getStep().startsWith(MoveSlots.NAME))
                .map(step -> step.getStep().replaceFirst(".* from ", "from ")
                        + (step.getReason() == null ? "" : ": " + step.getReason()))
                .toList();
    }

    private static boolean isOwner(NodeStatus node) {
        return node.getRole() == NodeRole.Primary && node.getSlots() != null;
    }

    private static List<String> pods(RedisClusterStatus status, Predicate<NodeStatus> which) {
        return pods(status, which, NodeStatus::getPod);
    }

    private static <T> List<T> pods(
            RedisClusterStatus status, Predicate<NodeStatus> which, Function<NodeStatus, T> what) {
        List<NodeStatus> nodes = status.getNodes() == null ? List.of() : status.getNodes();
        return nodes.stream().filter(which).map(what).toList();
    }
}
