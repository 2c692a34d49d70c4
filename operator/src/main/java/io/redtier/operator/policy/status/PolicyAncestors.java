package io.redtier.operator.policy.status;

import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.policy.AncestorRef;
import io.redtier.crds.policy.AncestorStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.routes.Ancestor;
import io.redtier.operator.policy.routes.NamespaceRoutes;
import io.redtier.operator.policy.routes.RateLimitService;
import io.redtier.operator.policy.routes.RouteRef;
import io.redtier.operator.policy.rules.Acceptance;
import io.redtier.operator.policy.rules.Policy;
import io.redtier.operator.policy.rules.Resolution.Decision;
import io.redtier.operator.policy.rules.Resolution.InForce;
import io.redtier.operator.status.Conditions;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds {@code status.ancestors}, by which the tools of Gateway API read the state of a policy. Pure. */
public final class PolicyAncestors {

    /** The maximum of Gateway API. */
    private static final int LISTED = 16;

    private PolicyAncestors() {}

    /**
     * Returns one entry for each ancestor of the targeted routes; null if the policy targets none. An ancestor is not
     * accepted if any of its targets is missing.
     *
     * @param before may be null
     */
    public static List<AncestorStatus> of(
            Policy policy, List<PublishResult> results, NamespaceRoutes routes, PolicyStatus before, Instant now) {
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
        return accepted.isEmpty()
                ? null
                : accepted.entrySet().stream()
                        .limit(LISTED)
                        .map(entry -> status(reference(entry.getKey()), entry.getValue(), policy, before, now))
                        .toList();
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
        Optional<AncestorStatus> previous = Stream.ofNullable(before == null ? null : before.getAncestors())
                .flatMap(List::stream)
                .filter(entry -> ancestor.equals(entry.getAncestorRef()))
                .findFirst();
        AncestorStatus status = new AncestorStatus();
        status.setAncestorRef(ancestor);
        status.setControllerName(AncestorStatus.OPERATOR);
        status.setConditions(Conditions.merge(
                previous.map(AncestorStatus::getConditions).orElse(null),
                List.of(accepted),
                policy.metadata().generation(),
                now));
        return status;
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
