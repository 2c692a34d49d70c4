package io.redtier.operator.rediscluster.sizing;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.NodeMemoryLimit;
import io.redtier.operator.rediscluster.model.RedisContainer;
import io.redtier.operator.rediscluster.sharding.ShardNode.NodeMemory;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The Redis pods whose running memory limit has no room for a fork. Pure.
 *
 * @param lacking the bytes that each of these pods uses, by its name
 */
public record ForkRoom(SortedMap<String, Long> lacking) {

    /** @param memory returns the memory of a pod's Redis; one that does not answer is assumed to be full */
    public static ForkRoom of(
            RedisCluster cluster, Collection<Pod> pods, Function<String, Optional<NodeMemory>> memory) {
        SortedMap<String, Long> lacking = new TreeMap<>();
        for (Pod pod : pods) {
            String name = pod.getMetadata().getName();
            // A full cache exceeds maxmemory slightly between evictions.
            long used = memory.apply(name)
                    .map(node -> node.maxBytes() > 0 && node.usedBytes() < node.maxBytes() + node.maxBytes() / 50
                            ? Math.min(node.usedBytes(), node.maxBytes())
                            : node.usedBytes())
                    .or(() -> NodeMemoryLimit.of(cluster))
                    .orElse(0L);
            RedisContainer.memoryLimit(pod)
                    .filter(limit -> !MemoryAdvice.WITH_FORKS.isSafe(used, limit.longValue()))
                    .ifPresent(limit -> lacking.put(name, used));
        }
        return new ForkRoom(lacking);
    }

    /** Returns whether all these pods would have room with this memory limit in bytes. */
    public boolean isEnough(long limit) {
        return lacking.values().stream().allMatch(used -> MemoryAdvice.WITH_FORKS.isSafe(used, limit));
    }
}
