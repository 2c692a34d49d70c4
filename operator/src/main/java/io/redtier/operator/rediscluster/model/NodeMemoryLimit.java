package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.Quantity;
import io.redtier.crds.rediscluster.MemorySpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SizingStatus;
import java.util.Optional;

/** How much memory a Redis node may use for data, and how much of that it has used. Pure. */
public final class NodeMemoryLimit {

    private NodeMemoryLimit() {}

    /** Returns the limit in bytes; empty if there is none. */
    public static Optional<Long> of(RedisCluster cluster) {
        MemorySpec memory = cluster.getSpec().getMemory();
        if (memory.getMaxMemory() != null) {
            return Optional.of(Quantity.getAmountInBytes(memory.getMaxMemory()).longValue());
        }
        int percent = memory.percentOfLimit().orElseThrow();
        return Optional.ofNullable(cluster.getSpec().getResources())
                .map(resources -> resources.getLimits())
                .map(limits -> limits.get("memory"))
                .map(limit -> Quantity.getAmountInBytes(limit).longValue() * percent / 100);
    }

    /** Returns the most bytes that a node has used on the last recorded day; empty if that is unknown. */
    public static Optional<Long> recentPeak(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getSizing)
                .map(SizingStatus::getPeaks)
                .filter(peaks -> !peaks.isEmpty())
                .map(peaks -> peaks.get(peaks.size() - 1).getMemoryPercent())
                .filter(percent -> percent > 0)
                .flatMap(percent -> of(cluster).map(limit -> limit * percent / 100));
    }
}
