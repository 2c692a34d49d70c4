package io.redtier.operator.policy.status;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.InstancesDegraded;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.UnusableNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Derives the condition that names the instances that cannot use a Redis node of a policy. Workloads can write any text
 * into their reports, so the message contains only well-formed names and addresses. Pure.
 */
final class DegradedInstances {

    private static final int NAMED = 3;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._:\\[\\]-]{1,260}");

    private DegradedInstances() {}

    static Optional<StatusCondition> condition(Policy policy, Collection<PublishResult> publishResults) {
        List<InstanceReport> reports = publishResults.stream()
                .flatMap(result -> result.instances().reports().stream())
                .filter(report -> !report.unusableNodes().isEmpty())
                .sorted(Comparator.comparing(InstanceReport::instance))
                .toList();
        List<String> problems = new ArrayList<>();
        for (InstanceReport report : reports) {
            // The workload may use other clusters through other policies.
            for (ClusterId cluster : policy.clusters()) {
                problem(report, cluster).ifPresent(problems::add);
            }
        }
        if (problems.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(InstancesDegraded.REDIS_NODE_UNUSABLE.with(String.join("; ", Listing.first(problems, NAMED))
                + ". Check the Redis node, NetworkPolicies, and the instance's log"));
    }

    private static Optional<String> problem(InstanceReport report, ClusterId cluster) {
        List<UnusableNode> nodes = report.unusableNodes().stream()
                .filter(node -> node.cluster().equals(cluster.text()))
                .toList();
        return nodes.stream()
                .findFirst()
                .map(node -> wellFormed(report.instance()) + " cannot use Redis node " + wellFormed(node.address())
                        + explanation(node.reason()) + (nodes.size() > 1 ? " and other nodes" : "") + " of "
                        + cluster.described());
    }

    private static String explanation(String reason) {
        return switch (reason) {
            case UnusableNode.UNREACHABLE -> " (unreachable)";
            case UnusableNode.AUTHENTICATION_FAILED -> " (credentials rejected)";
            case UnusableNode.TLS_FAILED -> " (TLS handshake failed)";
            case UnusableNode.NOT_READY -> " (loading or not a primary)";
            default -> "";
        };
    }

    private static String wellFormed(String name) {
        return NAME.matcher(name).matches() ? name : "<invalid name>";
    }
}
