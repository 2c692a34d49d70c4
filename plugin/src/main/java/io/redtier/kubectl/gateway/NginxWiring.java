package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.Templates.commented;
import static io.redtier.kubectl.gateway.Templates.each;
import static io.redtier.kubectl.gateway.Templates.list;

import io.redtier.crds.policy.RouteKind;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.PluginFailure;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Generates nginx's {@code auth_request} configuration. That module passes on neither the body nor the headers of a rejection,
 * and no status but 401 and 403. The service therefore rejects with 403 and puts everything into headers, from which a named
 * location rebuilds the response.
 */
public final class NginxWiring {

    private static final String PATH = "/check/auth-request";

    /** The headers of a rejection that the client receives. */
    private static final List<String> RELAYED = List.of(
            "Retry-After",
            "RateLimit",
            "RateLimit-Policy",
            "X-RateLimit-Limit",
            "X-RateLimit-Remaining",
            "X-RateLimit-Reset",
            "WWW-Authenticate",
            "Grpc-Status",
            "Grpc-Message");

    /** The statuses for a malformed path, for oversized headers and for an unavailable service. */
    private static final List<Integer> OWN_STATUSES = List.of(400, 431, 503);

    private static final int USUAL_STATUS = 429;

    private NginxWiring() {}

    /**
     * Returns directives for a {@code server} block.
     *
     * @param upstream the name of an {@code upstream} block with keepalive connections to the service; may be null
     */
    public static Wiring server(GatewayPolicy policy, String upstream) {
        String counted = GatewayPolicy.COUNTED + " " + variable(GatewayPolicy.COUNTED) + ";\n";
        String text = policy.heading()
                + policy.failure().comment()
                + policy.hostsComment()
                + """
                # Include this file in the server block of the routes. nginx inherits error_page and proxy_set_header only into
                # blocks that have none. Repeat those of the http block in the server block, and these in locations that have their own.
                """
                + (upstream == null ? keepaliveHint(policy) : "")
                + "auth_request /_redtier/check;\n"
                + "error_page 403 = @redtier_rejected;\n"
                + "proxy_set_header " + counted
                + (policy.names(RouteKind.GRPCRoute).isEmpty() ? "" : "grpc_set_header " + counted)
                + captures(Stream.of(GatewayPolicy.COUNTED))
                + """

                location = /_redtier/check {
                    internal;
                %s    proxy_pass http://%s%s;
                    proxy_http_version 1.1;
                    proxy_set_header Connection "%s";
                    proxy_pass_request_body off;
                    proxy_set_header Content-Length "";
                    proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
                    client_max_body_size 0;
                    proxy_cache off;
                    proxy_buffer_size 16k;
                    proxy_buffers 4 16k;
                    proxy_intercept_errors on;
                %s}

                """.formatted(
                                skipRepeatedCheck().indent(4),
                                upstream == null ? policy.http() : upstream,
                                PATH,
                                upstream == null ? "close" : "",
                                check(policy).indent(4))
                + locations(policy);
        return new Wiring(text, policy.failureWarnings());
    }

