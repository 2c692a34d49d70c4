package io.redtier.operator.rediscluster.status;

import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.Phase;
import io.redtier.crds.rediscluster.PlannedStep;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.operator.rediscluster.status.ClusterEvents.NewEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Events of a RedisCluster of mode Cluster. Pure. */
final class ShardedEvents {

    /** Kubernetes takes Events of 1024 characters; the whole of it is in the status. */
    private static final int LONGEST = 1000;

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
        if (!sizes(before).isEmpty() && !isEven(sizes(before)) && isEven(sizes)) {
            return Optional.of(new NewEvent(
                    ClusterEvent.SLOTS_MOVED,
                    sizes.size() + " primaries own " + Collections.min(sizes) + " slots or one more each"));
        }
        return moves(before).isEmpty() && !moves(now).isEmpty()
                ? Optional.of(
                        new NewEvent(ClusterEvent.SLOT_MIGRATION_STARTED, abbreviated(String.join(", ", moves(now)))))
                : Optional.empty();
    }

    private static String abbreviated(String message) {
        return message.length() <= LONGEST ? message : message.substring(0, LONGEST) + "...";
    }

    private static List<Integer> sizes(RedisClusterStatus status) {
        return pods(status, ShardedEvents::isOwner, node -> Slots.parseAll(node.getSlots())
                .count());
    }

    private static boolean isEven(List<Integer> sizes) {
        return sizes.stream().mapToInt(size -> size).sum() == Slots.COUNT
                && Collections.max(sizes) - Collections.min(sizes) <= 1;
    }

    private static List<String> moves(RedisClusterStatus status) {
        List<PlannedStep> plan = status.getPlan() == null ? List.of() : status.getPlan();
        return plan.stream()
                .map(PlannedStep::getStep)
                .filter(step -> step.startsWith(MoveSlots.NAME))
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
