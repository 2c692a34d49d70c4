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

/** Generates Traefik's ForwardAuth middleware. */
public final class TraefikWiring {

    private static final String NAME = "redtier-ratelimit";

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
        String objects = each(
                middlewares(policy, NAME, name -> "{name: " + name + "}").entrySet(),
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
        return new Wiring(
                policy.heading()
                        + "# Add " + name
                        + "@file to the middlewares of each router, before any that changes the path.\n"
                        + policy.hostsComment()
                        + loadBalancers(policy)
                        + "http:\n  middlewares:\n"
                        + each(
                                middlewares(policy, name, reference -> reference)
                                        .entrySet(),
                                middleware -> "    " + middleware.getKey() + ":\n"
                                        + middleware.getValue().indent(6)),
                warnings(policy));
    }

    /** Returns the middlewares by name. Routes refer to {@code name}, whether or not it is a chain. */
    private static Map<String, String> middlewares(
            GatewayPolicy policy, String name, Function<String, String> reference) {
        boolean behindProxies = !policy.requests().trustedProxies().isEmpty();
        String check = """
            forwardAuth:
              address: "http://%s/check/forward-auth"
              trustForwardHeader: %s
              authResponseHeaders: [%s]
            """.formatted(policy.http(), behindProxies, GatewayPolicy.COUNTED);
        if (!behindProxies) {
            return Map.of(name, check);
        }
        Map<String, String> all = new LinkedHashMap<>();
        all.put(name + "-headers", CLEAR_HEADERS);
        all.put(name + "-check", check);
        all.put(
                name,
                "chain:\n  middlewares: [" + reference.apply(name + "-headers") + ", "
                        + reference.apply(name + "-check") + "]\n");
        return all;
    }

    private static String steps(GatewayPolicy policy) {
        String reference = policy.namespace() + "-" + NAME + "@kubernetescrd";
        List<String> routes = policy.names(RouteKind.HTTPRoute, RouteKind.GRPCRoute);
        List<String> gateways = policy.names(RouteKind.Gateway);
        List<String> ingresses = policy.names(RouteKind.Ingress);
        String filter = commented("""
            filters:
              - type: ExtensionRef
                extensionRef: {group: traefik.io, kind: Middleware, name: %s}
            """.formatted(NAME));
        StringBuilder steps = new StringBuilder();
        if (!routes.isEmpty()) {
            steps.append("# Make this the first filter of every rule of the routes " + list(routes) + ":\n" + filter);
        }
        if (!gateways.isEmpty()) {
            steps.append("# Start Traefik with this option for each entry point of the Gateways " + list(gateways)
                    + ":\n" + commented("--entryPoints.NAME.http.middlewares=" + reference));
        }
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
