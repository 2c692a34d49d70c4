package io.redtier.kubectl.gateway;

import java.util.List;

/** Generates a Caddyfile snippet with {@code forward_auth}. */
public final class CaddyWiring {

    private static final String FALLBACK_PORT = "{$REDTIER_FALLBACK_PORT:15429}";

    private CaddyWiring() {}

    /** Returns a file to import at the top level of a Caddyfile. */
    public static Wiring of(GatewayPolicy policy) {
        String name = "redtier-" + policy.namespace();
        boolean failsOpen = policy.failure().allows();
        List<String> proxies = policy.requests().trustedProxies();
        String settings = (proxies.isEmpty() ? "" : "\t\ttrusted_proxies " + String.join(" ", proxies) + "\n")
                + (failsOpen ? failover(name) : "");
        String text = """
                (%1$s) {
                \tforward_auth %2$s {
                \t\turi /check/forward-auth
                \t\tcopy_headers %3$s
                \t\t# Caddy calls this header unnecessary, but would otherwise pass on the value from a trusted proxy's client.
                \t\theader_up X-Forwarded-Host {http.request.host}
                \t\theader_up X-Forwarded-Method {http.request.orig_method}
                \t\theader_up X-Forwarded-Uri {http.request.orig_uri}
                \t\theader_up -Connection
                \t\theader_up -Upgrade
                \t\t# Some gRPC clients read the gRPC status only from a response with HTTP status 200.
                \t\t@grpc header Grpc-Status *
                \t\treplace_status @grpc 200
                %4$s\t\ttransport http {
                \t\t\tdial_timeout 2s
                \t\t\tresponse_header_timeout %5$ss
                \t\t}
                \t}
                }
                """.formatted(
                                name,
                                policy.http() + (failsOpen ? " 127.0.0.1:" + FALLBACK_PORT : ""),
                                GatewayPolicy.COUNTED,
                                settings,
                                policy.requests().timeoutSeconds())
                + (failsOpen ? fallbackSite(name) : "");
        return new Printout(policy, "Caddy 2.6")
                .failureMode()
                .hosts()
                .step("Import this file at the top level of the Caddyfile.")
                .step("Add \"import " + name + "\" to the site block of the routes, and keep its basic_auth and"
                        + " forward_auth. Then run caddy validate, and reload Caddy.")
                .text(text)
                .finish("Remove both import directives, and reload Caddy.");
    }

    /** Caddy cannot continue after a failed check, but it can retry the check at a second upstream. */
    private static String failover(String name) {
        return """
            \t\theader_up Host %s.localhost
            \t\tlb_policy first
            \t\tlb_retries 2
            \t\tfail_duration 1s
            """.formatted(name);
    }

    private static String fallbackSite(String name) {
        return """

            # Allows every request. Caddy calls this site for one second after a check has failed.
            http://%s.localhost:%s {
            \tbind 127.0.0.1
            \theader %s -
            \trespond 200
            }
            """.formatted(name, FALLBACK_PORT, GatewayPolicy.COUNTED);
    }
}
