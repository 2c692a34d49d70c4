package io.redtier.operator.rediscluster.drain;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import io.redtier.operator.rediscluster.sharding.Slots;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Redis pods that a RedisCluster can spare while others are down, by UID. Immutable; built by a pure function.
 *
 * @param inSync any one of these pods may be evicted, because its shard keeps a copy that is ready and in sync
 * @param unready these pods may be evicted while they are not ready, because no shard relies on them
 */
record SparePods(Set<String> inSync, Set<String> unready) {

    static final SparePods NONE = new SparePods(Set.of(), Set.of());

    /** With fewer primaries, the others are no majority if a switchover fails. */
    private static final int MIN_PRIMARIES_FOR_FAILOVER = 3;

    /**
     * Returns no pods unless every shard has a ready primary. At most one primary is therefore gone at a time, even if its
     * switchover fails.
     *
     * @param pods the observed pods that exist, by name
     * @param down names of the pods that are absent, terminating or not ready
     */
    static SparePods of(RedisCluster cluster, ClusterObservation seen, Map<String, Pod> pods, Set<String> down) {
        if (!ClusterSpec.managesDisruptionBudgets(cluster)
                || cluster.getSpec().getReplicas() == 0
                || ClusterSpec.isPaused(cluster)
                || !isSteady(seen)
                // A swap waits for the budget of the last copies, and a pod can be in only one budget.
                || seen.later().stream().anyMatch(step -> LastCopies.exposedBy(step, cluster, seen)
                        .findAny()
                        .isPresent())) {
            return NONE;
        }
        List<NodeView> ready =
                seen.nodes().stream().filter(node -> !down.contains(node.pod())).toList();
        Collection<List<NodeView>> shards = ClusterSpec.isSharded(cluster) && seen.isReadOnlyCopy()
                ? copiesOfSource(seen, ready, pods)
                : copies(seen, ready);
        if (shards.isEmpty()) {
            return NONE;
        }
        long needed = 1 + replicasToWrite(cluster);
        boolean needsEveryPrimary = ClusterSpec.isSharded(cluster) && shards.size() < MIN_PRIMARIES_FOR_FAILOVER;
        return new SparePods(
                uids(shards.stream()
                        .filter(copies -> copies.size() > needed)
                        .flatMap(List::stream)
                        .filter(node -> !(needsEveryPrimary && node.isPrimary()))),
                uids(seen.nodes().stream()
                        .filter(node -> down.contains(node.pod()) && isSubjectToBudgets(pods.get(node.pod())))
                        .filter(node -> !mayHoldUniqueWrites(cluster, node))));
    }

    /** A second primary may hold writes that no other pod has, and a Redis node that does not answer may be one. */
    private static boolean mayHoldUniqueWrites(RedisCluster cluster, NodeView node) {
        boolean unknown = node.state() == NodeView.State.UNREACHABLE || node.state() == NodeView.State.FOREIGN;
        return unknown
                ? !ClusterSpec.isDurable(cluster)
                : node.isPrimary() && node.data().keys() > 0;
    }

    /** Returns the UIDs of the pods by their value of {@link Labels#BUDGET}. */
    Map<String, Set<String>> byLabel() {
        return Map.of(Labels.IN_SYNC, inSync, Labels.UNREADY, unready);
    }

    /** Returns whether no role or slot is about to change, and the sentinels could fail over. An eviction asks the same budgets as the drain. */
    private static boolean isSteady(ClusterObservation seen) {
        return seen.plan().steps().stream().allMatch(step -> step instanceof Restart restart && restart.evicts())
                && !seen.sentinels().failingOver()
                && !seen.sentinels().unconfirmed()
                && seen.sentinels().quorum().problem().isEmpty();
    }

    /** Returns each shard's primary and the replicas that can replace it; empty if a shard has no ready primary. */
    private static List<List<NodeView>> copies(ClusterObservation seen, List<NodeView> ready) {
        boolean lacksSlots = seen.topology()
                .ownership()
                .filter(ownership -> ownership.served() < Slots.COUNT)
                .isPresent();
        if (lacksSlots || !ready.stream().map(NodeView::pod).toList().containsAll(seen.primaries())) {
            return List.of();
        }
        return seen.topology().groups().stream()
                .map(group -> ready.stream()
                        .filter(node -> node.pod().equals(group.primary())
                                || (group.replicas().contains(node.pod()) && canTakeOver(node, seen)))
                        .toList())
                .toList();
    }

    private static boolean canTakeOver(NodeView replica, ClusterObservation seen) {
        return seen.isReadOnlyCopy() || (!replica.data().link().barred() && replica.hasCurrentFiles());
    }

    /** Returns each shard's pods that are in sync with the source; empty if a shard has none. */
    private static Collection<List<NodeView>> copiesOfSource(
            ClusterObservation seen, List<NodeView> ready, Map<String, Pod> pods) {
        Map<String, List<NodeView>> byShard = new HashMap<>();
        for (NodeView node : ready) {
            String shard = pods.get(node.pod()).getMetadata().getLabels().get(Labels.SHARD);
            if (shard != null && node.data().linkUp()) {
                byShard.computeIfAbsent(shard, any -> new ArrayList<>()).add(node);
            }
        }
        return byShard.size() == seen.copy().orElseThrow().followers().size() ? byShard.values() : List.of();
    }

    private static long replicasToWrite(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().getConfig())
                .map(config -> config.get(RedisConf.REPLICAS_TO_WRITE))
                .filter(value -> value.matches("[0-9]{1,10}"))
                .map(Long::parseLong)
                .orElse(0L);
    }

    /** Kubernetes evicts pending and terminating pods without asking a budget. */
    private static boolean isSubjectToBudgets(Pod pod) {
        return pod != null
                && !pod.isMarkedForDeletion()
                && "Running".equals(pod.getStatus().getPhase());
    }

    private static Set<String> uids(Stream<NodeView> nodes) {
        return nodes.map(NodeView::uid).collect(Collectors.toUnmodifiableSet());
    }
}
