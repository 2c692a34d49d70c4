package io.redtier.operator.rediscluster.status;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.FullOfClients;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.List;
import java.util.Objects;

/** Keeps a spec from being reported as applied before every running Redis node has received it. Pure. */
final class UnconfiguredNodes {

    private UnconfiguredNodes() {}

    /**
     * Returns {@code condition}, unless it newly claims that the spec is applied. A spec that was applied stays so when a
     * Redis node stops answering.
     *
     * @param missed names of the running pods that may lack directives of the spec
     */
    static StatusCondition adapt(
            StatusCondition condition, RedisCluster cluster, List<NodeView> nodes, List<String> missed) {
        if (missed.isEmpty() || !condition.is(ConfigurationApplied.APPLIED) || wasApplied(cluster)) {
            return condition;
        }
        return ConfigurationApplied.NODES_UNREACHABLE.with("the configuration is not confirmed on "
                + Listing.names(missed) + ": "
                + FullOfClients.describe(nodes).orElse("the operator cannot reach Redis there, and keeps trying"));
    }

    private static boolean wasApplied(RedisCluster cluster) {
        return ClusterSpec.conditions(cluster).stream()
                .filter(ConfigurationApplied.APPLIED::matches)
                .anyMatch(before -> Objects.equals(
                        before.getObservedGeneration(), cluster.getMetadata().getGeneration()));
    }
}
