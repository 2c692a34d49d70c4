package io.redtier.sidecar.api;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/**
 * Rejects requests that the app did not mean for the API. A redirected fetch lacks the header, a browser needs a preflight
 * to send it, and a page that rebinds its DNS name to loopback sends its own {@code Host}. With a token, any {@code Host}
 * is allowed, because such a page does not know the token. Pure functions.
 */
final class CallerCheck {
    static final String HEADER = "Redtier-Api";
    private static final String BEARER = "Bearer ";

    private CallerCheck() {}

    /**
     * @param token empty if the API has none
     * @throws ApiException if the request is not allowed
     */
    static void check(String target, MultiMap headers, int port, String token) {
        List<String> hosts = headers.getAll(HttpHeaders.HOST);
        if (token.isEmpty()) {
            if (hosts.size() != 1 || !isLoopback(hosts.get(0), port) || !target.startsWith("/")) {
                throw forbidden("the header Host must be 127.0.0.1:" + port + " or localhost:" + port);
            }
        } else if (!hasToken(headers.get(HttpHeaders.AUTHORIZATION), token)) {
            throw forbidden("each request needs the header Authorization: Bearer, with the value of REDTIER_API_TOKEN");
        } else if (!target.startsWith("/")) {
            throw forbidden("requests for a proxy are not allowed; send only the path");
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

    private static boolean hasToken(String authorization, String token) {
        return authorization != null
                && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                && MessageDigest.isEqual(
                        authorization.substring(BEARER.length()).strip().getBytes(StandardCharsets.UTF_8),
                        token.getBytes(StandardCharsets.UTF_8));
    }

    private static boolean isLoopback(String host, int port) {
        return host.equals("127.0.0.1:" + port) || host.equalsIgnoreCase("localhost:" + port);
    }

    private static ApiException forbidden(String detail) {
        return new ApiException("forbidden", "Forbidden", 403, detail);
    }
}
