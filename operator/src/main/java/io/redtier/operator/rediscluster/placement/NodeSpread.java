package io.redtier.operator.rediscluster.placement;

import io.redtier.crds.conditions.FeatureConditions.PodsSpread;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SentinelSpec;
import io.redtier.crds.rediscluster.Spread;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.PodRef;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Condition PodsSpread: whether any one Kubernetes node can fail without a loss of data or of automatic failover. Its
 * messages never advise deleting a pod, because that pod may hold the last copy when the message is read. Pure.
 */
public final class NodeSpread {

    private static final String SENTINELS = "all sentinels";

    /** Pods that stand in for each other. */
    record Group(String name, List<PodRef> pods) {

        boolean isOnOneNode() {
            return pods.stream().map(PodRef::machine).distinct().count() == 1;
        }
    }

    /**
     * The pods that vote in a failover.
     *
     * @param total how many there should be
     * @param needed how many must remain
     */
    private record Voters(String name, List<PodRef> pods, int total, int needed) {

        /** Returns how many of them one Kubernetes node may run. */
        int limit() {
            return total - needed;
        }

        List<String> risks() {
            return pods.stream()
                    .collect(Collectors.groupingBy(PodRef::machine, TreeMap::new, Collectors.counting()))
                    .entrySet()
                    .stream()
                    .filter(node -> node.getValue() > limit())
                    .map(node -> node.getValue() + " of " + total + " " + name + " on node " + node.getKey())
                    .toList();
        }
    }

    private NodeSpread() {}

    /**
     * Returns the condition. It is absent without a second pod or a primary. While a pod is missing or not ready, the
     * condition is present only if it is False.
     */
    public static Optional<StatusCondition> condition(RedisCluster cluster, ClusterPods pods) {
        List<Group> groups = groups(cluster, pods);
        if (groups.isEmpty() || pods.data().stream().noneMatch(NodeSpread::isPrimary)) {
            return Optional.empty();
        }
        Voters voters = voters(cluster, pods);
        List<Group> together = groups.stream().filter(Group::isOnOneNode).toList();
        if (!together.isEmpty()) {
            return Optional.of(PodsSpread.ONE_NODE.with(where(together)
                    + ": if that Kubernetes node fails, all of them are lost. " + advice(cluster, voters)));
        }
        if (!voters.risks().isEmpty()) {
            return Optional.of(PodsSpread.MAJORITY_ON_ONE_NODE.with(
                    Listing.clauses(voters.risks()) + ": if that Kubernetes node fails, automatic failover does not"
                            + " work, because it needs a " + (ClusterSpec.isSharded(cluster) ? "majority" : "quorum")
                            + " of " + voters.needed() + " " + voters.name() + ". " + advice(cluster, voters)
                            + partitionRisk(cluster)));
        }
        boolean complete = voters.pods().size() >= voters.total()
                && Stream.concat(pods.data().stream(), pods.sentinels().stream())
                        .allMatch(pod -> !pod.terminating() && pods.ready().contains(pod.name()));
        return complete
                ? Optional.of(PodsSpread.SEVERAL_NODES.with(
                        "any one Kubernetes node can fail: a copy of all data and a majority for the failover remain"))
                : Optional.empty();
    }

    private static String partitionRisk(RedisCluster cluster) {
        return ClusterSpec.hasSentinels(cluster)
                        && ClusterSpec.topology(cluster).confirmsAutomatically()
                ? ". To be asked before a partition loses writes, set spec.sentinel.confirmPrimaryAutomatically: false."
                        + " Spread the sentinels, or writes of clients on that node can be lost in a partition"
                : "";
    }

    private static String names(List<Group> groups) {
        List<String> names = groups.stream().map(Group::name).toList();
        return names.size() <= 3 ? String.join(" and ", names) : Listing.names(names);
    }

    private static String where(List<Group> together) {
        Map<String, List<Group>> byNode = together.stream()
                .collect(Collectors.groupingBy(
                        group -> group.pods().get(0).machine(), TreeMap::new, Collectors.toList()));
        return byNode.entrySet().stream()
                .map(entry -> names(entry.getValue()) + " on node " + entry.getKey())
                .collect(Listing.clauses());
    }

    private static String advice(RedisCluster cluster, Voters voters) {
        if (cluster.getSpec().getScheduling().getNode().getSpread() == Spread.None) {
            return "Set spec.scheduling.node.spread: Preferred";
        }
        if (voters.limit() < 1) {
            return "Set spec.sentinel.quorum below spec.sentinel.replicas, with at least 3 sentinels";
        }
        return "Provide at least " + nodesNeeded(voters.total(), voters.limit())
                + " Kubernetes nodes that can run the pods. The operator then spreads the pods"
                + (ClusterSpec.isSharded(cluster) ? " and primaries" : "")
                + (ClusterSpec.isPersistent(cluster) ? ", but cannot move a pod that has a local volume" : "");
    }

    /** Returns how many Kubernetes nodes {@code voters} need, if each may run {@code limit} of them. */
    static int nodesNeeded(int voters, int limit) {
        return (voters + limit - 1) / limit;
    }

    private static Voters voters(RedisCluster cluster, ClusterPods pods) {
        if (ClusterSpec.isSharded(cluster)) {
            List<PodRef> primaries = primaries(pods);
            int total = Math.max(primaries.size(), ClusterSpec.shards(cluster).shards());
            return new Voters("primaries", primaries, total, total / 2 + 1);
        }
        SentinelSpec sentinel = ClusterSpec.sentinel(cluster);
        List<PodRef> sentinels = placed(pods.sentinels());
        int total = Math.max(sentinels.size(), sentinel.getReplicas());
        return new Voters("sentinels", sentinels, total, Math.max(sentinel.getQuorum(), total / 2 + 1));
    }

    /** Returns one primary for each shard. A replaced primary keeps its label while it is unreachable. */
    private static List<PodRef> primaries(ClusterPods pods) {
        return List.copyOf(placed(pods.data()).stream()
                .filter(pod -> isPrimary(pod) && !pod.shardLabel().isEmpty())
                .collect(Collectors.toMap(
                        PodRef::shardLabel,
                        pod -> pod,
                        BinaryOperator.maxBy(Comparator.comparing(
                                (PodRef pod) -> pods.ready().contains(pod.name())))))
                .values());
    }

    static boolean isPrimary(PodRef pod) {
        return pod.roleLabel().equals(Labels.PRIMARY);
    }

    /** Pods that are to be apart; only where there are several. */
    static List<Group> groups(RedisCluster cluster, ClusterPods pods) {
        List<Group> all = new ArrayList<>();
        if (ClusterSpec.isSharded(cluster)) {
            placed(pods.data()).stream()
                    .filter(pod -> !pod.shardLabel().isEmpty())
                    .collect(Collectors.groupingBy(PodRef::shardLabel, TreeMap::new, Collectors.toList()))
                    .forEach((shard, copies) -> all.add(new Group("all copies of shard " + shard, copies)));
        } else {
            all.add(new Group("all copies", placed(pods.data())));
        }
        all.add(new Group(SENTINELS, placed(pods.sentinels())));
        return all.stream().filter(group -> group.pods().size() > 1).toList();
    }

    private static List<PodRef> placed(Collection<PodRef> pods) {
        return pods.stream()
                .filter(pod -> !pod.machine().isEmpty() && !pod.terminating())
                .toList();
    }
}
