package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.YamlText.map;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.kube.Kubectl;
import java.util.List;
import java.util.Map;

/** Checks the ConfigMap of the ingress-nginx controller, which is in a namespace of {@code spec.gateway.pods}. */
final class IngressNginxController {

    private static final String GLOBAL_LOGIN = "global-auth-url";

    private IngressNginxController() {}

    /**
     * Adds the step that prepares the controller, and warnings about its settings.
     *
     * @param usesGlobalLogin whether the controller's login applies to an Ingress that gets the patch
     */
    static void check(GatewayPolicy policy, ExistingObjects existing, boolean usesGlobalLogin, Printout out) {
        List<JsonNode> maps = policy.gatewayNamespaces().stream()
                .flatMap(namespace -> existing.list("configmaps", namespace).orElse(List.of()).stream())
                .filter(IngressNginxController::configuresController)
                .toList();
        if (maps.isEmpty()) {
            out.warn(
                    "cannot find the controller's ConfigMap in the namespaces of spec.gateway.pods. If it sets "
                            + GLOBAL_LOGIN
                            + ", do not apply this patch, which switches that login off for the Ingress. If it"
                            + " sets use-forwarded-headers or enable-real-ip without proxy-real-ip-cidr, clients can choose their address");
        }
        maps.forEach(map -> check(map, usesGlobalLogin, out));
        Map<String, Object> settings = map("allow-snippet-annotations", "true", "annotations-risk-level", "Critical");
        List<String> proxies = policy.requests().trustedProxies();
        if (!proxies.isEmpty()) {
            settings.putAll(map("enable-real-ip", "true", "proxy-real-ip-cidr", String.join(",", proxies)));
        }
        out.step(
                        "Add these settings to the controller's ConfigMap. Without snippets, the patched Ingress fails all requests:")
                .example(settings);
    }

    private static boolean configuresController(JsonNode map) {
        JsonNode labels = map.at("/metadata/labels");
        return (labels.path("app.kubernetes.io/name").asText().equals("ingress-nginx")
                        && Kubectl.name(map).endsWith("controller"))
                || map.path("data").has(GLOBAL_LOGIN)
                || map.path("data").has("allow-snippet-annotations");
    }

    private static void check(JsonNode map, boolean usesGlobalLogin, Printout out) {
        String subject = "ConfigMap " + Kubectl.namespace(map) + "/" + Kubectl.name(map);
        JsonNode data = map.path("data");
        if (usesGlobalLogin && !data.path(GLOBAL_LOGIN).asText().isBlank()) {
            throw Refusal.because(
                    subject + " configures a login with " + GLOBAL_LOGIN
                            + ", which ingress-nginx switches off for an Ingress that has the rate limit check",
                    Refusal.USE_THE_SIDECAR + ". For an Ingress that needs no login, set the annotation"
                            + " nginx.ingress.kubernetes.io/enable-global-auth: \"false\"");
        }
        for (String key : List.of("http-snippet", "server-snippet", "location-snippet")) {
            String directive = NginxSnippets.conflict(data.path(key).asText());
            if (directive != null && !directive.startsWith("error_page")) {
                throw Refusal.because(
                        subject + " has the directive '" + directive + "' in its " + key
                                + ", which cannot be combined with the rate limit check",
                        Refusal.USE_THE_SIDECAR);
            }
        }
        if (!data.path("allow-snippet-annotations").asText().equals("true")) {
            out.warn(subject + " does not allow snippet annotations; change that before you apply the patch");
        }
        boolean readsHeaders = data.path("use-forwarded-headers").asText().equals("true")
                || data.path("enable-real-ip").asText().equals("true");
        String trusted = data.path("proxy-real-ip-cidr").asText("0.0.0.0/0");
        if (readsHeaders && (trusted.replace(" ", "") + ",").contains("/0,")) {
            out.warn(subject + " trusts the forwarding headers of all addresses, so every client can choose the address"
                    + " that it is counted by; set proxy-real-ip-cidr to the networks of your load balancers");
        }
    }
}
