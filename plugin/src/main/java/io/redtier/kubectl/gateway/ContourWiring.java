package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.Templates.commented;
import static io.redtier.kubectl.gateway.Templates.each;
import static io.redtier.kubectl.gateway.Templates.quoted;

import java.util.ArrayList;
import java.util.List;

/** Generates Contour's configuration for {@code envoy.service.ratelimit.v3}. */
public final class ContourWiring {

    private ContourWiring() {}

    /** Returns an ExtensionService, and the settings for Contour and for the HTTPProxy as comments. */
    public static Wiring of(GatewayPolicy policy) {
        String service = policy.grpc().service();
        String text = policy.heading()
                + policy.failure().comment()
                + "# Add this to Contour's configuration file, and restart Contour. Contour has only one rate limit service.\n"
                + commented("""
                    rateLimitService:
                      extensionService: %s/%s
                      domain: redtier
                      failOpen: %s
                      enableResourceExhaustedCode: true
                    """.formatted(
                                policy.namespace(), service, policy.failure().allows()))
                + "# Add this to spec.virtualhost of each HTTPProxy that serves the host names of the policy's routes:\n"
                + commented(descriptors(policy.requests()))
                + """
                ---
                apiVersion: projectcontour.io/v1alpha1
                kind: ExtensionService
                metadata:
                  name: %1$s
                  namespace: "%2$s"
                spec:
                  protocol: h2c
                  services: [{name: %1$s, port: %3$s}]
                  timeoutPolicy: {response: %4$ss}
                """.formatted(
                                service,
                                policy.namespace(),
                                policy.grpc().port(),
                                policy.requests().timeoutSeconds());
        List<String> warnings = new ArrayList<>(policy.failureWarnings());
        warnings.add("Contour applies rate limits only to an HTTPProxy, not to an HTTPRoute or Ingress; an HTTPProxy"
                + " must serve the traffic, and the targeted route only provides its host names and paths");
        return new Wiring(text, warnings);
    }

    /** Envoy omits a descriptor if one of its headers is missing, so each optional header has its own descriptor. */
    private static String descriptors(CheckedRequests requests) {
        List<String> headers =
                requests.trustedProxies().isEmpty() ? requests.headersWith() : requests.headersWith("x-forwarded-for");
        return """
            rateLimitPolicy:
              global:
                descriptors:
                  - entries:
                      - remoteAddress: {}
                      - requestHeader: {headerName: ":authority", descriptorKey: host}
                      - requestHeader: {headerName: ":method", descriptorKey: method}
                      - requestHeader: {headerName: ":path", descriptorKey: path}
            """
                + each(headers, header -> "      - entries: [{requestHeader: {headerName: %s, descriptorKey: %s}}]\n"
                        .formatted(quoted(header), quoted("header." + header)));
    }
}
