package io.redtier.sidecar.check;

import io.redtier.sidecar.http.Forwarding;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;

/**
 * The ways in which gateways describe a request to the HTTP check. Each has its own URL, and reads only what its gateways
 * overwrite. A check that guessed the dialect from headers would let clients choose their path.
 */
enum Dialect {
    /** The {@code ForwardAuth} middleware of Traefik, and {@code forward_auth} of Caddy. */
    FORWARD_AUTH("/check/forward-auth"),
    /** The module {@code auth_request} of nginx, which understands only 2xx, 401 and 403. */
    AUTH_REQUEST("/check/auth-request"),
    /** The filter {@code ext_authz} of Envoy, which appends the client's path to a prefix. */
    EXT_AUTHZ("/check/ext-authz");

    private static final List<Dialect> ALL = List.of(values());
    private static final CharSequence METHOD = HttpHeaders.createOptimized("X-Forwarded-Method");
    private static final CharSequence HOST = HttpHeaders.createOptimized("X-Forwarded-Host");
    private static final CharSequence URI = HttpHeaders.createOptimized("X-Forwarded-Uri");

    private final String path;

    Dialect(String path) {
        this.path = path;
    }

    /** Returns the dialect of a check's request target, or null if the target is unknown. */
    static Dialect of(String uri) {
        for (Dialect dialect : ALL) {
            int end = dialect.path.length();
            if (uri.startsWith(dialect.path)
                    && (dialect == EXT_AUTHZ || uri.length() == end || uri.charAt(end) == '?')) {
                return dialect;
            }
        }
        return null;
    }

    /**
     * Returns the client's request.
     *
     * @throws InvalidCallException if a forwarding header is missing
     */
    CheckedRequest read(HttpServerRequest check) {
        MultiMap headers = check.headers();
        List<String> hops = required(headers, Forwarding.FORWARDED_FOR);
        if (this == EXT_AUTHZ) {
            String target = check.uri().substring(path.length());
            return new CheckedRequest(
                    check.method().name(),
                    last(headers, HttpHeaders.HOST),
                    target.startsWith("/") ? target : "/" + target,
                    hops,
                    headers);
        }
        List<String> methods = required(headers, METHOD);
        List<String> targets = required(headers, URI);
        return new CheckedRequest(
                methods.get(methods.size() - 1), last(headers, HOST), targets.get(targets.size() - 1), hops, headers);
    }

    private static List<String> required(MultiMap headers, CharSequence name) {
        List<String> values = headers.getAll(name);
        if (values.isEmpty()) {
            throw new InvalidCallException("the check lacks the header " + name);
        }
        return values;
    }

    /** The host may be absent, because HTTP/1.0 clients need not send one. */
    private static String last(MultiMap headers, CharSequence name) {
        List<String> values = headers.getAll(name);
        return values.isEmpty() ? "" : values.get(values.size() - 1);
    }
}
