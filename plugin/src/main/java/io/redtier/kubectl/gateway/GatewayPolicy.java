package io.redtier.kubectl.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.policy.RouteKind;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.RouteEntry;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A RateLimitPolicy on routes, with everything that its wiring depends on.
 *
 * @param targets the routes that the policy targets
 * @param hosts the host names of these routes; empty if a route accepts all hosts
 * @param pods the gateway's pods, from {@code spec.gateway.pods}
 * @param http where the service answers HTTP checks
 * @param grpc where the service answers {@code envoy.service.ratelimit.v3}
 * @param failure the failure mode of the policies on these routes
 * @param othersFailure the failure mode of the namespace's other policies
 */
public record GatewayPolicy(
        String namespace,
        String name,
        List<Target> targets,
        List<String> hosts,
        List<Pods> pods,
        ServiceAddress http,
        ServiceAddress grpc,
        CheckedRequests requests,
        FailureMode failure,
        FailureMode othersFailure) {

    /** The header in which the service tells a sidecar or the library that a request was already counted. */
    static final String COUNTED = ProxyRateLimiter.TICKET_HEADER;

    /** The namespace becomes part of names that a Caddyfile cannot quote. */
    public GatewayPolicy {
        if (!namespace.matches("[a-z0-9][a-z0-9-]*")) {
            throw new PluginFailure(ExitCode.USAGE, "'" + namespace + "' is not a valid name of a namespace");
        }
    }

    /** A targeted route. */
    public record Target(RouteKind kind, String name) {}

    /** @param labels empty if the policy selects the pods without {@code matchLabels} */
    public record Pods(String namespace, Map<String, String> labels) {}

    /**
     * Reads a policy.
     *
     * @param documents the policy documents of the namespace
     * @throws PluginFailure if the policy targets no route, or is not in effect
     */
    public static GatewayPolicy of(JsonNode policy, List<PolicyDocument> documents) {
        String name = Kubectl.name(policy);
        String id = Kubectl.namespace(policy) + "/" + name;
        List<Target> targets = targets(policy);
        if (targets.isEmpty()) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "RateLimitPolicy '" + name + "' targets no route; add an HTTPRoute, GRPCRoute, Gateway or Ingress"
                            + " to spec.targetRefs, with its group and without a selector");
        }
        JsonNode status = policy.at("/status/gateway");
        PolicyDocument document = documents.stream()
                .filter(found -> found.gateway() != null && !routes(found, id).isEmpty() && status.has("clusterDomain"))
                .findFirst()
                .orElseThrow(() -> notInEffect(policy));
        List<RouteEntry> routes = routes(document, id);
        Set<String> together = new HashSet<>();
        routes.forEach(route -> together.addAll(route.policies()));
        return new GatewayPolicy(
                Kubectl.namespace(policy),
                name,
                targets,
                hosts(routes),
                pods(policy),
                address(status, "httpPort"),
                address(status, "grpcPort"),
                CheckedRequests.of(document),
                failure(document, limit -> together.contains(limit.policy())),
                failure(document, limit -> !together.contains(limit.policy())));
    }

    /** Returns the same policy with another address for HTTP checks. */
    public GatewayPolicy withAddress(ServiceAddress other) {
        return new GatewayPolicy(
                namespace,
                name,
                targets,
                hosts,
                pods,
                other.inDomain(http.clusterDomain()),
                grpc,
                requests,
                failure,
                othersFailure);
    }

    /** Returns the same policy with one failure mode for all routes. */
    public GatewayPolicy withFailure(FailureMode other) {
        return new GatewayPolicy(namespace, name, targets, hosts, pods, http, grpc, requests, other, other);
    }

    /** Returns the names of the targets of this kind. */
    List<String> names(RouteKind kind) {
        return targets.stream()
                .filter(target -> target.kind() == kind)
                .map(Target::name)
                .toList();
    }

    /** Returns the namespaces of the gateway's pods. */
    List<String> gatewayNamespaces() {
        return pods.stream().map(Pods::namespace).distinct().toList();
    }

    /** Returns the name by which kubectl lists routes of this kind. */
    static String resource(RouteKind kind) {
        return kind.name().toLowerCase(Locale.ROOT) + (kind == RouteKind.Ingress ? "es." : "s.") + kind.group();
    }

    private static List<Target> targets(JsonNode policy) {
        List<Target> targets = new ArrayList<>();
        for (JsonNode target : policy.at("/spec/targetRefs")) {
            RouteKind.of(target.path("group").asText(), target.path("kind").asText())
                    .filter(kind -> !target.has("selector"))
                    .ifPresent(kind ->
                            targets.add(new Target(kind, target.path("name").asText())));
        }
        return targets;
    }

    private static List<RouteEntry> routes(PolicyDocument document, String policy) {
        return document.gateway().routes().stream()
                .filter(route -> route.policies().contains(policy))
                .toList();
    }

    private static List<String> hosts(List<RouteEntry> routes) {
        return routes.stream().anyMatch(route -> route.hosts().isEmpty())
                ? List.of()
                : routes.stream()
                        .flatMap(route -> route.hosts().stream())
                        .distinct()
                        .sorted()
                        .toList();
    }

    private static List<Pods> pods(JsonNode policy) {
        List<Pods> all = new ArrayList<>();
        for (JsonNode pods : policy.at("/spec/gateway/pods")) {
            Map<String, String> labels = new TreeMap<>();
            pods.at("/selector/matchLabels")
                    .properties()
                    .forEach(
                            label -> labels.put(label.getKey(), label.getValue().asText()));
            all.add(new Pods(pods.path("namespace").asText(), labels));
        }
        return all;
    }

    private static ServiceAddress address(JsonNode status, String port) {
        return ServiceAddress.parse(
                        "status.gateway",
                        status.path("host").asText() + ":" + status.path(port).asText())
                .inDomain(status.path("clusterDomain").asText());
    }

    private static FailureMode failure(PolicyDocument document, Predicate<LimitEntry> which) {
        return FailureMode.of(document.limits().values().stream()
                .filter(document.gateway()::appliesAtGateway)
                .filter(which)
                .toList());
    }

    private static PluginFailure notInEffect(JsonNode policy) {
        Optional<String> problem = Optional.empty();
        for (JsonNode condition : policy.at("/status/conditions")) {
            if (problem.isEmpty() && condition.path("status").asText().equals("False")) {
                problem = Optional.of(condition.path("message").asText());
            }
        }
        String name = Kubectl.name(policy);
        return new PluginFailure(
                ExitCode.NOT_WELL,
                "RateLimitPolicy '" + name + "' is not in effect on any route: "
                        + problem.orElse("the operator has not published it yet")
                        + "; see: kubectl redtier explain policy " + name);
    }
}
