package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.kube.Kubectl.name;
import static io.redtier.kubectl.kube.Kubectl.namespace;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.policy.RouteKind;
import io.redtier.kubectl.gateway.GatewayPolicy.Target;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which SecurityPolicies of Envoy Gateway need the check. Only the most specific SecurityPolicy applies to a request,
 * unless that policy has a {@code mergeType}. Of two policies on the same object, only the older one applies.
 */
final class SecurityPolicyPlan {

    private static final String POLICIES = "securitypolicies.gateway.envoyproxy.io";
    private static final Set<String> PRINTED_FIELDS = Set.of("targetRefs", "mergeType", "extAuth");

    private final GatewayPolicy policy;
    private final ExistingObjects existing;
    private final Printout out;
    private final List<String> printedNames;
    private final List<Target> uncovered = new ArrayList<>();
    private final Set<JsonNode> toExtend = new LinkedHashSet<>();
    private final Set<ApiObject> gateways = new LinkedHashSet<>();

    /** @param printedNames the names of the SecurityPolicies that the output replaces */
    SecurityPolicyPlan(
            GatewayPolicy policy,
            List<Target> targets,
            List<String> printedNames,
            ExistingObjects existing,
            Printout out) {
        this.policy = policy;
        this.existing = existing;
        this.out = out;
        this.printedNames = printedNames;
        for (Target target : targets) {
            ApiObject object = ApiObject.read(existing, target.kind().name(), policy.namespace(), target.name());
            if (target.kind() == RouteKind.Gateway) {
                planGateway(object);
            } else {
                planRoute(object);
            }
            if (policiesOf(object).stream().noneMatch(object::isWholeTargetOf)) {
                uncovered.add(target);
            }
        }
    }

    /** Returns the targets that need a new SecurityPolicy. */
    List<Target> uncovered() {
        return uncovered;
    }

    /** Returns the user's SecurityPolicies that need the check in addition to their settings. */
    Set<JsonNode> toExtend() {
        return toExtend;
    }

    /** Returns the Gateways and ListenerSets through which the requests arrive. */
    Set<ApiObject> gateways() {
        return gateways;
    }

    /** Returns whether a SecurityPolicy of this name has settings that the output would remove. */
    boolean isTaken(String name) {
        return existing.find(POLICIES, policy.namespace(), name)
                .filter(found -> !hasOnlyTheCheck(found))
                .isPresent();
    }

    private void planRoute(ApiObject route) {
        warnIfUnknown(route);
        List<JsonNode> own = policiesOf(route);
        own.forEach(found -> extendOrRefuse(found, route));
        boolean inherits =
                own.stream().noneMatch(route::isWholeTargetOf) || own.stream().anyMatch(SecurityPolicyPlan::merges);
        for (ApiObject ancestor : route.ancestors(existing)) {
            gateways.add(ancestor);
            warnIfUnknown(ancestor);
            if (inherits) {
                policiesOf(ancestor).forEach(found -> requireFreeCheck(found, route));
            }
        }
    }

    private void warnIfUnknown(ApiObject child) {
        if (child.json().isMissingNode() && !child.kind().equals(ApiObject.GATEWAY)) {
            out.warn("cannot read " + child + ", so its Gateways are unknown. If a SecurityPolicy of such a Gateway has"
                    + " extAuth for a login, do not apply this configuration, which replaces that login");
        }
    }

    private void planGateway(ApiObject gateway) {
        for (JsonNode found : policiesOf(gateway)) {
            if (gateway.isWholeTargetOf(found)) {
                extendOrRefuse(found, gateway);
            } else {
                extendOrWarn(found, "a listener of " + gateway);
            }
        }
        List<ApiObject> sets = all(ApiObject.LISTENER_SET, gateway)
                .filter(set -> set.isChildOf(gateway))
                .toList();
        sets.forEach(set -> policiesOf(set).forEach(found -> extendOrWarn(found, set.toString())));
        gateways.add(gateway);
        gateways.addAll(sets);
        Stream.concat(all(RouteKind.HTTPRoute.name(), gateway), all(RouteKind.GRPCRoute.name(), gateway))
                .filter(route -> route.isChildOf(gateway) || sets.stream().anyMatch(route::isChildOf))
                .forEach(route -> policiesOf(route).stream()
                        .filter(found ->
                                !merges(found) || found.at("/spec/extAuth").isObject())
                        .forEach(found -> extendOrWarn(found, route.toString())));
    }

    private Stream<ApiObject> all(String kind, ApiObject gateway) {
        String resource = ApiObject.resource(kind);
        Optional<List<JsonNode>> everywhere = existing.list(resource, ExistingObjects.EVERYWHERE);
        if (everywhere.isEmpty()) {
            out.warn("cannot list the routes and ListenerSets of " + gateway + " in other namespaces. One that has its"
                    + " own SecurityPolicy is not limited; ask an administrator to run the command");
        }
        return everywhere.or(() -> existing.list(resource, policy.namespace())).orElse(List.of()).stream()
                .map(json -> ApiObject.of(kind, json));
    }

    /** Returns the policies on an object, except those that the output replaces. */
    private List<JsonNode> policiesOf(ApiObject object) {
        Optional<List<JsonNode>> found = existing.list(POLICIES, ExistingObjects.EVERYWHERE)
                .or(() -> existing.list(POLICIES, object.namespace()));
        if (found.isEmpty()) {
            out.warn("cannot list the SecurityPolicies of namespace " + object.namespace() + ". If one on " + object
                    + " has extAuth for a login, do not apply this configuration, which can replace that login; ask an"
                    + " administrator to run the command");
        }
        return found.orElse(List.of()).stream()
                .filter(object::isTargetOf)
                .filter(other -> !(namespace(other).equals(policy.namespace())
                        && printedNames.contains(name(other))
                        && hasOnlyTheCheck(other)))
                .toList();
    }

    private void extendOrRefuse(JsonNode found, ApiObject target) {
        requireFreeCheck(found, target);
        toExtend.add(found);
    }

    private void extendOrWarn(JsonNode found, String target) {
        if (callsAnotherService(found)) {
            out.warn(target + " is not limited, because its SecurityPolicy " + id(found)
                    + " already calls another service with extAuth; limit that app with the sidecar or the library");
        } else {
            toExtend.add(found);
        }
    }

    private void requireFreeCheck(JsonNode found, ApiObject target) {
        if (callsAnotherService(found)) {
            throw Refusal.because(
                    "SecurityPolicy " + id(found) + " already calls another service with extAuth for " + target
                            + ". Envoy Gateway has only one extAuth per route, so the rate limit check would replace"
                            + " that login or check",
                    Refusal.USE_THE_SIDECAR);
        }
    }

    private boolean callsAnotherService(JsonNode found) {
        JsonNode backend = found.at("/spec/extAuth/http/backendRefs/0");
        return found.at("/spec/extAuth").isObject()
                && !(backend.path("name").asText().equals(policy.http().service())
                        && backend.path("namespace").asText(namespace(found)).equals(policy.namespace()));
    }

    private boolean hasOnlyTheCheck(JsonNode found) {
        return !callsAnotherService(found)
                && found.path("spec").propertyStream().allMatch(field -> PRINTED_FIELDS.contains(field.getKey()));
    }

    private static boolean merges(JsonNode found) {
        return found.at("/spec/mergeType").isTextual();
    }

    static String id(JsonNode object) {
        return namespace(object) + "/" + name(object);
    }
}
