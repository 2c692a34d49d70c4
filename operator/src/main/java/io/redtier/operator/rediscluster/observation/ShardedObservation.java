package io.redtier.operator.rediscluster.observation;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation.Health;
import io.redtier.operator.rediscluster.observation.ClusterObservation.ScaleTo;
import io.redtier.operator.rediscluster.observation.ClusterObservation.Sentinels;
import io.redtier.operator.rediscluster.observation.ClusterObservation.Topology;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.ReplicationGroup;
import io.redtier.operator.rediscluster.sharding.Shard;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.ShardStep.Handover;
import io.redtier.operator.rediscluster.sharding.ShardsHealth;
import io.redtier.operator.rediscluster.sharding.ShardsPlanner;
import io.redtier.operator.rediscluster.sharding.ShardsSpec;
import io.redtier.operator.rediscluster.sharding.ShardsView;
import io.redtier.operator.rediscluster.sharding.SlotOwnership;
import java.util.List;
import java.util.Optional;

/** What follows from the nodes of a Redis Cluster. Pure. */
public final class ShardedObservation {

    private ShardedObservation() {}

    /**
     * @param dataReplicas number of data pods that the StatefulSet is to have so far; 0 while there is none
     * @param needsCopies whether replicas that there are stay until primaries have been replaced
     */
    public static ClusterObservation of(RedisCluster cluster, ShardsView view, int dataReplicas, boolean needsCopies) {
        return ApprovalUse.observe(cluster, subject -> observe(subject, view, dataReplicas, needsCopies));
    }

    private static ClusterObservation observe(
            RedisCluster cluster, ShardsView view, int dataReplicas, boolean needsCopies) {
        if (Following.hasCopy(cluster)) {
            return ShardedCopyObservation.of(cluster, view, dataReplicas);
        }
        SlotOwnership ownership = SlotOwnership.of(view);
        ShardsSpec asked = ClusterSpec.shards(cluster);
        ShardsSpec spec = needsCopies ? withCopies(asked, ownership, dataReplicas) : asked;
        Plan plan = ShardsPlanner.plan(view, spec);
        boolean stands = plan.problems().stream().anyMatch(ClusterObservation::isStandstill);
        ShardsSpec asItIs = stands ? spec.withShards(ownership.shards().size()) : spec;
        return new ClusterObservation(
                view.pods(),
                plan,
                new Health(
                        ShardsHealth.shortcomings(view, spec),
                        ShardsHealth.shortcomings(view, asItIs).isEmpty(),
                        ShardsHealth.isResharding(view, spec)),
                new Topology(
                        Optional.of(ownership),
                        ownership.shards().stream()
                                .map(shard -> replicationGroup(shard, ownership, spec))
                                .toList(),
                        ShardsPlanner.podsNeeded(view, spec, dataReplicas),
                        DataAtRisk.of(cluster, view.pods())),
                Sentinels.NONE,
                spec.equals(asked)
                        ? List.of()
                        : List.of(new ScaleTo(
                                asked.pods(),
                                "scaling waits until all pods that need it are replaced, so that a replica can"
                                        + " replace each primary that is restarted")),
                Optional.empty(),
                Optional.empty());
    }

    private static ShardsSpec withCopies(ShardsSpec asked, SlotOwnership ownership, int dataReplicas) {
        return ownership.shards().stream().allMatch(shard -> shard.replicas().isEmpty())
                ? asked
                : asked.withCopies(
                        ownership.shards().size() + ownership.ownedByAbsent().size(), dataReplicas);
    }

    private static ReplicationGroup replicationGroup(Shard shard, SlotOwnership ownership, ShardsSpec spec) {
        return new ReplicationGroup(
                shard.primary().pod(),
                shard.replicas().stream()
                        .filter(shard::isInSync)
                        .map(ShardNode::pod)
                        .toList(),
                reason -> ownership
                        .failoverCandidate(shard, replica -> true)
                        .map(replica -> new Handover(replica, shard.primary(), spec.handoverPatienceMillis(), reason)));
    }
}
