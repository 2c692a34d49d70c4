package io.redtier.kubectl.gateway;

import io.redtier.crds.policy.RouteKind;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.PluginFailure;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates nginx's {@code auth_request} configuration. That module passes on neither the body nor the headers of a rejection,
 * and no status but 401 and 403. The service therefore rejects with 403 and puts everything into headers, from which a named
 * location rebuilds the response.
 */
public final class NginxWiring {

    static final String PATH = "/check/auth-request";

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
        if (upstream != null && !upstream.matches("[A-Za-z0-9][\\w.-]*")) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "--upstream '" + upstream + "' is not a valid name; use letters, digits, '.', '_' and '-'");
        }
        String counted = GatewayPolicy.COUNTED + " " + variable(GatewayPolicy.COUNTED) + ";\n";
        String text = "\n# With satisfy any, an allowed check would bypass the login and the access rules.\n"
                + "satisfy all;\n"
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
        return steps(policy, upstream)
                .text(text)
                .finish("Remove the include directive and the directives that you copied, and reload nginx. nginx does"
                        + " not start while the host name of the service is unknown.");
    }

    private static Printout steps(GatewayPolicy policy, String upstream) {
        Printout out = new Printout(policy, "nginx 1.14")
                .failureMode()
                .hosts()
                .warn("cannot read nginx's configuration. Do not include this file if the http block has auth_request,"
                        + " or a location has satisfy any: the check would replace or bypass that login. A location with"
                        + " its own auth_request is not limited. auth_basic, allow and deny keep working")
                .step("List the directives that interact with the check:")
                .exampleLine("nginx -T | grep -E 'auth_request|satisfy|error_page|proxy_set_header|set_real_ip_from'")
                .note(
                        "nginx inherits error_page and proxy_set_header only into blocks that have none. Repeat those of the"
                                + " http block in the server block, and those of this file in locations that have their own."
                                + " set_real_ip_from must name only your load balancers, or clients can choose their address.")
                .step("Include this file in the server block of the routes, run nginx -t, and reload nginx.");
        return upstream != null
                ? out
                : out.note("Each check opens a connection. To reuse connections, add this to the http block and use"
                                + " --upstream redtier:")
                        .exampleLine("upstream redtier { server " + policy.http() + "; keepalive 64; }");
    }

    /** Returns the directives for the location that calls the service. */
    static String checkDirectives(GatewayPolicy policy) {
        return skipRepeatedCheck() + check(policy);
    }

    /** Returns the directives for a location whose requests are checked. */
    static String locationDirectives() {
        return "error_page 403 = @redtier_rejected;\n" + captures(Stream.of());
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

    /** Returns the named locations, which belong in the server block. */
    static String locations(GatewayPolicy policy) {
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

    private static <T> String each(Collection<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining());
    }

    private static String variable(String header) {
        return "$redtier_" + identifier(header).replaceFirst("^redtier_", "");
    }

    private static String identifier(String header) {
        return header.toLowerCase(Locale.ROOT).replace('-', '_');
    }
}
