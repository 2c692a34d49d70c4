package io.redtier.httprules.request;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.protocol.PercentEncoding;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the attributes of a request that rate limits match, and normalizes its path. Pure functions. */
public final class Requests {
    private static final Pattern AUTHORITY = Pattern.compile("^://[^/?#]*");

    private static final Pattern PARAMETERS = Pattern.compile("(;|%3[Bb])[^/]*");
    /** Segments of dots that have parameters, or lie between slashes that are encoded: only some apps take them for such. */
    private static final Pattern DOUBTFUL_DOTS =
            Pattern.compile("%2[Ff](\\.|%2[Ee]){1,2}(/|%2[Ff]|;|%3[Bb]|$)" + "|/(\\.|%2[Ee]){1,2}(%2[Ff]|;|%3[Bb])");

    private static final String ONE_HOST = "an HTTP/1.1 request must have exactly one Host header; send it once";

    private Requests() {}

    /**
     * The attributes of a request. Its path is brought into the form that an app makes of it (decoded, without dot
     * segments, repeated slashes and {@code ;parameters}), so that another way to write it does not get around a limit.
     *
     * @param clientIp where it comes from
     * @param fromTrustedProxy whether the peer of its connection is in {@code trustedProxies}
     * @throws IllegalArgumentException if its path is no percent-encoded UTF-8, or has a segment {@code ..;} or {@code
     *     %2F..}, which leads some apps up and others not, or if there is a {@code #}, from which on some apps read nothing,
     *     or a header with control characters, or not one {@code Host}
     */
    public static RequestAttributes attributes(
            HttpServerRequest request, String clientIp, boolean fromTrustedProxy, List<Network> trustedProxies) {
        checkTarget(request.uri());
        MultiMap headers = request.headers();
        if (request.version() == HttpVersion.HTTP_1_1
                && headers.getAll(HttpHeaders.HOST).size() != 1) {
            throw new IllegalArgumentException(ONE_HOST);
        }
        if (request.version() == HttpVersion.HTTP_2) {
            // Checks them as the client does that asks the app, and that has taken a connection by then. Those of
            // HTTP/1 were.
            HttpHeaders.headers().addAll(headers);
        }
        return RequestAttributes.builder()
                .method(request.method().name())
                .path(countedPath(request.path()))
                .rawPath(request.path())
                .clientIp(clientIp)
                .fromTrustedProxy(fromTrustedProxy)
                .forwardingHeaders(headers::getAll, trustedProxies)
                .headers(name -> single(headers, name))
                .queries(name -> parameter(request, name))
                .preflight(isPreflight(request))
                .build();
    }

    /**
     * Returns the attributes that the sidecar would read from a request that has not been sent. {@code Host} may be absent.
     *
     * @param target path and query, as in the request line
     * @throws IllegalArgumentException if the sidecar would reject the request as malformed
     */
    public static RequestAttributes attributes(HttpMethod method, String target, MultiMap headers, String clientIp) {
        if (headers.getAll(HttpHeaders.HOST).size() > 1) {
            throw new IllegalArgumentException(ONE_HOST);
        }
        // Validates the names and values, as the server's decoder does.
        HttpHeaders.headers().addAll(headers);
        return new RequestTarget(target)
                .attributes(method.name(), headers)
                .clientIp(clientIp)
                .forwardingHeaders(headers::getAll, List.of())
                .build();
    }

    /** Returns the path and the headers of a request that may be malformed. */
    public static RequestAttributes uncheckedAttributes(HttpServerRequest request) {
        String path;
        try {
            path = path(request.path());
        } catch (IllegalArgumentException e) {
            path = request.path();
        }
        return RequestAttributes.builder()
                .path(path)
                .rawPath(request.path())
                .headers(name -> single(request.headers(), name))
                .build();
    }

    static void checkTarget(String target) {
        if (target.indexOf('#') >= 0) {
            throw new IllegalArgumentException("the request target must not contain '#'; use '%23'");
        }
    }

    /** Whether it is a CORS preflight. */
    public static boolean isPreflight(HttpServerRequest request) {
        return isPreflight(request.method(), request.headers());
    }

    static boolean isPreflight(HttpMethod method, MultiMap headers) {
        return method.equals(HttpMethod.OPTIONS)
                && headers.contains("Origin")
                && headers.contains("Access-Control-Request-Method");
    }

    /** Browsers send a {@code %} as it was typed and apps take it, so what can't be decoded is as good as not there. */
    private static String parameter(HttpServerRequest request, String name) {
        try {
            return request.query() == null ? "" : single(request.params(), name);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** As limits see it. */
    static String countedPath(String raw) {
        if (raw == null || (raw.indexOf(';') < 0 && raw.indexOf('%') < 0)) {
            return path(raw);
        }
        if (DOUBTFUL_DOTS.matcher(raw).find()) {
            throw new IllegalArgumentException(
                    "a dot segment must not have parameters or an adjacent encoded slash; remove the ';',"
                            + " and use '/' instead of '%2F'");
        }
        // Whoever reads the whole path later must be able to.
        path(raw);
        return path(PARAMETERS.matcher(raw).replaceAll(""));
    }

    /**
     * As an app sees it.
     *
     * @throws IllegalArgumentException if it is no percent-encoded UTF-8
     */
    public static String path(String raw) {
        if (raw == null || raw.isEmpty()) {
            return "/";
        }
        if (isNormal(raw)) {
            return raw;
        }
        return PercentEncoding.decode(NormalPaths.of(raw));
    }

    /** Whether there is nothing to decode or to leave out, as mostly. */
    private static boolean isNormal(String raw) {
        return raw.charAt(0) == '/' && raw.indexOf('%') < 0 && !raw.contains("//") && !raw.contains("/.");
    }

    /** A request target as an origin server gets it: of one in absolute form what comes after the authority. */
    public static String originForm(String target) {
        int authority = target.startsWith("/") ? -1 : target.indexOf("://");
        if (authority < 0) {
            return target;
        }
        String rest = AUTHORITY.matcher(target.substring(authority)).replaceFirst("");
        return rest.startsWith("/") ? rest : '/' + rest;
    }

    static String single(MultiMap values, String name) {
        List<String> all = values.getAll(name);
        return all.isEmpty() ? "" : all.size() == 1 ? all.get(0) : RequestAttributes.REPEATED;
    }
}
