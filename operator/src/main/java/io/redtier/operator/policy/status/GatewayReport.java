package io.redtier.operator.policy.status;

import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.routes.RouteRef;
import io.redtier.compiler.routes.RouteTables;
import io.redtier.compiler.rules.Policy;
import io.redtier.crds.conditions.PolicyConditions.Enforced;
import io.redtier.crds.conditions.PolicyConditions.GatewayConnected;
import io.redtier.crds.conditions.PolicyConditions.ServiceReady;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.conditions.StatusCondition.Truth;
import io.redtier.crds.policy.GatewayStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.RouteStatus;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.model.ServiceHealth;
import io.redtier.operator.status.Brief;
import io.redtier.runtime.contract.GatewayCalls;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.RouteEntry;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The part of a policy's status that describes the rate limit service and the gateways that call it.
 *
 * @param result the publication for the rate limit service, which contains the policy
 */
public record GatewayReport(Policy policy, PublishResult result, ServiceHealth health) {

    private static final String UNKNOWN_HOSTS =
            "; warning: requests for hosts that no targeted route has are not limited; add all hosts of the app to its route";

    private static final int LISTED = 16;
    private static final int ERROR_LENGTH = 300;

    /** Returns the report; empty if the policy is not in effect in a rate limit service. */
    static Optional<GatewayReport> of(Policy policy, Collection<PublishResult> inEffect, ServiceHealth health) {
        return inEffect.stream()
                .filter(result -> RateLimitService.is(result.workload()))
                .findFirst()
                .map(result -> new GatewayReport(policy, result, health));
    }

    GatewayStatus status() {
        GatewayStatus status = new GatewayStatus();
        status.setHost(RateLimitService.host(policy.id().namespace()));
        status.setHttpPort(RateLimitService.HTTP_PORT);
        status.setGrpcPort(RateLimitService.GRPC_PORT);
        List<RouteEntry> entries = entries();
        List<RouteStatus> routes = policy.attachment().routes().stream()
                .flatMap(ref -> route(ref, entries).stream())
                .toList();
        status.setRoutes(routes.isEmpty() ? null : routes);
        status.setUnknownHostChecks(unknownHostChecks().orElse(null));
        return status;
    }

    /** The host names are not shown, because a shared gateway also sends checks for the hosts of other tenants. */
    private Optional<Long> unknownHostChecks() {
        return result.instances().reports().stream()
                .map(InstanceReport::gateway)
                .flatMap(calls -> Stream.ofNullable(calls == null ? null : calls.unknownHosts()))
                .map(count -> Math.max(0, Math.min(count, Integer.MAX_VALUE)))
                .reduce(Long::sum);
    }

    private List<RouteEntry> entries() {
        return RouteTables.of(policy.id().source(), result.document().orElseThrow());
    }

    private static Optional<RouteStatus> route(RouteRef ref, List<RouteEntry> all) {
        List<RouteEntry> entries =
                all.stream().filter(entry -> entry.name().equals(ref.text())).toList();
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        RouteStatus status = new RouteStatus();
        status.setKind(ref.kind().name());
        status.setName(ref.name());
        status.setSectionName(ref.section().isEmpty() ? null : ref.section());
        status.setHosts(listed(entries, RouteEntry::hosts));
        status.setPaths(listed(
                entries,
                entry -> entry.matches().stream().map(RouteEntry.Match::path).toList()));
        return Optional.of(status);
    }

    /** Returns null if an entry has no values, because that entry matches every value. */
    private static List<String> listed(List<RouteEntry> entries, Function<RouteEntry, List<String>> values) {
        return entries.stream().map(values).anyMatch(List::isEmpty)
                ? null
                : entries.stream()
                        .flatMap(entry -> values.apply(entry).stream())
                        .distinct()
                        .limit(LISTED)
                        .toList();
    }

    /** Returns the condition {@code Enforced}, which cannot be true or unknown while the service has no ready pod. */
    StatusCondition enforced(StatusCondition otherwise) {
        // The document keeps the limits of a policy whose routes are all missing, but they apply to no request.
        if (otherwise.is(Enforced.NOT_ACCEPTED) && entries().isEmpty()) {
            return Enforced.NOT_ACCEPTED.with("this policy is not in effect for any route; see the Accepted condition");
        }
        boolean followsReports = otherwise.truth() != Truth.FALSE || otherwise.is(Enforced.NOT_YET_LOADED);
        return health.readyPods() == 0 && followsReports
                ? Enforced.SERVICE_NOT_READY.with(serviceReady().message())
                : otherwise;
    }

    List<StatusCondition> conditions(PolicyStatus before) {
        return List.of(serviceReady(), connected(before));
    }

    private StatusCondition serviceReady() {
        if (health.objectRejection().isPresent()) {
            return ServiceReady.OBJECT_REJECTED.with("the API server rejects an object of the rate limit service: "
                    + health.objectRejection().get());
        }
        if (health.podRejection().isPresent()) {
            return ServiceReady.POD_REJECTED.with("the API server rejects pods of the rate limit service: "
                    + health.podRejection().get());
        }
        return health.readyPods() > 0
                ? ServiceReady.PODS_READY.with("the rate limit service has ready pods")
                : ServiceReady.NO_READY_PODS.with(
                        "the rate limit service has no ready pod; if this lasts, run kubectl describe pods -n "
                                + policy.id().namespace() + " -l redtier.io/component=" + RateLimitService.COMPONENT);
    }

    /** Instances count calls since they started, so the condition stays true once it was. */
    private StatusCondition connected(PolicyStatus before) {
        List<GatewayCalls> calls = result.instances().reports().stream()
                .map(InstanceReport::gateway)
                .filter(Objects::nonNull)
                .toList();
        Optional<String> error = calls.stream()
                .flatMap(instance -> Stream.ofNullable(instance.lastError()))
                .min(String::compareTo)
                .map(text -> Brief.quote(text, ERROR_LENGTH).replaceAll("\\p{Cntrl}", " "));
        boolean wasConnected = before != null && GatewayConnected.TYPE.isTrueIn(before.getConditions());
        if (wasConnected
                || calls.stream().anyMatch(instance -> instance.policies()
                        .contains(policy.id().source()))) {
            return GatewayConnected.CALLED.with("a gateway has called the rate limit service for this policy's routes"
                    + error.map(text -> "; warning: a recent call was invalid: " + text)
                            .orElse(unknownHostChecks().orElse(0L) > 0 ? UNKNOWN_HOSTS : ""));
        }
        if (error.isPresent()) {
            return GatewayConnected.INVALID_CALLS.with(
                    "a gateway sends invalid calls to the rate limit service: " + error.get());
        }
        return GatewayConnected.NO_CALLS_YET.with("no gateway has called yet for this policy's routes"
                + (calls.stream().anyMatch(instance -> instance.unmatched() > 0)
                        ? ", only for other hosts or paths"
                        : "")
                + "; apply the output of kubectl redtier gateway "
                + policy.id().name() + " --for GATEWAY");
    }
}
