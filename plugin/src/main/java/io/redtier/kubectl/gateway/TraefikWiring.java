package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.Templates.commented;
import static io.redtier.kubectl.gateway.Templates.each;
import static io.redtier.kubectl.gateway.Templates.list;

import io.redtier.crds.policy.RouteKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Generates Traefik's ForwardAuth middleware. */
public final class TraefikWiring {

    private static final String NAME = "redtier-ratelimit";
    private static final String GRPC = "-grpc";

    /** Traefik's timeout for ForwardAuth, which is not configurable. */
    private static final int TIMEOUT_SECONDS = 30;

    /** With trustForwardHeader, Traefik would pass on what a client put into these headers. Empty values remove them. */
    private static final String CLEAR_HEADERS = """
        headers:
          customRequestHeaders: {X-Forwarded-Host: "", X-Forwarded-Method: "", X-Forwarded-Uri: ""}
        """;

    private TraefikWiring() {}

    /** Returns Middleware objects for Traefik's Kubernetes providers. */
    public static Wiring objects(GatewayPolicy policy) {
        String service = "{name: " + NAME + ", port: http}";
        String objects = each(
                middlewares(policy, NAME, name -> "{name: " + name + "}", service)
                        .entrySet(),
                middleware -> """
            ---
            apiVersion: traefik.io/v1alpha1
            kind: Middleware
            metadata:
              name: %s
              namespace: "%s"
            spec:
            """.formatted(middleware.getKey(), policy.namespace())
                        + middleware.getValue().indent(2));
        return new Wiring(policy.heading() + steps(policy) + loadBalancers(policy) + objects, warnings(policy));
    }

    /** Returns a dynamic configuration for Traefik's file provider. */
    public static Wiring file(GatewayPolicy policy) {
        String name = NAME + "-" + policy.namespace();
        String service = "  services:\n    %s: {loadBalancer: {servers: [{url: \"http://%s\"}]}}\n"
                .formatted(name, policy.http());
        return new Wiring(
                policy.heading()
                        + "# Add " + name
                        + "@file to the middlewares of each router, before any that changes the path.\n"
                        + (hasGrpc(policy) ? "# Routers for gRPC need " + name + GRPC + "@file instead.\n" : "")
                        + policy.hostsComment()
                        + loadBalancers(policy)
                        + "http:\n" + (hasGrpc(policy) ? service : "") + "  middlewares:\n"
                        + each(
                                middlewares(policy, name, reference -> reference, name)
                                        .entrySet(),
                                middleware -> "    " + middleware.getKey() + ":\n"
                                        + middleware.getValue().indent(6)),
                warnings(policy));
    }

    /**
     * Returns the middlewares by name. Routes refer to {@code name}, whether or not it is a chain.
     *
     * @param reference how a chain refers to a middleware
     * @param service how a middleware refers to the rate limit service
     */
    private static Map<String, String> middlewares(
            GatewayPolicy policy, String name, Function<String, String> reference, String service) {
        boolean behindProxies = !policy.requests().trustedProxies().isEmpty();
        String check = """
            forwardAuth:
              address: "http://%s/check/forward-auth"
              trustForwardHeader: %s
              authResponseHeaders: [%s]
            """.formatted(policy.http(), behindProxies, GatewayPolicy.COUNTED);
        Map<String, String> all = new LinkedHashMap<>();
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

    private static String chain(Function<String, String> reference, String first, String second) {
        return "chain:\n  middlewares: [" + reference.apply(first) + ", " + reference.apply(second) + "]\n";
    }

    /** Some gRPC clients read the gRPC status only from a response with HTTP status 200, with which no check can reject. */
    private static String grpcStatus(GatewayPolicy policy, String service) {
        List<String> statuses = Stream.concat(Stream.of(429), policy.requests().statuses().stream())
                // All clients map these to the right gRPC status, which is not RESOURCE_EXHAUSTED.
                .filter(status -> status != 401 && status != 403)
                .distinct()
                .map(String::valueOf)
                .toList();
        return """
            errors:
              status: %s
              service: %s
              query: /check/grpc-rejection
              statusRewrites:
            """.formatted(list(statuses), service) + each(statuses, status -> "    \"" + status + "\": 200\n");
    }

    private static boolean hasGrpc(GatewayPolicy policy) {
        return !policy.names(RouteKind.GRPCRoute).isEmpty();
    }

    private static String filterStep(GatewayPolicy policy, RouteKind kind, String middleware) {
        List<String> routes = policy.names(kind);
        return routes.isEmpty()
                ? ""
                : "# Make this the first filter of every rule of the " + kind + "s " + list(routes) + ":\n"
                        + commented("""
            filters:
              - type: ExtensionRef
                extensionRef: {group: traefik.io, kind: Middleware, name: %s}
            """.formatted(middleware));
    }

    private static String steps(GatewayPolicy policy) {
        String reference = policy.namespace() + "-" + NAME + "@kubernetescrd";
        List<String> gateways = policy.names(RouteKind.Gateway);
        List<String> ingresses = policy.names(RouteKind.Ingress);
        StringBuilder steps = new StringBuilder();
        if (!gateways.isEmpty()) {
            steps.append("# Start Traefik with this option for each entry point of the Gateways " + list(gateways)
                    + ":\n" + commented("--entryPoints.NAME.http.middlewares=" + reference)
                    + "# Routes and Ingresses on these entry points must not also use the middleware, or requests count twice.\n"
                    + (gateways.size() < policy.targets().size()
                            ? "# The following steps apply only to those on other entry points.\n"
                            : ""));
        }
        steps.append(filterStep(policy, RouteKind.HTTPRoute, NAME))
                .append(filterStep(policy, RouteKind.GRPCRoute, NAME + GRPC));
        if (!ingresses.isEmpty()) {
            steps.append("# Add this annotation to the Ingresses " + list(ingresses)
                    + ", or put its value before their other middlewares:\n"
                    + commented("traefik.ingress.kubernetes.io/router.middlewares: " + reference));
        }
        return steps.toString();
    }

    private static String loadBalancers(GatewayPolicy policy) {
        List<String> proxies = policy.requests().trustedProxies();
        return proxies.isEmpty()
                ? ""
                : "# Traefik must trust the load balancers too. Start it with this option for each entry point:\n"
                        + commented("--entryPoints.NAME.forwardedHeaders.trustedIPs=" + String.join(",", proxies));
    }

    private static List<String> warnings(GatewayPolicy policy) {
        List<String> warnings = new ArrayList<>();
        if (policy.failure().allows()) {
            warnings.add("Traefik cannot fail open: while no pod of the rate limit service is available, it answers"
                    + " with status 500");
        }
        if (policy.requests().timeoutSeconds() > TIMEOUT_SECONDS) {
            warnings.add("a LeakyBucket queue can delay a request for longer than the " + TIMEOUT_SECONDS
                    + " s that Traefik waits for a check; lower rate.queueSize");
        }
        return warnings;
    }
}
