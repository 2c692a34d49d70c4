package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.config.SidecarConfig;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** HTTP conformance of the proxy. */
@Timeout(180)
class MannersIT {
    private static final TestApp APP = new TestApp();
    private static Sidecar sidecar;

    @BeforeAll
    static void start() {
        sidecar = sidecar(SidecarConfig.AppProtocol.Http1);
    }

    private static Sidecar sidecar(SidecarConfig.AppProtocol protocol) {
        Sidecar started = new Sidecar(new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                APP.port(),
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

    @AfterAll
    static void stop() {
        sidecar.close();
        APP.close();
    }

    @Test
    void requestsWithoutExactlyOneHostAreRefused() throws Exception {
        for (String hosts : List.of("", "Host: a\r\nHost: b\r\n", "Host: a\r\nHost: a\r\n")) {
            assertThat(ask("GET / HTTP/1.1\r\n" + hosts + "Connection: close\r\n\r\n"))
                    .as(hosts)
                    .startsWith("HTTP/1.1 400")
                    .contains("Host");
        }
        assertThat(ask("GET / HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.0 200");
        assertThat(ask("GET / HTTP/1.1\r\nHost: my_app.shop:8080\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 200")
                .contains("my_app.shop:8080");
    }

    @Test
    void hopByHopHeadersAreRemoved() throws Exception {
        String seen = ask("GET / HTTP/1.1\r\nHost: x\r\nConnection: close, X-Hop\r\nX-Hop: 1\r\nX-End: 1\r\n"
                + "Proxy-Connection: keep-alive\r\n\r\n");
        assertThat(seen).startsWith("HTTP/1.1 200").contains("X-End").doesNotContain("X-Hop", "Proxy-Connection");
    }

    @Test
    void expectContinueIsAnswered() throws Exception {
        try (RawClient client = new RawClient(sidecar.port())) {
            client.send("POST /digest HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nContent-Length: 3\r\n\r\n");
            assertThat(client.readTo("\r\n\r\n")).startsWith("HTTP/1.1 100 ");
            client.send("abc");
            assertThat(client.readTo("20015ad")).startsWith("HTTP/1.1 200 ").doesNotContain("connection: close");
            client.send("GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
            assertThat(client.readAll()).startsWith("HTTP/1.1 200 ");
        }
    }

    @ParameterizedTest
    @EnumSource
    void getsOfHttp2LogNothing(SidecarConfig.AppProtocol protocol) throws Exception {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream err = System.err;
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try (Sidecar logged = sidecar(protocol)) {
            HttpClient client = HttpClient.newHttpClient();
            for (String path : List.of("/a", "/b")) {
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + logged.port() + path))
                        .build();
                assertThat(client.send(request, BodyHandlers.ofString()).statusCode())
                        .isEqualTo(200);
            }
            try (RawClient changing = new RawClient(logged.port())) {
                changing.send("GET /c HTTP/1.1\r\nHost: x\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n"
                        + "HTTP2-Settings: AAMAAABkAAQCAAAAAAIAAAAA\r\n\r\n");
                assertThat(changing.readTo("\r\n\r\n")).startsWith("HTTP/1.1 101 ");
                // The preface, and settings that are all as usual.
                changing.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + "\0\0\0\4\0\0\0\0\0");
                assertThat(changing.readTo("\"uri\":\"/c\"")).endsWith("\"/c\"");
            }
        } finally {
            System.setErr(err);
        }
        assertThat(log.toString(StandardCharsets.UTF_8))
                .contains("listening on")
                .doesNotContain("ERROR", "Exception");
    }

    private static String ask(String request) throws Exception {
        return RawClient.ask(sidecar.port(), request);
    }
}