    /** Returns a merge patch with the annotations of ingress-nginx. */
    public static Wiring ingress(GatewayPolicy policy) {
        List<String> ingresses = policy.names(RouteKind.Ingress);
        if (ingresses.isEmpty()) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "RateLimitPolicy '" + policy.name() + "' targets no Ingress, and ingress-nginx serves no other"
                            + " routes; target an Ingress, or use --for nginx");
        }
        String text = policy.heading()
                + policy.failure().comment()
                + loadBalancers(policy)
                + """
                # Add these annotations to the Ingresses %s, for example with kubectl patch ingress NAME --patch-file FILE.
                # The controller needs allow-snippet-annotations: "true" and annotations-risk-level: Critical.
                # Only one Ingress of each host can have a server-snippet.
                metadata:
                  annotations:
                    nginx.ingress.kubernetes.io/auth-url: "http://%s%s"
                    nginx.ingress.kubernetes.io/auth-response-headers: %s
                    nginx.ingress.kubernetes.io/auth-snippet: |
                %s    nginx.ingress.kubernetes.io/configuration-snippet: |
                %s    nginx.ingress.kubernetes.io/server-snippet: |
                %s""".formatted(
                                list(ingresses),
                                policy.http().fullyQualified(),
                                PATH,
                                GatewayPolicy.COUNTED,
                                (skipRepeatedCheck() + check(policy)).indent(6),
                                ("error_page 403 = @redtier_rejected;\n" + captures(Stream.of())).indent(6),
                                locations(policy).indent(6));
        return new Wiring(text.replaceAll("(?m) +$", ""), policy.failureWarnings());
    }

    /** By default, the controller replaces X-Forwarded-For with the address that connected to it. */
    private static String loadBalancers(GatewayPolicy policy) {
        List<String> proxies = policy.requests().trustedProxies();
        return proxies.isEmpty()
                ? ""
                : "# The controller must trust the load balancers too, or all their clients count as one. Add this to its ConfigMap:\n"
                        + commented(
                                "enable-real-ip: \"true\"\nproxy-real-ip-cidr: \"" + String.join(",", proxies) + "\"");
    }

    private static String keepaliveHint(GatewayPolicy policy) {
        return "# Each check opens a connection. To reuse connections, add this to the http block and use --upstream redtier:\n"
                + commented("upstream redtier { server " + policy.http() + "; keepalive 64; }");
    }

    private static String skipRepeatedCheck() {
        return """
            # nginx repeats auth_request after an internal redirect, which would count the request again.
            if ($redtier_checked) { return 204; }
            """;
    }

    /** Each variable is appended to, so that a skipped second check does not clear it. */
    private static String captures(Stream<String> others) {
        List<String> headers = Stream.of(others, Stream.of("Redtier-Status", "Redtier-Problem"), RELAYED.stream())
                .flatMap(names -> names)
                .toList();
        return "auth_request_set $redtier_checked 1;\n"
                + each(headers, header -> "auth_request_set %1$s %1$s$upstream_http_%2$s;\n"
                        .formatted(variable(header), identifier(header)));
    }

    private static String check(GatewayPolicy policy) {
        return """
            proxy_set_header X-Forwarded-Method $request_method;
            proxy_set_header X-Forwarded-Host $host;
            proxy_set_header X-Forwarded-Uri $request_uri;
            proxy_connect_timeout 2s;
            proxy_read_timeout %ss;
            error_page 500 502 503 504 = @redtier_unavailable;
            """.formatted(policy.requests().timeoutSeconds());
    }

    private static String locations(GatewayPolicy policy) {
        Set<Integer> statuses = new TreeSet<>(OWN_STATUSES);
        statuses.addAll(policy.requests().statuses());
        statuses.remove(USUAL_STATUS);
        String unavailable = policy.failure().allows() ? "return 204;\n" : """
            set $redtier_status 503;
            set $redtier_retry_after 1;
            set $redtier_problem '{"title":"Requests cannot be counted","status":503,"detail":"the rate limit service is unavailable; try again in 1 s"}';
            return 403;
            """;
        return """
            location @redtier_unavailable {
            %s}

            location @redtier_rejected {
                types {}
                default_type "";
                add_header Content-Type $redtier_content_type always;
            %s    set $redtier_content_type "";
                # Another directive has denied the request.
                if ($redtier_status = "") { return 403; }
                set $redtier_content_type application/grpc;
                if ($redtier_grpc_status) { return 200; }
                set $redtier_content_type application/problem+json;
            %s    return %s $redtier_problem;
            }
            """.formatted(
                        unavailable.indent(4),
                        each(RELAYED, header -> "    add_header %s %s always;\n".formatted(header, variable(header))),
                        each(statuses, status -> "    if ($redtier_status = %1$s) { return %1$s $redtier_problem; }\n"
                                .formatted(status)),
                        USUAL_STATUS);
    }

    private static String variable(String header) {
        return "$redtier_" + identifier(header).replaceFirst("^redtier_", "");
    }

    private static String identifier(String header) {
        return header.toLowerCase(Locale.ROOT).replace('-', '_');
    }
}
