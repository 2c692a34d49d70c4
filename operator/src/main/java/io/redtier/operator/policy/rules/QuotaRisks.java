package io.redtier.operator.policy.rules;

import io.redtier.crds.ClusterKind;
import io.redtier.runtime.document.LimitEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Warns if the Redis of a calendar quota could evict or lose the usage, which would give subjects a new quota. Pure. */
final class QuotaRisks {
    private QuotaRisks() {}

    static List<String> warnings(Policy policy, WorkloadInputs inputs) {
        List<String> warnings = new ArrayList<>();
        var quotas = policy.part().limits().entrySet().stream()
                .filter(limit -> isQuota(limit.getValue()))
                .toList();
        if (quotas.isEmpty()) {
            return warnings;
        }
        // All limits of a policy use the same Redis.
        ClusterFacts cluster =
                inputs.clusters().get(ClusterId.parse(quotas.get(0).getValue().cluster()));
        String start = quotas.stream()
                        .map(limit -> "spec.limits." + limit.getKey())
                        .sorted()
                        .collect(Collectors.joining(", "))
                + ": " + cluster.id().described();
        boolean external = cluster.id().kind() == ClusterKind.ExternalRedis;
        if (cluster.evicts()) {
            warnings.add(start + " has memory policy " + cluster.evictionPolicy()
                    + " and may evict the usage of a quota; use a Redis with noeviction");
        }
        if (Boolean.FALSE.equals(cluster.durable())) {
            warnings.add(start + " may lose the usage of a quota when it restarts; "
                    + (external ? "set appendonly yes there" : "set its persistence.mode to AppendOnly"));
        }
        if (external && cluster.observed() && (cluster.durable() == null || cluster.evictionPolicy() == null)) {
            warnings.add(start + " does not report whether it could evict or lose the usage of a quota; set its"
                    + " spec.declared");
        }
        return warnings;
    }

    static boolean isQuota(LimitEntry limit) {
        return limit != null && limit.calendar() != null;
    }
}
