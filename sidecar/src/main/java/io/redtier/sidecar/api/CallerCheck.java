package io.redtier.sidecar.api;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.List;

/**
 * Rejects requests that the app did not mean for the API. A redirected fetch lacks the header, a browser needs a preflight
 * to send it, and a page that rebinds its DNS name to loopback sends its own {@code Host}. Pure functions.
 */
final class CallerCheck {
    static final String HEADER = "Redtier-Api";

    private CallerCheck() {}

    /** @throws ApiException if the request is not allowed */
    static void check(String target, MultiMap headers, int port) {
        List<String> hosts = headers.getAll(HttpHeaders.HOST);
        if (hosts.size() != 1 || !isLoopback(hosts.get(0), port) || !target.startsWith("/")) {
            throw forbidden("the header Host must be 127.0.0.1:" + port + " or localhost:" + port);
        }
        if (!"1".equals(headers.get(HEADER))) {
            throw forbidden("each request needs the header " + HEADER + ": 1");
        }
        if (headers.contains(HttpHeaders.ORIGIN)
                || headers.contains("X-Forwarded-For")
                || headers.contains("Forwarded")) {
            throw forbidden("requests of browsers and proxies are not allowed; remove the headers Origin,"
                    + " X-Forwarded-For and Forwarded");
        }
    }

    private static boolean isLoopback(String host, int port) {
        return host.equals("127.0.0.1:" + port) || host.equalsIgnoreCase("localhost:" + port);
    }

    private static ApiException forbidden(String detail) {
        return new ApiException("forbidden", "Forbidden", 403, detail);
    }
}
