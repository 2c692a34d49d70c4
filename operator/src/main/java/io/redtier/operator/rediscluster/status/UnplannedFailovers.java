package io.redtier.operator.rediscluster.status;

import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.PlannedStep;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.plan.Switchover;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the primaries of one RedisCluster that were replaced because they had failed. Failovers that the operator or who deleted a
 * pod has brought about are none. Such a failover may take several observations, and in some of them nobody is primary. Thread-safe.
 */
final class UnplannedFailovers {

    /** From the last sign that a primary is to go until its successor may be there. */
    private static final Duration HANDOVER = Duration.ofMinutes(1);

    /** Each node by its pod, as it was when its role was last known. */
    private final Map<String, NodeStatus> known = new HashMap<>();

    /** Primaries that were to go, by pod, and when that was last seen. */
    private final Map<String, Departure> leaving = new HashMap<>();

    /** Names the possible successors by pod, because shard numbers are unreliable while pods restart. */
    private record Departure(Set<String> replicas, Instant seen) {}

    /**
     * How many primaries have failed and were replaced since the previous call.
     *
     * @param before the previous status; null if there is none
     * @param terminating names of the pods that are being deleted
     */
    synchronized int count(RedisClusterStatus before, RedisClusterStatus now, Set<String> terminating, Instant at) {
        if (known.isEmpty() && before != null && before.getNodes() != null) {
            before.getNodes().forEach(node -> known.put(node.getPod(), node));
        }
        Map<String, NodeStatus> nodes =
                now.getNodes().stream().collect(Collectors.toMap(NodeStatus::getPod, Function.identity()));
        List<PlannedStep> plan = Stream.of(Optional.ofNullable(before), Optional.of(now))
                .flatMap(status -> status.map(RedisClusterStatus::getPlan).stream())
                .flatMap(List::stream)
                .toList();
        known.values().stream()
                .filter(UnplannedFailovers::isPrimary)
                .map(NodeStatus::getPod)
                .filter(pod -> terminating.contains(pod)
                        || isAnotherPod(known.get(pod), nodes.get(pod))
                        || isPlanned(pod, plan))
                .forEach(pod -> leaving.put(pod, new Departure(replicasOf(pod, nodes), at)));
        leaving.replaceAll((pod, departure) ->
                awaitsReplica(pod, departure, nodes) ? new Departure(departure.replicas(), at) : departure);
        leaving.values().removeIf(departure -> departure.seen().plus(HANDOVER).isBefore(at));

        boolean sharded = now.getSlotsAssigned() != null;
        int failed = 0;
        for (NodeStatus node : now.getNodes()) {
            NodeStatus was = known.get(node.getPod());
            boolean succeeds = was != null
                    && was.getRole() == NodeRole.Replica
                    && isPrimary(node)
                    // Without slots it is a replica that was released.
                    && (!sharded || node.getSlots() != null);
            // A primary that leaves explains one successor.
            if (succeeds
                    && !leaving.values()
                            .removeIf(departure -> departure.replicas().contains(node.getPod()))) {
                failed++;
            }
        }
        remember(nodes);
        return failed;
    }

    private Set<String> replicasOf(String primary, Map<String, NodeStatus> nodes) {
        Departure earlier = leaving.get(primary);
        Set<String> replicas = new HashSet<>(earlier == null ? Set.of() : earlier.replicas());
        if (earlier == null
                || (hasRole(nodes.get(primary), NodeRole.Primary)
                        && !isAnotherPod(known.get(primary), nodes.get(primary)))) {
            known.values().stream()
                    .filter(node -> !isPrimary(node)
                            && Objects.equals(
                                    node.getShard(), known.get(primary).getShard()))
                    .forEach(node -> replicas.add(node.getPod()));
        }
        return replicas;
    }

    /** Returns whether the shard has no primary, and the successor may be a pod that has yet to start. */
    private static boolean awaitsReplica(String primary, Departure departure, Map<String, NodeStatus> nodes) {
        return !hasRole(nodes.get(primary), NodeRole.Primary)
                && departure.replicas().stream().noneMatch(pod -> hasRole(nodes.get(pod), NodeRole.Primary))
                && departure.replicas().stream().anyMatch(pod -> hasRole(nodes.get(pod), NodeRole.Unknown));
    }

    private static boolean hasRole(NodeStatus node, NodeRole role) {
        return node != null && node.getRole() == role;
    }

    /** A primary that is gone or does not answer stays one until it has a successor. */
    private void remember(Map<String, NodeStatus> nodes) {
        Set<Integer> served = nodes.values().stream()
                .filter(UnplannedFailovers::isPrimary)
                .map(NodeStatus::getShard)
                .collect(Collectors.toCollection(HashSet::new));
        known.values()
                .removeIf(
                        node -> isPrimary(node) ? served.contains(node.getShard()) : !nodes.containsKey(node.getPod()));
        nodes.forEach((pod, node) -> {
            if (node.getRole() != NodeRole.Unknown) {
                known.put(pod, node);
            }
        });
    }

    private static boolean isPrimary(NodeStatus node) {
        return node.getRole() == NodeRole.Primary;
    }

    /** A container that is restarted keeps its pod's address. */
    private static boolean isAnotherPod(NodeStatus before, NodeStatus now) {
        return before.getIp() != null && (now == null || !Objects.equals(before.getIp(), now.getIp()));
    }

    private static boolean isPlanned(String primary, List<PlannedStep> plan) {
        return plan.stream().anyMatch(step -> (step.getStep() + " ").startsWith(Switchover.NAME + primary + " "));
    }
}
