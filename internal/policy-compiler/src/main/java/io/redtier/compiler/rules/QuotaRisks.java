package io.redtier.compiler.rules;

import io.redtier.crds.ClusterKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the calendar quotas of an accepted policy whose usage Redis could evict or lose, which gives subjects a new quota. The
 * operator only warns of them, because a rejected policy would enforce none of its limits. Pure.
 */
public final class QuotaRisks {

    private QuotaRisks() {}

    /** Returns the warning that Redis may evict the usage; empty if there is no quota, or Redis does not evict. */
    public static Optional<String> eviction(Policy policy, Map<ClusterId, ClusterFacts> clusters) {
        return redis(policy, clusters)
                .filter(ClusterFacts::evicts)
                .map(cluster -> subject(policy, cluster) + " has memory policy "
                        + cluster.server().evictionPolicy() + " and may evict the usage of a quota; "
                        + EvictionAdvice.remedy(cluster.id(), "the policy"));
    }

    static List<String> warnings(Policy policy, Map<ClusterId, ClusterFacts> clusters) {
        List<String> warnings = new ArrayList<>();
        eviction(policy, clusters).ifPresent(warnings::add);
        redis(policy, clusters).ifPresent(cluster -> {
            ClusterFacts.Server server = cluster.server();
            boolean external = cluster.id().kind() == ClusterKind.ExternalRedis;
            if (Boolean.FALSE.equals(server.durable())) {
                warnings.add(subject(policy, cluster) + " may lose the usage of a quota when it restarts; "
                        + (external ? "set appendonly yes there" : "set its persistence.mode to AppendOnly"));
            }
            if (external && server.observed() && (server.durable() == null || server.evictionPolicy() == null)) {
                warnings.add(
                        subject(policy, cluster)
                                + " does not report whether it could evict or lose the usage of a quota; set its spec.declared");
            }
        });
        return warnings;
    }

    /** All limits of a policy use the same Redis. */
    private static Optional<ClusterFacts> redis(Policy policy, Map<ClusterId, ClusterFacts> clusters) {
        return policy.part().limits().values().stream()
                .filter(ServerRequirements::isQuota)
                .findFirst()
                .map(quota -> clusters.get(ClusterId.parse(quota.cluster())));
    }

    private static String subject(Policy policy, ClusterFacts cluster) {
        return policy.part().limits().entrySet().stream()
                        .filter(limit -> ServerRequirements.isQuota(limit.getValue()))
                        .map(limit -> "spec.limits." + limit.getKey())
                        .sorted()
                        .collect(Collectors.joining(", "))
                + ": " + cluster.id().described();
    }
}
