package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.config.SidecarConfig;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Chunks that arrive from the app together leave together. */
@Timeout(180)
class SmallChunksIT {
    private static final String HEAD = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

    private static RawApp app;
    private static Sidecar sidecar;

    @BeforeAll
    static void start() throws IOException {
        app = new RawApp();
        sidecar = new Sidecar(SidecarConfig.from(Map.of(
                "REDTIER_APP_PORT", Integer.toString(app.port()),
                "REDTIER_LISTEN_HOST", "127.0.0.1",
                "REDTIER_LISTEN_PORT", "0",
                "REDTIER_MANAGEMENT_PORT", "0",
                "REDTIER_DRAIN", "0s")));
        sidecar.start(1);
    }

    @AfterAll
    static void stop() throws IOException {
        app.close();
        sidecar.close();
    }

    @Test
    void joinsABurstAndKeepsItsOrderAndTrailers() throws IOException {
        app.answer("/burst", request -> request.write(HEAD + numbered("a\r\n<%8d>\r\n") + "0\r\nX-Sum: 7\r\n\r\n"));

        String response = RawClient.ask(sidecar.port(), "GET", "/burst");

        assertThat(response).endsWith("\r\n0\r\nX-Sum: 7\r\n\r\n");
        String body = response.substring(response.indexOf('<'), response.lastIndexOf('>') + 1);
        String[] chunks = body.split("\r\n\\p{XDigit}+\r\n", -1);
        assertThat(String.join("", chunks)).isEqualTo(numbered("<%8d>"));
        assertThat(chunks.length).isLessThan(50);
    }

    @Test
    void waitsForNoFurtherChunk() throws IOException {
        CompletableFuture<Void> received = new CompletableFuture<>();
        app.answer("/events", request -> {
            request.write(HEAD + "1\r\n<\r\n1\r\n-\r\n1\r\n>\r\n1");
            received.join();
            request.write("\r\n!\r\n0\r\n\r\n");
        });
        try (RawClient client = new RawClient(sidecar.port())) {
            client.send("GET /events HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");

            assertThat(client.readTo(">")).endsWith(">");
            received.complete(null);
            assertThat(client.readAll()).isEqualTo("\r\n1\r\n!\r\n0\r\n\r\n");
        }
    }

    @Test
    void aMalformedChunkInABurstBreaksTheResponseOff() throws IOException {
        app.answer("/broken", request -> request.write(HEAD + "1\r\n<\r\n1\r\n>\r\nzz\r\n!\r\n0\r\n\r\n"));

        assertThat(RawClient.ask(sidecar.port(), "GET", "/broken"))
                .doesNotContain("!")
                .doesNotEndWith("\r\n0\r\n\r\n");
    }

    private static String numbered(String format) {
        return IntStream.range(0, 2000).mapToObj(format::formatted).collect(Collectors.joining());
    }
}
