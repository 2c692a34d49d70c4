package io.redtier.operator.rediscluster.sharding;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.sharding.ShardStep.Erase;
import io.redtier.operator.rediscluster.sharding.ShardStep.Forget;
import io.redtier.operator.rediscluster.sharding.ShardStep.Meet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plans CLUSTER MEET, so that all nodes know each other, and no others. One node, the hub, meets every other one: a
 * star is the least after which all know all, also when every address has changed. Only two that have lost each other's
 * address have to meet as well, see {@link #lackEachOthersAddress}.
 */
final class ClusterMeetPlanner {

    private final ShardsView view;
    private final String approved;
    private final List<ShardNode> up;
    private final Set<String> ids;
    private final List<Meet> meets = new ArrayList<>();
    private final List<ShardNode> unrelatedNodes = new ArrayList<>();
    private final List<Step> allowed = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    ClusterMeetPlanner(ShardsView view, String approved) {
        this.view = view;
        this.approved = approved;
        this.up = view.up();
        this.ids = up.stream().map(ShardNode::id).collect(Collectors.toSet());
        if (ids.size() < up.size()) {
            problems.add(new Problem(
                    Degraded.DUPLICATE_NODE_ID,
                    "two pods have the same node ID because a volume was copied; delete the pod and"
                            + " volume of the copy"));
            return;
        }
        foreignNode().ifPresent(this::reportForeignNode);
        if (problems.isEmpty() && allowed.isEmpty()) {
            hub().ifPresent(hub -> up.stream()
                    .filter(node -> !(hub.knowsAddressOf(node) && node.knowsAddressOf(hub)))
                    .forEach(node -> meet(hub, node)));
        }
        if (problems.isEmpty() && allowed.isEmpty()) {
            meetNodesWithoutAddress();
        }
    }

    private void meetNodesWithoutAddress() {
        for (int i = 0; i < up.size(); i++) {
            for (ShardNode other : up.subList(i + 1, up.size())) {
                ShardNode node = up.get(i);
                if (lackEachOthersAddress(node, other) && !isPlanned(node, other)) {
                    meets.add(new Meet(
                            node,
                            other,
                            "each node found a different node at the other's address,"
                                    + " and no third node corrects them"));
                }
            }
        }
    }

    private boolean isPlanned(ShardNode node, ShardNode other) {
        return meets.stream()
                .anyMatch(meet ->
                        meet.hub() == node && meet.node() == other || meet.hub() == other && meet.node() == node);
    }

    /**
     * A node that finds another one at the address of a third drops that address (flag {@code noaddr};
     * clusterProcessPacket in cluster.c). It takes a new one from the third itself, but from others only of a node that
     * it takes for failed, which it never does of one without an address. So when pods have exchanged addresses, two
     * can wait for each other for ever.
     */
    private static boolean lackEachOthersAddress(ShardNode one, ShardNode other) {
        return lacksAddressOf(one, other) && lacksAddressOf(other, one);
    }

    private static boolean lacksAddressOf(ShardNode one, ShardNode other) {
        return one.entryOf(other.id()).filter(entry -> entry.ip().isEmpty()).isPresent();
    }

    List<Meet> meets() {
        return meets;
    }

    /** Nodes with data of another cluster, which must not meet the others. */
    List<ShardNode> unrelatedNodes() {
        return unrelatedNodes;
    }

    /** Steps that a person has approved; they come before everything else. */
    List<Step> allowed() {
        return allowed;
    }

    /** Whether nothing at all may be changed. */
    boolean isBlocked() {
        return problems.size() > unrelatedNodes.size();
    }

    /** What a person, or time, has to solve before any node joins a shard. */
    List<Problem> problems() {
        return problems;
    }

    /** The node that knows most of the others, so that an existing cluster keeps its members. */
    private Optional<ShardNode> hub() {
        Comparator<ShardNode> acquaintances = Comparator.comparingLong(node -> node.entries().stream()
                .filter(entry -> ids.contains(entry.id()))
                .count());
        return up.stream()
                .max(acquaintances.thenComparing(node -> node.slots().count()).thenComparing(node -> -node.node()
                        .ordinal()));
    }

    private void meet(ShardNode hub, ShardNode node) {
        boolean neverMet =
                hub.entryOf(node.id()).isEmpty() && node.entryOf(hub.id()).isEmpty();
        Slots claimed = hub.entries().stream().map(ClusterNodesEntry::slots).reduce(Slots.NONE, Slots::and);
        if (neverMet && node.slots().intersects(claimed)) {
            unrelatedNodes.add(node);
            ApprovalRequest erase = ApprovalRequests.erase(node);
            if (erase.isTaken(approved)) {
                allowed.add(new Erase(node, erase.reason()));
                return;
            }
            problems.add(new Problem(
                    Degraded.TWO_HISTORIES,
                    node.pod() + " claims slots " + node.slots()
                            + " that belong to nodes it has never met. The operator does not join them, because"
                            + " one side would lose its data. Delete the pod and volume whose data you do not need",
                    List.of(erase)));
            return;
        }
        String reason = neverMet
                ? "the nodes do not know each other"
                : "the nodes do not know each other's current address (" + hub.ip() + ", " + node.ip() + ")";
        meets.add(new Meet(hub, node, reason));
    }

    /**
     * A live node that is no pod of this RedisCluster. One that was heard of since the youngest pod started is more
     * than the entry of a replaced pod.
     */
    private Optional<ClusterNodesEntry> foreignNode() {
        if (up.size() < view.nodes().size()) {
            return Optional.empty();
        }
        Set<String> addresses = view.nodes().stream().map(ShardNode::ip).collect(Collectors.toSet());
        long youngest = up.stream()
                .mapToLong(node -> node.vitals().uptimeMillis())
                .min()
                .orElse(0);
        return up.stream()
                .flatMap(node -> node.entries().stream())
                .filter(entry -> !ids.contains(entry.id())
                        && entry.liveness().connected()
                        && !entry.liveness().failed())
                .filter(entry -> entry.liveness().silentMillis() < youngest && !addresses.contains(entry.ip()))
                .findFirst();
    }

    private void reportForeignNode(ClusterNodesEntry foreigner) {
        List<ShardNode> acquainted = up.stream()
                .filter(node -> node.entryOf(foreigner.id()).isPresent())
                .toList();
        ApprovalRequest forget = ApprovalRequests.forget(foreigner, acquainted);
        if (forget.isTaken(approved)) {
            allowed.add(new Forget(acquainted, foreigner.id(), forget.reason()));
            return;
        }
        problems.add(new Problem(
                Degraded.FOREIGN_NODE,
                "a node at " + foreigner.ip() + " (" + foreigner.id()
                        + ") is a cluster member but not a pod of this RedisCluster, which blocks all changes."
                        + " If this persists, run CLUSTER FORGET " + foreigner.id() + " on every node",
                List.of(forget)));
    }
}
