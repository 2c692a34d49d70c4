package io.redtier.runtime.testing;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** Serves the JSON Web Key Set of a token issuer on a loopback port. */
public final class KeyServer implements AutoCloseable {
    public static final String ISSUER = "https://login.example.com";
    public static final String AUDIENCE = "shop-api";

    private final HttpServer server;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile HttpHandler handler;

    public KeyServer(SigningKey... keys) {
        this(plain(), keys);
    }

    /** @param server bound, but not started */
    public KeyServer(HttpServer server, SigningKey... keys) {
        this.server = server;
        publish(keys);
        server.createContext("/", exchange -> {
            HttpHandler current = handler;
            requests.incrementAndGet();
            current.handle(exchange);
        });
        server.start();
    }

    private static HttpServer plain() {
        try {
            return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a payload that is valid for an hour, with further claims such as {@code 'sub': 'ann'}. */
    public static String payload(String claims) {
        return "{'iss': '%s', 'aud': '%s', 'exp': %s, %s}"
                .formatted(ISSUER, AUDIENCE, Instant.now().getEpochSecond() + 3600, claims);
    }

    public static String keySet(SigningKey... keys) {
        return Arrays.stream(keys).map(SigningKey::jwk).collect(Collectors.joining(", ", "{\"keys\": [", "]}"));
    }

    public String url() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort() + "/jwks";
    }

    public int requests() {
        return requests.get();
    }

    public void publish(SigningKey... keys) {
        respond(200, keySet(keys));
    }

    public void respond(int status, String body) {
        handler = exchange -> send(exchange, status, body);
    }

    /** Accepts requests from now on, but never answers them. */
    public void hang() {
        handler = exchange -> {};
    }

    private void send(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Location", url());
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
