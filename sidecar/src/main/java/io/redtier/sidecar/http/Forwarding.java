package io.redtier.sidecar.http;

import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.HostAndPort;
import java.util.List;
import java.util.Objects;

/** Forwards headers as every proxy must: {@code X-Forwarded-For}, hop-by-hop headers and {@code Expect}. */
public final class Forwarding {
    public static final CharSequence FORWARDED_FOR = HttpHeaders.createOptimized("X-Forwarded-For");
    private static final CharSequence FORWARDED_PROTO = HttpHeaders.createOptimized("X-Forwarded-Proto");
    /** See {@link ProxyRateLimiter#TICKET_HEADER}. */
    public static final CharSequence TICKET = HttpHeaders.createOptimized(ProxyRateLimiter.TICKET_HEADER);

    private static final CharSequence PROXY_CONNECTION = HttpHeaders.createOptimized("Proxy-Connection");

    private Forwarding() {}

    /**
     * Adds {@code X-Forwarded-For} and {@code X-Forwarded-Proto}.
     *
     * @param headers of the request to the app
     * @param request of the client
     */
    public static void addForwarded(MultiMap headers, HttpServerRequest request) {
        // The sidecar answers that.
        headers.remove(HttpHeaders.EXPECT);
        // An app that echoes headers must not reveal an unused ticket.
        headers.remove(TICKET);
        String peer = request.remoteAddress().hostAddress();
        headers.set(
                FORWARDED_FOR, headers.contains(FORWARDED_FOR) ? joined(headers.getAll(FORWARDED_FOR), peer) : peer);
        if (!headers.contains(FORWARDED_PROTO)) {
            headers.add(FORWARDED_PROTO, request.isSSL() ? "https" : "http");
        }
    }

    /** Replaces the peer that {@link #addForwarded} has added, if that peer is localhost. */
    static void replaceLocalPeer(MultiMap headers, String address) {
        String hops = Objects.requireNonNullElse(headers.get(FORWARDED_FOR), "");
        int peer = hops.lastIndexOf(' ') + 1;
        if (AppAddress.isLocalhost(hops.substring(peer))) {
            headers.set(FORWARDED_FOR, hops.substring(0, peer) + address);
        }
    }

    /** Many servers read only one line of the header. */
    private static String joined(List<String> lines, String peer) {
        StringBuilder all = new StringBuilder();
        for (String line : lines) {
            if (!line.isBlank()) {
                all.append(line).append(", ");
            }
        }
        return all.append(peer).toString();
    }

    /** Gives a request to the app the host that the client has named, and returns that request. */
    public static HttpClientRequest keepHost(HttpClientRequest toApp, HttpServerRequest request) {
        HostAndPort host = request.authority();
        // Vert.x would omit the port 80, which a signature may cover.
        return host == null ? toApp : toApp.authority(HostAndPort.create(host.toString(), -1));
    }

    /** Joins the fields into which an HTTP/2 client may split its cookies, for an HTTP/1 app (RFC 9113, section 8.2.3). */
    public static void joinCookies(MultiMap headers, HttpServerRequest request) {
        if (request.version() == HttpVersion.HTTP_2 && headers.contains(HttpHeaders.COOKIE)) {
            headers.set(HttpHeaders.COOKIE, String.join("; ", headers.getAll(HttpHeaders.COOKIE)));
        }
    }

    /** Removes hop-by-hop headers (RFC 9110, section 7.6.1). */
    public static void removeHopByHop(MultiMap headers) {
        for (String names : headers.getAll(HttpHeaders.CONNECTION)) {
            for (String name : names.split(",", -1)) {
                if (!name.isBlank()) {
                    headers.remove(name.strip());
                }
            }
        }
        headers.remove(HttpHeaders.CONNECTION)
                .remove(HttpHeaders.KEEP_ALIVE)
                .remove(PROXY_CONNECTION)
                .remove(HttpHeaders.UPGRADE);
    }

    /** Whether the client sends its body only after a 100 (Continue). */
    public static boolean expectsContinue(HttpServerRequest request) {
        return request.version() != HttpVersion.HTTP_1_0
                && request.headers().contains(HttpHeaders.EXPECT, HttpHeaders.CONTINUE, true);
    }

    /** Sends 100 (Continue) if the client waits for it: its body is going to be read. */
    public static void sendContinue(HttpServerRequest request) {
        if (expectsContinue(request)) {
            request.headers().remove(HttpHeaders.EXPECT);
            request.response().writeContinue();
        }
    }
}
