package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.YamlText.map;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.policy.RouteKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Generates Traefik's ForwardAuth middleware. Traefik fails every router that refers to a missing middleware. */
public final class TraefikWiring {

    private static final String NAME = "redtier-ratelimit";
    private static final String GRPC = "-grpc";
    private static final String ANNOTATION = "traefik.ingress.kubernetes.io/router.middlewares";

    /** Traefik's timeout for ForwardAuth, which is not configurable. */
    private static final int TIMEOUT_SECONDS = 30;

    /** With trustForwardHeader, Traefik would pass on what a client put into these headers. Empty values remove them. */
    private static final Map<String, Object> CLEAR_HEADERS = map(
            "headers",
            map("customRequestHeaders", map("X-Forwarded-Host", "", "X-Forwarded-Method", "", "X-Forwarded-Uri", "")));

    private TraefikWiring() {}

    /** Returns Middleware objects for Traefik's Kubernetes providers. */
    public static Wiring objects(GatewayPolicy policy, ExistingObjects existing) {
        Printout out = start(policy).step("Apply this file.");
        middlewares(policy, NAME, name -> map("name", name), map("name", NAME, "port", "http"))
                .forEach((name, spec) -> out.document(
                        YamlText.object("traefik.io/v1alpha1", "Middleware", policy.namespace(), name, spec)));
        String reference = policy.namespace() + "-" + NAME + "@kubernetescrd";
        List<String> gateways = policy.names(RouteKind.Gateway);
        if (!gateways.isEmpty()) {
            out.step(
                            "For each entry point of the Gateways " + String.join(", ", gateways)
                                    + ", put the middleware before"
                                    + " those that the entry point already has. Without them, this option would remove their login:")
                    .exampleLine("--entryPoints.NAME.http.middlewares=" + reference + "[,EXISTING...]")
                    .note(
                            "Routes and Ingresses on these entry points must not also use the middleware, or requests count twice.");
            if (gateways.size() < policy.targets().size()) {
                out.note("The following steps apply only to those on other entry points.");
            }
        }
        filterStep(policy, RouteKind.HTTPRoute, NAME, existing, out);
        filterStep(policy, RouteKind.GRPCRoute, NAME + GRPC, existing, out);
        policy.names(RouteKind.Ingress).forEach(name -> annotationStep(policy, name, reference, existing, out));
        return out.finish(
                "Remove the middleware from all routes, Ingresses and entry points, which fail without it.",
                "Delete the objects of this file.");
    }

    /** Returns a dynamic configuration for Traefik's file provider. */
    public static Wiring file(GatewayPolicy policy) {
        String name = NAME + "-" + policy.namespace();
        Map<String, Object> services =
                map(name, map("loadBalancer", map("servers", List.of(map("url", "http://" + policy.http())))));
        return start(policy)
                .step("Add this file to the directory of the file provider.")
                .step("Put " + name + "@file before the existing middlewares of each router, and keep those."
                        + (hasGrpc(policy) ? " Routers for gRPC need " + name + GRPC + "@file instead." : ""))
                .hosts()
                .text(YamlText.of(map(
                        "http",
                        map(
                                "services",
                                hasGrpc(policy) ? services : null,
                                "middlewares",
                                middlewares(policy, name, reference -> reference, name)))))
                .finish("Remove the middleware from all routers, which fail without it.", "Delete this file.");
    }

    private static Printout start(GatewayPolicy policy) {
        Printout out = new Printout(policy, hasGrpc(policy) ? "Traefik 3.4" : "Traefik 3.0");
        if (policy.failure().allows()) {
            out.warn("Traefik cannot fail open: while no pod of the rate limit service is available, it answers"
                    + " with status 500");
        }
        if (policy.requests().timeoutSeconds() > TIMEOUT_SECONDS) {
            out.warn("a LeakyBucket queue can delay a request for longer than the " + TIMEOUT_SECONDS
                    + " s that Traefik waits for a check; lower rate.queueSize");
        }
        List<String> proxies = policy.requests().trustedProxies();
        if (!proxies.isEmpty()) {
            out.step(
                            "Traefik must trust the load balancers too. Add their networks to this option of each entry point:")
                    .exampleLine("--entryPoints.NAME.forwardedHeaders.trustedIPs=" + String.join(",", proxies));
        }
        return out;
    }

