package io.redtier.operator.policy.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.compiler.routes.Ancestor;
import io.redtier.compiler.routes.NamespaceRoutes;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.routes.RouteRef;
import io.redtier.compiler.rules.Acceptance;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.Resolution.Decision;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.conditions.PolicyConditions.AncestorsOmitted;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.policy.AncestorRef;
import io.redtier.crds.policy.AncestorStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.status.Conditions;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds {@code status.ancestors}, by which the tools of Gateway API read the state of a policy. Pure. */
public final class PolicyAncestors {

    /** The maximum of Gateway API. */
    private static final int LISTED = 16;

    private static final int NAMED = 5;

    private PolicyAncestors() {}

    /**
     * Adds one entry for each ancestor of the targeted routes to the status. A full list keeps its entries, and a condition
     * names the ancestors that do not fit.
     *
     * @param before may be null
     */
    public static void addTo(
            PolicyStatus status,
            Policy policy,
            List<PublishResult> results,
            NamespaceRoutes routes,
            PolicyStatus before,
            Instant now) {
        Map<Ancestor, StatusCondition> accepted = acceptance(policy, results, routes);
        List<Ancestor> omitted = accepted.keySet().stream()
                .sorted(Comparator.comparing(
                        ancestor -> previous(reference(ancestor), before).isEmpty()))
                .skip(LISTED)
                .toList();
        List<AncestorStatus> listed = accepted.entrySet().stream()
                .filter(entry -> !omitted.contains(entry.getKey()))
                .map(entry -> status(reference(entry.getKey()), entry.getValue(), policy, before, now))
                .toList();
        status.setAncestors(listed.isEmpty() ? null : listed);
        if (!omitted.isEmpty()) {
            List<Condition> warning = Conditions.merge(
                    before == null ? null : before.getConditions(),
                    List.of(tooMany(omitted)),
                    policy.metadata().generation(),
                    now);
            status.setConditions(Stream.concat(status.getConditions().stream(), warning.stream())
                    .toList());
        }
    }

    private static StatusCondition tooMany(List<Ancestor> omitted) {
        List<String> names = omitted.stream()
                .map(ancestor -> ancestor.kind() + " " + ancestor.namespace() + "/" + ancestor.name()
                        + (ancestor.section().isEmpty() ? "" : " (section " + ancestor.section() + ")"))
                .toList();
        return AncestorsOmitted.TOO_MANY_ANCESTORS.with("status.ancestors omits " + omitted.size() + " of "
                + (LISTED + omitted.size()) + " ancestors, because Gateway API allows " + LISTED
                + ". The policy still applies to their routes; to list them, split it into several policies. Omitted: "
                + Listing.names(names, NAMED));
    }

    /** An ancestor is not accepted if any of its targets is missing. */
    private static Map<Ancestor, StatusCondition> acceptance(
            Policy policy, List<PublishResult> results, NamespaceRoutes routes) {
        Optional<Decision> decision = results.stream()
                .filter(result -> RateLimitService.is(result.workload()))
                .flatMap(result -> Stream.ofNullable(result.decisions().get(policy.id())))
                .findFirst();
        Map<Ancestor, StatusCondition> accepted = new LinkedHashMap<>();
        for (RouteRef target : policy.attachment().routes()) {
            StatusCondition condition = routes.notFound(target)
                    .map(why -> Accepted.TARGET_NOT_FOUND.with("spec.targetRefs: " + why))
                    .orElseGet(() -> ofExistingTarget(policy, decision));
            routes.ancestors(target)
                    .forEach(ancestor -> accepted.merge(
                            ancestor, condition, (first, second) -> first.is(Accepted.ACCEPTED) ? second : first));
        }
        return accepted;
    }

    /** A policy stays in effect for this target although its acceptance reports another one as missing. */
    private static StatusCondition ofExistingTarget(Policy policy, Optional<Decision> decision) {
        if (decision.isEmpty()) {
            return policy.validation().condition();
        }
        Acceptance acceptance = decision.get().inForce() == InForce.CURRENT
                ? Acceptance.accepted(List.of())
                : decision.get().acceptance();
        return acceptance.reason().with(acceptance.message());
    }

    private static AncestorStatus status(
            AncestorRef ancestor, StatusCondition accepted, Policy policy, PolicyStatus before, Instant now) {
        AncestorStatus status = new AncestorStatus();
        status.setAncestorRef(ancestor);
        status.setControllerName(AncestorStatus.OPERATOR);
        status.setConditions(Conditions.merge(
                previous(ancestor, before).map(AncestorStatus::getConditions).orElse(null),
                List.of(accepted),
                policy.metadata().generation(),
                now));
        return status;
    }

    private static Optional<AncestorStatus> previous(AncestorRef ancestor, PolicyStatus before) {
        return Stream.ofNullable(before == null ? null : before.getAncestors())
                .flatMap(List::stream)
                .filter(entry -> ancestor.equals(entry.getAncestorRef()))
                .findFirst();
    }

    private static AncestorRef reference(Ancestor ancestor) {
        AncestorRef reference = new AncestorRef();
        reference.setGroup(ancestor.group());
        reference.setKind(ancestor.kind());
        reference.setNamespace(ancestor.namespace());
        reference.setName(ancestor.name());
        reference.setSectionName(ancestor.section().isEmpty() ? null : ancestor.section());
        return reference;
    }
}
