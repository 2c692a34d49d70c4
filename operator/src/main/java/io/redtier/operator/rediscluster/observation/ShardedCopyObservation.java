package io.redtier.operator.rediscluster.observation;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation.Health;
import io.redtier.operator.rediscluster.observation.ClusterObservation.Sentinels;
import io.redtier.operator.rediscluster.observation.ClusterObservation.Topology;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.SourceCopy;
import io.redtier.operator.rediscluster.sharding.CopyPlanner;
import io.redtier.operator.rediscluster.sharding.ShardsSpec;
import io.redtier.operator.rediscluster.sharding.ShardsView;
import io.redtier.operator.rediscluster.sharding.SlotOwnership;
import java.util.List;
import java.util.Optional;

/** What follows from the Redis nodes of a RedisCluster in Cluster mode that follows a source. Pure. */
final class ShardedCopyObservation {

    private ShardedCopyObservation() {}

    /** @param dataReplicas number of data pods that the StatefulSet is to have so far; 0 while there is none */
    static ClusterObservation of(RedisCluster cluster, ShardsView view, int dataReplicas) {
        ShardsSpec spec = ClusterSpec.shards(cluster);
        Optional<CopyPlanner> planner =
                ClusterSpec.sourceLayout(cluster).map(layout -> new CopyPlanner(view, spec, layout));
        boolean copied =
                Following.status(cluster).map(SourceStatus::getCopiedAt).isPresent();
        List<String> shortcomings =
                planner.map(CopyPlanner::shortcomings).orElse(List.of("the copy of the source has not started"));
        return new ClusterObservation(
                view.pods(),
                planner.map(one -> one.plan(Following.isPromoting(cluster)))
                        .orElseGet(() -> new Plan(Optional.empty(), List.of(), List.of())),
                // No pod is replaced for a new template during a promotion.
                new Health(shortcomings, shortcomings.isEmpty() && !Following.isPromoting(cluster), false),
                new Topology(
                        Optional.of(SlotOwnership.of(view)),
                        List.of(),
                        planner.map(one -> one.podsNeeded(dataReplicas, copied)).orElse(spec.pods()),
                        DataAtRisk.of(cluster, view.pods())),
                Sentinels.NONE,
                List.of(),
                Optional.empty(),
                Optional.of(
                        planner.map(CopyPlanner::copy).orElseGet(() -> new SourceCopy(List.of(), List.of(), false))));
    }
}
