package io.redtier.operator.rediscluster.placement;

import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.placement.NodeSpread.Group;
import io.redtier.operator.rediscluster.plan.PodPlacement;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses a pod whose replacement the scheduler would put in a better place. The scheduler knows nothing of shards: it
 * prefers the Kubernetes nodes and zones with the fewest pods of the StatefulSet. Never chooses a primary. Pure.
 *
 * @param peers all pods of the StatefulSet
 * @param zones the zone of each Kubernetes node that can run these pods, by its name
 * @param canMove whether a pod can move to the Kubernetes node with a name; asked last, because it may read a volume
 */
record PodMoves(List<PodRef> peers, Map<String, String> zones, BiPredicate<PodRef, String> canMove) {

    /** Returns a pod that shares its Kubernetes node, or else its zone, with more of its group than necessary. */
    Optional<PodRef> separating(Group group) {
        return separating(group, PodRef::machine, node -> node)
                .or(() -> separating(group, pod -> pod.placement().zone(), zones::get));
    }

    private Optional<PodRef> separating(Group group, Function<PodRef, String> ofPod, Function<String, String> ofNode) {
        if (group.pods().stream().map(ofPod).anyMatch(String::isEmpty)) {
            return Optional.empty();
        }
        return replicas(group.pods())
                .filter(pod -> count(group.pods(), ofPod, ofPod.apply(pod)) > 1)
                .filter(pod -> zones.keySet().stream()
                        .filter(node -> hasFewer(group.pods(), ofPod, ofNode.apply(node), pod)
                                && hasFewer(peers, ofPod, ofNode.apply(node), pod))
                        .anyMatch(node -> canMove.test(pod, node)))
                .findFirst();
    }

    /** Returns a replica whose move lets switchovers spread the primaries better than they can now. */
    Optional<PodRef> enablingSwitchover(List<Group> shards) {
        Predicate<PodRef> eligible = pod -> zones.containsKey(pod.machine());
        int excess = new PrimaryBalance(shards, eligible).excess();
        long nodes = Stream.concat(zones.keySet().stream(), peers.stream().map(PodRef::machine))
                .distinct()
                .count();
        if (excess == 0 || nodes < NodeSpread.nodesNeeded(shards.size(), PrimaryBalance.limit(shards.size()))) {
            return Optional.empty();
        }
        return replicas(peers)
                .filter(pod -> zones.keySet().stream()
                        .filter(node -> hasFewer(peers, PodRef::machine, node, pod) && canMove.test(pod, node))
                        .min(Comparator.comparingLong((String node) -> count(peers, PodRef::machine, node))
                                .thenComparing(Comparator.naturalOrder()))
                        .filter(node -> new PrimaryBalance(moved(shards, pod, node), eligible).excess() < excess)
                        .isPresent())
                .findFirst();
    }

    private static List<Group> moved(List<Group> shards, PodRef pod, String node) {
        PodRef there = new PodRef(
                pod.name(),
                "",
                "",
                true,
                PodRef.Storage.VOLUME,
                false,
                pod.roleLabel(),
                new PodPlacement(node, "", pod.shardLabel()));
        return shards.stream()
                .map(shard -> new Group(
                        shard.name(),
                        shard.pods().stream()
                                .map(other -> other.equals(pod) ? there : other)
                                .toList()))
                .toList();
    }

    private static Stream<PodRef> replicas(List<PodRef> pods) {
        return pods.stream()
                .filter(pod -> !NodeSpread.isPrimary(pod))
                .sorted(Comparator.comparingInt(PodRef::ordinal).reversed());
    }

    /** Returns whether {@code place} has fewer of {@code pods} than the place of {@code pod} has without that pod. */
    private static boolean hasFewer(List<PodRef> pods, Function<PodRef, String> ofPod, String place, PodRef pod) {
        return !place.isEmpty() && count(pods, ofPod, place) + 1 < count(pods, ofPod, ofPod.apply(pod));
    }

    private static long count(Collection<PodRef> pods, Function<PodRef, String> ofPod, String place) {
        return pods.stream().filter(pod -> ofPod.apply(pod).equals(place)).count();
    }
}
