package io.redtier.operator.rediscluster.observation;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation.Health;
import io.redtier.operator.rediscluster.observation.ClusterObservation.Sentinels;
import io.redtier.operator.rediscluster.observation.ClusterObservation.Topology;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.SourceCopy;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import io.redtier.operator.rediscluster.sentinel.FollowerPlanner;
import java.util.List;
import java.util.Optional;

/** Builds the observation of a RedisCluster in Standalone or Sentinel mode that holds the copy of a source. Pure. */
final class FollowerObservation {

    private FollowerObservation() {}

    /** @param dataReplicas number of Redis pods that the StatefulSet has so far; 0 while there is none */
    static ClusterObservation of(RedisCluster cluster, ClusterView view, int dataReplicas) {
        FollowerPlanner planner = new FollowerPlanner(
                view, ClusterSpec.topology(cluster), Following.relayAddress(cluster), Following.relayPort(0));
        boolean promoting = Following.isPromoting(cluster);
        boolean hasPrimary = view.nodes().stream().anyMatch(NodeView::isPrimary);
        if (promoting && (hasPrimary || planner.follower().isEmpty())) {
            // A missing follower may have taken writes already. The ordinary planner waits for such a node.
            return PrimaryObservation.withPrimary(cluster, view, dataReplicas)
                    .with(new SourceCopy(List.of(), List.of(), hasPrimary));
        }
        List<String> shortcomings = planner.shortcomings();
        return new ClusterObservation(
                view.nodes(),
                promoting ? new Plan(planner.follower(), planner.promotion(), List.of()) : planner.plan(),
                new Health(shortcomings, shortcomings.isEmpty(), false),
                new Topology(
                        Optional.empty(),
                        planner.group().stream().toList(),
                        planner.podsNeeded(dataReplicas),
                        DataAtRisk.of(cluster, view.nodes())),
                Sentinels.NONE,
                List.of(),
                Optional.empty(),
                Optional.of(new SourceCopy(planner.follower().stream().toList(), planner.promotion(), false)));
    }
}
