package io.redtier.operator.rediscluster.model;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.RestoredStatus;
import java.util.Objects;
import java.util.Optional;
import redis.clients.jedis.Protocol;

/**
 * The backup that a RedisCluster is made from. Until all of it is loaded there are as many shards as it has; then the number that
 * the spec asks for is an ordinary change. Pure.
 */
public final class Restoration {

    private Restoration() {}

    /** Whether the data is still to come. */
    public static boolean isUnderWay(RedisCluster cluster) {
        return cluster.getSpec().getRestoreFrom() != null
                && status(cluster).map(RestoredStatus::getCompletedAt).isEmpty()
                && !isFormed(cluster);
    }

    /** Whether it has had a primary for all keys: then it has its data, whatever an earlier operator leaves out of the status. */
    private static boolean isFormed(RedisCluster cluster) {
        RedisClusterStatus status = cluster.getStatus();
        return status != null
                && (status.getLastPrimary() != null
                        || Objects.equals(status.getSlotsAssigned(), Protocol.CLUSTER_HASHSLOTS));
    }

    /** Returns whether the data is still loaded, or spread over the shards that the spec asked for when it was loaded. */
    public static boolean isSettingUp(RedisCluster cluster) {
        return isUnderWay(cluster)
                || status(cluster)
                        .filter(restored -> restored.getCompletedAt() == null
                                || restored.getPendingShards() != null
                                        && restored.getPendingShards()
                                                .equals(cluster.getSpec().getShards()))
                        .isPresent();
    }

    /** The number of shards that count instead of the spec's; empty when those do. */
    static Optional<Integer> shards(RedisCluster cluster) {
        return isUnderWay(cluster) ? status(cluster).map(RestoredStatus::getShards) : Optional.empty();
    }

    /** What the operator has found in the backup, once it has looked. */
    public static Optional<RestoredStatus> status(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getStatus()).map(RedisClusterStatus::getRestored);
    }
}
