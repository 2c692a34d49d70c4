package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.sidecar.config.SidecarConfig;
import io.vertx.core.MultiMap;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unusual responses: interim, early, without a body, or incomplete. */
@Timeout(300)
class OddAnswersIT {
    private RawApp app;
    private Sidecar sidecar;

    @BeforeEach
    void start() throws IOException {
        app = new RawApp();
        sidecar = sidecar(app.port(), SidecarConfig.AppProtocol.Http1);
    }

    private static Sidecar sidecar(int port, SidecarConfig.AppProtocol protocol) {
        Sidecar started = new Sidecar(new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                port,
                protocol,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ofMillis(1),
                "",
                null));
        started.start();
        return started;
    }

    @AfterEach
    void stop() throws IOException {
        app.close();
        sidecar.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "304 Not Modified\r\nETag: \"a\"",
                "304 Unchanged\r\nETag: \"a\"",
                "304 Not Modified\r\nContent-Length: 7\r\nETag: \"a\"",
                "204 No Content\r\nETag: \"a\""
            })
    void whatHasNoBodyAnnouncesNone(String head) throws Exception {
        app.answer("/x", request -> request.write("HTTP/1.1 " + head + "\r\n\r\n"));
        String answer = RawClient.ask(sidecar.port(), "GET", "/x", "If-None-Match: \"a\"");
        assertThat(answer)
                .startsWith("HTTP/1.1 " + head.substring(0, 3))
                .contains("\"a\"")
                .endsWith("\r\n\r\n")
                .doesNotContainIgnoringCase("transfer-encoding")
                .doesNotContainIgnoringCase("content-length: 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Chunked", "CHUNKED"})
    void chunksMayBeWrittenWithCapitals(String coding) throws Exception {
        app.answer(
                "/x",
                request -> request.write(
                        "HTTP/1.1 200 OK\r\nTransfer-Encoding: " + coding + "\r\n\r\n4\r\nmine\r\n0\r\n\r\n"));
        assertThat(RawClient.ask(sidecar.port(), "GET", "/x"))
                .startsWith("HTTP/1.1 200 ")
                .endsWith("\r\n\r\n4\r\nmine\r\n0\r\n\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip, chunked", "gzip", "chunked\r\nContent-Length: 2"})
    void aResponseWithUnknownTransferCodingIsABadGateway(String coding) throws Exception {
        CountDownLatch closed = new CountDownLatch(1);
        app.answer("/x", request -> {
            request.write("HTTP/1.1 200 OK\r\nTransfer-Encoding: " + coding + "\r\n\r\n4\r\nmine\r\n0\r\n\r\n");
            try {
                request.connection().getInputStream().read();
            } finally {
                closed.countDown();
            }
        });
        assertThat(RawClient.ask(sidecar.port(), "POST", "/x")).startsWith("HTTP/1.1 502 ");
        assertThat(closed.await(60, TimeUnit.SECONDS))
                .as("nobody waits for the rest")
                .isTrue();
        assertThat(RawClient.ask(sidecar.port(), "GET", "/y")).endsWith("\r\n\r\n/y");
    }

    @Test
    void interimResponsesAreForwarded() throws Exception {
        app.answer(
                "/x",
                request -> request.write("HTTP/1.1 102 Processing\r\n\r\n"
                        + "HTTP/1.1 103 Early Hints\r\nLink: </a.css>\r\n\r\n"
                        + "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\ndone"));
        assertThat(RawClient.ask(sidecar.port(), "GET", "/x"))
                .startsWith("HTTP/1.1 102 ")
                .containsSubsequence("HTTP/1.1 103 ", "</a.css>", "\r\n\r\nHTTP/1.1 200 ", "\r\n\r\ndone");
        assertThat(RawClient.ask(sidecar.port(), "GET /x HTTP/1.0\r\n\r\n"))
                .as("to who knows none")
                .startsWith("HTTP/1.0 200 ")
                .endsWith("\r\n\r\ndone");
    }

    @Test
    void earlyHintsOfHttp2AreForwarded() throws Exception {
        try (Origin http2 = new Origin();
                Sidecar before = sidecar(http2.port(), SidecarConfig.AppProtocol.H2c)) {
            http2.answer("/x", request -> request.response()
                    .writeEarlyHints(MultiMap.caseInsensitiveMultiMap().add("link", "</a.css>"))
                    .onComplete(sent -> request.response().end("done")));
            assertThat(RawClient.ask(before.port(), "GET", "/x"))
                    .startsWith("HTTP/1.1 103 ")
                    .containsSubsequence("</a.css>", "\r\n\r\nHTTP/1.1 200 ", "\r\n\r\ndone");
        }
    }

    @Test
    void aResponseBeforeTheEndOfTheRequestIsForwarded() throws Exception {
        app.answer("/x", request -> {
            request.write("HTTP/1.1 404 Not Found\r\nConnection: close\r\nContent-Length: 3\r\n\r\nno\n");
            // What it has not read resets the connection.
            request.connection().close();
        });
        for (int size : new int[] {20_000, 200_000, 5_000_000}) {
            for (int i = 0; i < 5; i++) {
                String answer = RawClient.ask(
                        sidecar.port(),
                        "POST /x HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: " + size + "\r\n\r\n"
                                + "a".repeat(size));
                assertThat(answer)
                        .as("%s bytes", size)
                        .startsWith("HTTP/1.1 404")
                        .endsWith("no\n");
            }
        }
    }

    @Test
    void theHeadIsForwardedBeforeTheBody() throws Exception {
        app.answer("/x", request -> {
            request.write("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n");
            request.connection().getInputStream().read();
        });
        try (RawClient client = new RawClient(sidecar.port())) {
            client.send("GET /x HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(client.readTo("\r\n\r\n")).startsWith("HTTP/1.1 200");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 100\r\n\r\n",
                "Content-Length: 100\r\n\r\nhalf",
                "Transfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\n"
            })
    void anAnswerThatBreaksOffEnds(String half) throws Exception {
        app.answer("/x", request -> {
            request.write("HTTP/1.1 200 OK\r\n" + half);
            request.connection().close();
        });
        boolean hasLength = half.startsWith("Content-Length");
        if (!hasLength) {
            assertThatThrownBy(() -> RawClient.ask(sidecar.port(), "GET /x HTTP/1.0\r\nHost: x\r\n\r\n"))
                    .as("an orderly close would end this body")
                    .hasMessage("Connection reset");
        }
        for (String version : hasLength ? new String[] {"1.0", "1.1"} : new String[] {"1.1"}) {
            assertThat(RawClient.ask(sidecar.port(), "GET /x HTTP/" + version + "\r\nHost: x\r\n\r\n"))
                    .startsWith("HTTP/" + version + " 200 OK\r\n")
                    .contains(half.contains("half") ? "half" : "\r\n\r\n");
        }
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + sidecar.port() + "/x"))
                .build();
        assertThatThrownBy(() -> HttpClient.newHttpClient().send(request, BodyHandlers.ofString()))
                .as("of HTTP/2")
                .isInstanceOf(IOException.class);
        URI metrics = URI.create("http://127.0.0.1:" + sidecar.managementPort() + "/metrics");
        eventually("nothing is served any more")
                .until(() -> new String(metrics.toURL().openStream().readAllBytes(), StandardCharsets.UTF_8)
                        .contains("redtier_sidecar_open_requests 0.0"));
    }
}