    /**
     * Returns the middlewares by name. Routes refer to {@code name}, whether or not it is a chain.
     *
     * @param reference how a chain refers to a middleware
     * @param service how a middleware refers to the rate limit service
     */
    private static Map<String, Object> middlewares(
            GatewayPolicy policy, String name, Function<String, Object> reference, Object service) {
        boolean behindProxies = !policy.requests().trustedProxies().isEmpty();
        Map<String, Object> check = map(
                "forwardAuth",
                map(
                        "address",
                        "http://" + policy.http() + "/check/forward-auth",
                        "trustForwardHeader",
                        behindProxies,
                        "authResponseHeaders",
                        List.of(GatewayPolicy.COUNTED)));
        Map<String, Object> all = new LinkedHashMap<>();
        if (behindProxies) {
            all.put(name + "-headers", CLEAR_HEADERS);
            all.put(name + "-check", check);
            all.put(name, chain(reference, name + "-headers", name + "-check"));
        } else {
            all.put(name, check);
        }
        if (hasGrpc(policy)) {
            all.put(name + "-status", grpcStatus(policy, service));
            all.put(name + GRPC, chain(reference, name + "-status", name));
        }
        return all;
    }

    private static Map<String, Object> chain(Function<String, Object> reference, String first, String second) {
        return map("chain", map("middlewares", List.of(reference.apply(first), reference.apply(second))));
    }

    /** Some gRPC clients read the gRPC status only from a response with HTTP status 200, with which no check can reject. */
    private static Map<String, Object> grpcStatus(GatewayPolicy policy, Object service) {
        Map<String, Object> rewrites = new LinkedHashMap<>();
        Stream.concat(Stream.of(429), policy.requests().statuses().stream())
                // All clients map these to the right gRPC status, which is not RESOURCE_EXHAUSTED.
                .filter(status -> status != 401 && status != 403)
                .forEach(status -> rewrites.put(status.toString(), 200));
        return map(
                "errors",
                map(
                        "status",
                        rewrites.keySet(),
                        "service",
                        service,
                        "query",
                        "/check/grpc-rejection",
                        "statusRewrites",
                        rewrites));
    }

    private static boolean hasGrpc(GatewayPolicy policy) {
        return !policy.names(RouteKind.GRPCRoute).isEmpty();
    }

    private static void filterStep(
            GatewayPolicy policy, RouteKind kind, String middleware, ExistingObjects existing, Printout out) {
        List<String> routes = policy.names(kind);
        if (routes.isEmpty()) {
            return;
        }
        Map<String, Object> filter = map(
                "type",
                "ExtensionRef",
                "extensionRef",
                map("group", "traefik.io", "kind", "Middleware", "name", middleware));
        out.step("Insert this filter before the existing filters of every rule of the " + kind + "s "
                        + String.join(", ", routes) + ":")
                .example(map("filters", List.of(filter)));
        for (String name : routes) {
            existing.find(GatewayPolicy.resource(kind), policy.namespace(), name)
                    .ifPresent(route -> checkRules(kind + " " + name, route.at("/spec/rules"), middleware, out));
        }
    }

    private static void checkRules(String route, JsonNode rules, String middleware, Printout out) {
        List<List<String>> byRule = rules.valueStream()
                .map(rule -> rule.path("filters")
                        .valueStream()
                        .filter(filter -> filter.has("extensionRef"))
                        .map(filter -> filter.at("/extensionRef/name").asText())
                        .toList())
                .toList();
        List<String> others = byRule.stream()
                .flatMap(List::stream)
                .filter(name -> !name.equals(middleware))
                .distinct()
                .toList();
        if (!others.isEmpty()) {
            out.note(route + " has the middlewares " + String.join(", ", others)
                    + ". Keep them; they may be its login.");
        }
        long checked =
                byRule.stream().filter(names -> names.contains(middleware)).count();
        if (checked > 0 && checked < byRule.size()) {
            out.warn("only " + checked + " of the " + byRule.size() + " rules of " + route + " have the middleware "
                    + middleware + ", so the others are not limited; add the filter to every rule");
        }
    }

    private static void annotationStep(
            GatewayPolicy policy, String name, String reference, ExistingObjects existing, Printout out) {
        Optional<JsonNode> ingress = existing.find(GatewayPolicy.resource(RouteKind.Ingress), policy.namespace(), name);
        List<String> middlewares = new ArrayList<>(List.of(reference));
        if (ingress.isEmpty()) {
            out.warn("cannot read Ingress " + name + ". If it already has the annotation " + ANNOTATION
                    + ", append the existing value to the printed one, or you remove a login");
        } else {
            Stream.of(ingress.get()
                            .at("/metadata/annotations")
                            .path(ANNOTATION)
                            .asText("")
                            .split(",", -1))
                    .map(String::strip)
                    .filter(other -> !other.isEmpty() && !other.equals(reference))
                    .forEach(middlewares::add);
        }
        out.step("Set this annotation on Ingress " + name
                        + (middlewares.size() > 1 ? ". The value includes its existing middlewares:" : ":"))
                .example(map(ANNOTATION, String.join(",", middlewares)));
    }
}
