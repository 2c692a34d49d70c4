package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.config.SidecarConfig;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Connection draining while the pod ends. */
@Timeout(180)
class EndingIT {
    private final Vertx vertx = Vertx.vertx();
    private final Origin app = new Origin();
    private Sidecar sidecar;

    @BeforeEach
    void start() {
        app.answer("/x", request -> request.response().end("x"));
        sidecar = new Sidecar(new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                app.port(),
                SidecarConfig.AppProtocol.Http1,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ofSeconds(1),
                "",
                null));
        sidecar.start();
    }

    @AfterEach
    void stop() {
        sidecar.close();
        app.close();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void drainingClosesAnHttp1ConnectionAfterItsResponse() throws Exception {
        try (Socket kept = new Socket("127.0.0.1", sidecar.port())) {
            kept.setSoTimeout(30_000);
            assertThat(ask(kept)).startsWith("HTTP/1.1 200").doesNotContainIgnoringCase("connection: close");
            quiet();
            assertThat(ask(kept)).startsWith("HTTP/1.1 200").containsIgnoringCase("connection: close");
            assertThat(kept.getInputStream().read()).as("end of the connection").isEqualTo(-1);
        }
    }

    @Test
    void drainingSendsGoAwayToHttp2Clients() throws Exception {
        List<HttpConnection> connections = new CopyOnWriteArrayList<>();
        HttpClient client = KeptClients.keep(vertx.httpClientBuilder()
                .with(new HttpClientOptions()
                        .setProtocolVersion(HttpVersion.HTTP_2)
                        .setHttp2ClearTextUpgrade(false))
                .withConnectHandler(connections::add)
                .build());
        for (int i = 0; i < 10; i++) {
            assertThat(get(client)).isEqualTo(200);
        }
        assertThat(connections).as("connections before").hasSize(1);
        quiet();
        for (int i = 0; i < 100; i++) {
            assertThat(get(client)).isEqualTo(200);
        }
        assertThat(connections).as("connections of requests while it ends").hasSizeGreaterThan(10);
    }

    /** The status alone: with a GOAWAY beside the answer this client loses its body now and then, which curl never does. */
    private int get(HttpClient client) throws Exception {
        return client.request(HttpMethod.GET, sidecar.port(), "127.0.0.1", "/x")
                .compose(HttpClientRequest::send)
                .map(HttpClientResponse::statusCode)
                .toCompletionStage()
                .toCompletableFuture()
                .get(30, TimeUnit.SECONDS);
    }

    private static String ask(Socket socket) throws IOException {
        socket.getOutputStream().write("GET /x HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        byte[] answer = new byte[4096];
        int read = 0;
        while (!new String(answer, 0, read, StandardCharsets.US_ASCII).endsWith("\r\n\r\nx")) {
            read += socket.getInputStream().read(answer, read, answer.length - read);
        }
        return new String(answer, 0, read, StandardCharsets.US_ASCII);
    }

    /** As the app's preStop hook does. */
    private void quiet() throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + sidecar.managementPort() + "/health/quiet?longest=10ms");
        assertThat(uri.toURL().openStream().readAllBytes()).isNotEmpty();
    }
}
