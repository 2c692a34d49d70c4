package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.YamlText.map;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.redtier.crds.policy.RouteKind;
import io.redtier.kubectl.kube.Kubectl;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Generates Contour's configuration for {@code envoy.service.ratelimit.v3}. */
public final class ContourWiring {

    private ContourWiring() {}

    /**
     * Returns an ExtensionService, and the settings for Contour and for the HTTPProxy as comments.
     *
     * @throws io.redtier.kubectl.kube.PluginFailure if Contour already has another rate limit service
     */
    public static Wiring of(GatewayPolicy policy, ExistingObjects existing) {
        String service = policy.grpc().service();
        String reference = policy.namespace() + "/" + service;
        Printout out = new Printout(policy, "Contour 1.24").failureMode();
        requireOnlyService(policy, reference, existing, out);
        out.warn("Contour applies rate limits only to an HTTPProxy, not to an HTTPRoute or Ingress; an HTTPProxy"
                + " must serve the traffic, and the targeted route only provides its host names and paths");
        checkPlaceholders(policy, existing, out);
        checkProxies(policy, existing, out);
        Map<String, Object> settings = map(
                "extensionService",
                reference,
                "domain",
                "redtier",
                "failOpen",
                policy.failure().allows(),
                "enableResourceExhaustedCode",
                true);
        Map<String, Object> spec = map(
                "protocol", "h2c",
                "services", List.of(map("name", service, "port", policy.grpc().port())),
                "timeoutPolicy", map("response", policy.requests().timeoutSeconds() + "s"));
        return out.step(
                        "Apply this file. Contour does not start while the ExtensionService in its configuration is missing.")
                .step("Add this to Contour's configuration file, and restart Contour:")
                .example(map("rateLimitService", settings))
                .step(
                        "Add this to spec.virtualhost of each HTTPProxy that serves the host names of the policy's routes."
                                + " Keep its authorization and its rateLimitPolicy.local.")
                .example(map("rateLimitPolicy", map("global", map("descriptors", descriptors(policy.requests())))))
                .document(YamlText.object(
                        "projectcontour.io/v1alpha1", "ExtensionService", policy.namespace(), service, spec))
                .finish(
                        "Remove rateLimitPolicy.global from the HTTPProxies.",
                        "Remove rateLimitService from Contour's configuration file, and restart Contour.",
                        "Delete the ExtensionService. Do not delete it or its namespace earlier.");
    }

    private static void requireOnlyService(
            GatewayPolicy policy, String reference, ExistingObjects existing, Printout out) {
        List<String> configured = new ArrayList<>();
        for (String namespace : policy.gatewayNamespaces()) {
            existing.list("configmaps", namespace).orElse(List.of()).stream()
                    .map(map -> parse(map.path("data").path("contour.yaml")))
                    .filter(file -> file != null)
                    .forEach(file -> configured.add(
                            file.at("/rateLimitService/extensionService").asText(reference)));
            existing.list("contourconfigurations.projectcontour.io", namespace).orElse(List.of()).stream()
                    .map(object -> object.at("/spec/rateLimitService/extensionService"))
                    .forEach(name -> configured.add(
                            name.isObject()
                                    ? name.path("namespace").asText() + "/"
                                            + name.path("name").asText()
                                    : reference));
        }
        if (configured.isEmpty()) {
            out.warn("cannot find Contour's configuration in the namespaces of spec.gateway.pods. If it already has a"
                    + " rateLimitService, do not replace that service, because Contour has only one");
        }
        for (String other : configured) {
            if (!other.equals(reference)) {
                throw Refusal.because(
                        "Contour already uses the rate limit service " + other + ", and can have only one",
                        Refusal.USE_THE_SIDECAR);
            }
        }
    }

    /** Returns null if the entry is missing or malformed. */
    private static JsonNode parse(JsonNode entry) {
        try {
            return entry.isTextual() ? new YAMLMapper().readTree(entry.asText()) : null;
        } catch (JsonProcessingException e) {
            return null;
        }
    }

    private static void checkPlaceholders(GatewayPolicy policy, ExistingObjects existing, Printout out) {
        for (String name : policy.names(RouteKind.Ingress)) {
            JsonNode ingress = existing.find(GatewayPolicy.resource(RouteKind.Ingress), policy.namespace(), name)
                    .orElse(MissingNode.getInstance());
            if (List.of("", "contour").contains(IngressNginxWiring.ingressClass(ingress))) {
                out.warn(
                        "Contour serves an Ingress without a class or of the class contour, with neither the limits nor"
                                + " the login of the HTTPProxy; give Ingress " + name
                                + " an ingressClassName that no controller uses");
            }
        }
    }

    private static void checkProxies(GatewayPolicy policy, ExistingObjects existing, Printout out) {
        for (JsonNode proxy : existing.list("httpproxies.projectcontour.io", policy.namespace())
                .orElse(List.of())) {
            if (proxy.at("/spec/routes").valueStream().anyMatch(route -> route.at("/rateLimitPolicy/global")
                    .isObject())) {
                out.warn("a route of HTTPProxy " + Kubectl.name(proxy) + " has its own rateLimitPolicy.global, which"
                        + " takes precedence over that of the virtual host; remove it, or the route is not limited");
            }
        }
    }

    /** Envoy omits a descriptor if one of its headers is missing, so each optional header has its own descriptor. */
    private static List<Map<String, Object>> descriptors(CheckedRequests requests) {
        List<Map<String, Object>> required = List.of(
                map("remoteAddress", Map.of()),
                header(":authority", "host"),
                header(":method", "method"),
                header(":path", "path"));
        List<Map<String, Object>> descriptors = new ArrayList<>(List.of(map("entries", required)));
        List<String> headers =
                requests.trustedProxies().isEmpty() ? requests.headersWith() : requests.headersWith("x-forwarded-for");
        headers.forEach(name -> descriptors.add(map("entries", List.of(header(name, "header." + name)))));
        return descriptors;
    }

    private static Map<String, Object> header(String name, String key) {
        return map("requestHeader", map("headerName", name, "descriptorKey", key));
    }
}
