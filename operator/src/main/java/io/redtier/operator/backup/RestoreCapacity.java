package io.redtier.operator.backup;

import io.redtier.crds.conditions.FeatureConditions.BackupRestored;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ApprovalOffers;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.NodeMemoryLimit;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import java.util.Optional;

/** Decides whether the nodes of a new RedisCluster can hold a backup. Pure. */
public final class RestoreCapacity {

    /** The recorded memory includes buffers of clients and replicas, which are not restored. */
    private static final double MARGIN = 1.1;

    private RestoreCapacity() {}

    /** Returns why the backup must not be loaded, with the remedy; empty if it may. */
    public static Optional<StatusCondition> problem(RedisCluster cluster, BackupSummary backup) {
        long limit = NodeMemoryLimit.of(cluster).orElse(Long.MAX_VALUE);
        boolean fitsAsItIs = backup.usedMemory() <= limit * MARGIN;
        if (!evicts(cluster)) {
            // Fewer shards lose nothing here: a scale-in that does not fit is rejected later.
            return fitsAsItIs
                    ? Optional.empty()
                    : Optional.of(BackupRestored.TOO_LARGE.with(shortage(backup.usedMemory(), limit)));
        }
        ApprovalRequest approval = new ApprovalRequest(
                ApprovalKind.RestoreWithEviction,
                "evict-" + cluster.getMetadata().getUid().split("-", -1)[0],
                "restore anyway and let Redis evict keys",
                "the restored keys that do not fit into spec.memory");
        if ((fitsAsItIs && afterMerging(cluster, backup) <= limit) || approval.isTaken(ClusterSpec.approved(cluster))) {
            return Optional.empty();
        }
        String finding = shortage(Math.max(backup.usedMemory(), afterMerging(cluster, backup)), limit)
                + (afterMerging(cluster, backup) > 0 ? ", or set spec.shards to " + backup.shards() : "");
        return Optional.of(ApprovalOffers.condition(BackupRestored.TOO_LARGE.with(finding), cluster, approval));
    }

    /** Returns whether Redis has to evict keys of the backup. */
    public static boolean exceedsMemory(RedisCluster cluster, BackupSummary backup) {
        return evicts(cluster)
                && NodeMemoryLimit.of(cluster)
                        .filter(limit -> Math.max(backup.usedMemory(), afterMerging(cluster, backup)) > limit)
                        .isPresent();
    }

    private static boolean evicts(RedisCluster cluster) {
        return EvictionPolicy.of(cluster.getSpec()) != EvictionPolicy.NOEVICTION;
    }

    /** Returns what a node holds once the backup is spread over fewer shards than it has; 0 if there are not fewer. */
    private static long afterMerging(RedisCluster cluster, BackupSummary backup) {
        return ClusterSpec.isSharded(cluster) && cluster.getSpec().getShards() < backup.shards()
                ? backup.totalMemory() / cluster.getSpec().getShards()
                : 0;
    }

    private static String shortage(long needed, long limit) {
        return "a Redis node needs " + BackupSummary.size(needed) + " for its share of the backup, but its limit is "
                + BackupSummary.size(limit) + "; raise spec.memory, and resources.limits.memory with it";
    }
}
