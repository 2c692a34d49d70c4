package io.redtier.operator.rediscluster.sizing;

import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterSpec;

/**
 * The thresholds for {@code maxmemory} in relation to the container's memory limit. Redis forks to write a snapshot,
 * to rewrite its append-only file and to synchronize a replica. Every page that changes during a fork exists twice.
 *
 * @param recommended the recommended {@code maxmemory}, in percent of the limit
 * @param highest the percentage above which the operator warns
 */
public record MemoryAdvice(int recommended, int highest) {

    static final MemoryAdvice WITH_FORKS = new MemoryAdvice(40, 50);
    private static final MemoryAdvice WITHOUT_FORKS = new MemoryAdvice(75, 85);

    private static final long MEBIBYTE = 1 << 20;

    /** The least room above {@code maxmemory} in a recommended limit: for the process, its probes and its clients. */
    private static final long MIN_HEADROOM = 64 * MEBIBYTE;

    public static MemoryAdvice of(RedisCluster cluster) {
        boolean forks = cluster.getSpec().getPersistence().getMode() != PersistenceMode.None
                || ClusterSpec.hasSentinels(cluster)
                || cluster.getSpec().getReplicas() != null && cluster.getSpec().getReplicas() > 0
                || cluster.getSpec().getBackup() != null;
        return forks ? WITH_FORKS : WITHOUT_FORKS;
    }

    /** Returns whether {@code maxMemory} leaves enough room below {@code limit}; both in bytes. */
    public boolean isSafe(long maxMemory, long limit) {
        return maxMemory * 100 <= limit * highest;
    }

    /** Returns the recommended limit for {@code maxMemory}, in bytes and rounded up to whole mebibytes. */
    public long limitFor(long maxMemory) {
        long bytes = Math.max((maxMemory * 100 + recommended - 1) / recommended, maxMemory + MIN_HEADROOM);
        return (bytes + MEBIBYTE - 1) / MEBIBYTE * MEBIBYTE;
    }

    /** Returns the default request for {@code maxMemory}, in bytes and rounded down to whole mebibytes. */
    public static long requestFor(long maxMemory) {
        // The additional quarter is for replication buffers, clients and fragmentation.
        return Math.max(1, (maxMemory + maxMemory / 4) / MEBIBYTE) * MEBIBYTE;
    }
}
