package io.redtier.operator.rediscluster.placement;

import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.placement.NodeSpread.Group;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the switchovers after which every Kubernetes node runs fewer than half of the primaries of a Redis Cluster.
 * Switchovers that cannot reach this goal are not proposed, so none are proposed on two Kubernetes nodes. Immutable.
 */
final class PrimaryBalance {

    /** A replica that becomes the primary of the shard with the index {@code shard}. */
    private record Promotion(int shard, PodRef replica) {}

    private final List<Group> shards;
    private final Predicate<PodRef> eligible;
    private final List<PodRef> primaries = new ArrayList<>();
    private final List<PodRef> promoted = new ArrayList<>();
    private final int limit;

    /**
     * @param shards the pods of each shard, with exactly one primary
     * @param eligible which replicas may be promoted
     */
    PrimaryBalance(List<Group> shards, Predicate<PodRef> eligible) {
        this.shards = shards;
        this.eligible = eligible;
        this.limit = limit(shards.size());
        shards.forEach(shard -> primaries.add(
                shard.pods().stream().filter(NodeSpread::isPrimary).findFirst().orElseThrow()));
        for (Optional<Promotion> next = next(); next.isPresent(); next = next()) {
            primaries.set(next.get().shard(), next.get().replica());
            promoted.add(next.get().replica());
        }
    }

    /** Returns how many of {@code primaries} one Kubernetes node may run, so that a majority remains without it. */
    static int limit(int primaries) {
        return (primaries - 1) / 2;
    }

    /** Returns the replica to promote first; empty if no switchover is needed, or if switchovers are not enough. */
    Optional<PodRef> firstPromotion() {
        return excess() == 0 ? promoted.stream().findFirst() : Optional.empty();
    }

    /** Returns how many primaries exceed the limit of their Kubernetes node after all useful switchovers. */
    int excess() {
        return load().values().stream()
                .mapToInt(count -> Math.max(0, count - limit))
                .sum();
    }

    private Map<String, Integer> load() {
        Map<String, Integer> load = new HashMap<>();
        primaries.forEach(primary -> load.merge(primary.machine(), 1, Integer::sum));
        return load;
    }

    /**
     * Returns the last switchover of the shortest chain from an overloaded Kubernetes node to one with room. Starting at
     * that end never overloads another Kubernetes node, and shortens the chain.
     */
    private Optional<Promotion> next() {
        Map<String, Integer> load = load();
        List<String> seen = new ArrayList<>(load.keySet().stream()
                .filter(node -> load.get(node) > limit)
                .sorted()
                .toList());
        Deque<String> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            for (Promotion promotion : promotionsFrom(open.poll())) {
                String target = promotion.replica().machine();
                if (load.getOrDefault(target, 0) < limit) {
                    return Optional.of(promotion);
                }
                if (!seen.contains(target)) {
                    seen.add(target);
                    open.add(target);
                }
            }
        }
        return Optional.empty();
    }

    private List<Promotion> promotionsFrom(String node) {
        List<Promotion> all = new ArrayList<>();
        for (int shard = 0; shard < shards.size(); shard++) {
            for (PodRef pod : shards.get(shard).pods()) {
                if (primaries.get(shard).machine().equals(node)
                        && !pod.machine().equals(node)
                        && eligible.test(pod)) {
                    all.add(new Promotion(shard, pod));
                }
            }
        }
        return all;
    }
}
