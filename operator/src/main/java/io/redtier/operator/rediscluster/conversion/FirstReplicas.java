package io.redtier.operator.rediscluster.conversion;

import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.AppliedTopology;
import io.redtier.operator.rediscluster.model.ApprovalOffers;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RedisContainer;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.sizing.ForkRoom;
import java.util.Optional;
import java.util.Set;

/**
 * Holds back the first replicas of a RedisCluster while the fork for their synchronization could get the only copy of the data
 * OOM-killed. Thread-safe.
 */
public final class FirstReplicas {

    /**
     * The replicas wait for more memory, or for an approval.
     *
     * @param resizing whether the memory limit in the spec has enough room
     */
    public record Wait(RedisCluster cluster, Set<String> pods, boolean resizing) {

        /** @param resize why Kubernetes does not resize the pods; empty if nothing prevents that */
        public BlockingError describe(Optional<BlockingError> resize) {
            return ApprovalOffers.error(
                    resizing && resize.isEmpty() ? progress(cluster) : ConfigurationApplied.MEMORY_NEEDS_APPROVAL,
                    "no replica is added, because the memory limit of " + String.join(", ", pods)
                            + " has no room for a fork. "
                            + resize.map(BlockingError::message)
                                    .orElse(
                                            resizing
                                                    ? "The operator waits for the resize"
                                                    : "Raise spec.resources.limits.memory to 2.5 times the used memory"),
                    cluster,
                    approval(cluster));
        }
    }

    /** The edit whose replicas have room. */
    private final Slot<String> released;

    public FirstReplicas(ClusterMemory memory) {
        this.released = memory.slot();
    }

    /** Returns whether the shards must stay without replicas. In Sentinel mode, {@link SentinelConversion} decides that. */
    public boolean holdsShards(RedisCluster cluster, int replicas, Context<RedisCluster> context) {
        return ClusterSpec.isSharded(cluster)
                && replicas > 0
                && !Following.isFollowing(cluster)
                && !Rollout.edit(cluster)
                        .equals(released.get(cluster.getMetadata().getUid()))
                && context.getSecondaryResourcesAsStream(Pod.class)
                        .anyMatch(pod -> RedisContainer.memoryLimit(pod).isPresent())
                && AppliedTopology.inForce(cluster, context).getSpec().getReplicas() == 0;
    }

    /** Lets the next reconciliation add the replicas of the shards, and returns the status until then. */
    public BlockingError releaseShards(RedisCluster cluster) {
        released.put(cluster.getMetadata().getUid(), Rollout.edit(cluster));
        return new BlockingError(progress(cluster), "the replicas are added next");
    }

    /** Returns what the replicas wait for; empty if every fork has room or was approved. */
    public static Optional<Wait> check(RedisCluster cluster, ForkRoom room) {
        if (room.lacking().isEmpty()
                || Following.isFollowing(cluster)
                || approval(cluster).isTaken(ClusterSpec.approved(cluster))) {
            return Optional.empty();
        }
        boolean resizing = Amounts.limit(cluster.getSpec().getResources(), Amounts.MEMORY)
                .filter(limit -> room.isEnough(limit.longValue()))
                .isPresent();
        return Optional.of(new Wait(cluster, room.lacking().keySet(), resizing));
    }

    private static ApprovalRequest approval(RedisCluster cluster) {
        return new ApprovalRequest(
                ApprovalKind.ForkWithoutRoom,
                ApprovalRequest.idOf("fork without room " + Rollout.edit(cluster)),
                "add replicas and risk an OOM kill of the only copy",
                "the data that is only in memory, if Redis is OOM-killed");
    }

    private static Reason progress(RedisCluster cluster) {
        return ClusterSpec.isSharded(cluster) ? ConfigurationApplied.PODS_MISSING : ConfigurationApplied.CHANGING_MODE;
    }
}
