package io.redtier.sidecar.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.RawClient;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Timeouts of client connections, with short times. */
@Timeout(120)
class IdleConnectionsIT {
    private static final Duration UNFINISHED = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofMillis(1500);
    /** Longer than both. */
    private static final int SLOW_MILLIS = 2000;

    private static final String HOST = " HTTP/1.1\r\nHost: x\r\n";

    private final Vertx vertx = Vertx.vertx();
    private HttpServer server;

    @BeforeEach
    void start() {
        IdleConnections clients = new IdleConnections(UNFINISHED, IDLE);
        server = vertx.createHttpServer(clients.configure(new HttpServerOptions()));
        clients.watch(vertx, server, connection -> {}, this::serve)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    private void serve(HttpServerRequest request) {
        switch (request.path()) {
            case "/slow" ->
                vertx.setTimer(SLOW_MILLIS, late -> request.response().end("slow"));
            case "/stream" -> {
                request.response().setChunked(true).write("begin");
                request.end().onSuccess(all -> request.response().end("end"));
            }
            default -> request.end().onSuccess(all -> request.response().end("quick"));
        }
    }

    @AfterEach
    void stop() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET / HTTP/1.1\r\nHo", "POST /" + HOST + "Content-Length: 9\r\n\r\nhalf"})
    void closesConnectionsWithAnUnfinishedRequest(String half) throws Exception {
        try (RawClient client = new RawClient(server.actualPort())) {
            client.send(half);
            assertThat(client.readAll()).isEmpty();
        }
    }

    @Test
    void closesIdleConnections() throws Exception {
        try (RawClient client = new RawClient(server.actualPort())) {
            client.send("GET /" + HOST + "\r\n");
            assertThat(client.readAll()).endsWith("quick");
        }
    }

    @Test
    void keepsConnectionsThatWaitForAResponse() throws Exception {
        try (RawClient client = new RawClient(server.actualPort())) {
            for (int i = 0; i < 2; i++) {
                client.send("GET /slow" + HOST + "\r\n");
                assertThat(client.readTo("slow")).startsWith("HTTP/1.1 200");
            }
        }
    }

    @Test
    void keepsWebSockets() throws Exception {
        try (RawClient client = new RawClient(server.actualPort())) {
            client.send("POST /stream" + HOST + "Content-Length: 4\r\n\r\n");
            assertThat(client.readTo("begin")).startsWith("HTTP/1.1 200");
            try (RawClient other = new RawClient(server.actualPort())) {
                other.send("GET /slow" + HOST + "\r\n");
                other.readTo("slow");
            }
            client.send("done");
            assertThat(client.readTo("end\r\n0\r\n\r\n")).endsWith("end\r\n0\r\n\r\n");
        }
    }
}
