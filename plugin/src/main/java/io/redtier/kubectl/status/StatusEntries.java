package io.redtier.kubectl.status;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;

/** Groups policies by the RedisClusters that they use. Policies are of both kinds, as the API server has them. Pure. */
public final class StatusEntries {

    private StatusEntries() {}

    /** Returns each RedisCluster with its policies, and then the policies that use none of these RedisClusters. */
    public static List<StatusEntry> of(List<ClusterSummary> clusters, List<JsonNode> policies) {
        return Stream.<StatusEntry>concat(
                        clusters.stream().map(cluster -> withPolicies(cluster, policies)),
                        policies.stream()
                                .filter(policy -> clusters.stream().noneMatch(cluster -> cluster.isUsedBy(policy)))
                                .map(PolicyState::of))
                .toList();
    }

    /** Returns the RedisCluster with the policies that use it, and with their warnings. */
    public static ClusterSummary withPolicies(ClusterSummary cluster, List<JsonNode> policies) {
        return cluster.with(
                DegradedClients.warnings(cluster, policies),
                policies.stream().filter(cluster::isUsedBy).map(PolicyState::of).toList());
    }
}
