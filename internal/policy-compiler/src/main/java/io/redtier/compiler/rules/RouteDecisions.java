package io.redtier.compiler.rules;

import io.redtier.compiler.routes.Attachment;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.routes.RouteTables;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The decisions that only the document of a rate limit service needs. For any other workload, they change nothing. */
final class RouteDecisions {

    private RouteDecisions() {}

    /** Returns what a policy contributes. In a rate limit service, a limit's name includes the policy's name. */
    static PolicyPart part(Policy policy, WorkloadInputs inputs) {
        if (!RateLimitService.is(inputs.workload())) {
            return policy.part();
        }
        Map<String, LimitEntry> limits = new HashMap<>();
        policy.part()
                .limits()
                .forEach((name, limit) ->
                        limits.put(GatewayEntry.qualifiedLimit(policy.id().name(), name), limit));
        return new PolicyPart(Map.of(), Map.of(), Map.of(), limits);
    }

    /** Returns why the policy's first route was not found, if none of its routes was. */
    static Optional<String> noneFound(Policy policy, WorkloadInputs inputs) {
        List<String> missing = missing(policy, inputs);
        return missing.size() < policy.attachment().routes().size()
                ? Optional.empty()
                : missing.stream().findFirst();
    }

    /** Returns the acceptance to report. A policy stays in effect on its other routes while some are missing. */
    static Acceptance reported(Policy policy, Acceptance acceptance, WorkloadInputs inputs) {
        if (!policy.validation().errors().isEmpty() || !RateLimitService.is(inputs.workload())) {
            return acceptance;
        }
        return acceptance.with(missing(policy, inputs).stream()
                .map(why -> new Acceptance.Problem(Accepted.TARGET_NOT_FOUND, "spec.targetRefs: " + why))
                .toList());
    }

    private static List<String> missing(Policy policy, WorkloadInputs inputs) {
        return policy.attachment().routes().stream()
                .flatMap(ref -> inputs.routes().notFound(ref).stream())
                .toList();
    }

    /**
     * Returns whether a running service stays although none of its policies may be in effect. Gateways still call the
     * service, and some would reject all requests without it.
     */
    static boolean keepsService(List<Policy> policies, WorkloadInputs inputs) {
        return RateLimitService.is(inputs.workload())
                && inputs.published() != null
                && inputs.published().gateway() != null
                && !policies.isEmpty();
    }

    /** Returns the document with the routes of the policies in effect. */
    static PolicyDocument withRoutes(
            PolicyDocument document, List<Policy> policies, Map<PolicyId, InForce> inForce, WorkloadInputs inputs) {
        if (!RateLimitService.is(inputs.workload())) {
            return document;
        }
        Map<String, Attachment> attachments = new HashMap<>();
        for (Policy policy : policies) {
            switch (inForce.get(policy.id())) {
                case CURRENT -> attachments.put(policy.id().source(), policy.attachment());
                case EARLIER -> attachments.put(policy.id().source(), earlier(policy, inputs.published()));
                case NOTHING -> {}
            }
        }
        return (attachments.isEmpty() ? withoutPolicies(inputs) : document)
                .withGateway(RouteTables.build(attachments, inputs.routes(), inputs.published()));
    }

    /**
     * Returns the document of a service that stays without policies. It keeps each Redis that still allows the namespace,
     * because the pods would otherwise get this document and the next one only when the kubelet updates their volume.
     */
    private static PolicyDocument withoutPolicies(WorkloadInputs inputs) {
        Map<String, ClusterEntry> clusters = new HashMap<>();
        inputs.clusters().forEach((id, cluster) -> {
            if (inputs.published().clusters().containsKey(id.text())
                    && !inputs.published().clusterAliases().containsKey(id.text())
                    && inputs.admits(cluster, inputs.workload().namespace())) {
                clusters.put(id.text(), cluster.entry());
            }
        });
        return PolicyDocument.of(inputs.workload(), clusters, Map.of(), Map.of(), Map.of());
    }

    /** As for workloads, the current targets get the settings that were accepted last. */
    private static Attachment earlier(Policy policy, PolicyDocument published) {
        return new Attachment(
                policy.attachment().routes(),
                Optional.empty(),
                published.gateway() == null
                        ? GatewayEntry.Policy.DEFAULT
                        : published.gateway().policy(policy.id().source()));
    }
}
