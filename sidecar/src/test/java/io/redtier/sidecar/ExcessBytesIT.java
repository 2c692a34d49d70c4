package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.config.SidecarConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Bytes that an app sends beyond its response reach no client, least of all the next one. */
@Timeout(180)
class ExcessBytesIT {
    /** The beginning of an answer, which whatever comes next on the connection would complete. */
    private static final String EXCESS = "HTTP/1.1 200 OK\r\nX-Theirs: ";

    private static final String POST =
            "POST /wrong HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: 4\r\n\r\nbody";
    private static final String ANSWER = "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nmine";

    /** Each event loop has its own pool. With one, the next request is offered the connection with the excess bytes. */
    private static final int ONE_POOL = 1;

    private RawApp app;
    private Sidecar sidecar;

    enum Kind {
        COUNTED("GET", ANSWER, 200),
        CHUNKED("GET", "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nmine\r\n0\r\n\r\n", 200),
        EMPTY("GET", "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n", 200),
        HTTP_1_0("GET", "HTTP/1.0 200 OK\r\nConnection: keep-alive\r\nContent-Length: 4\r\n\r\nmine", 200),
        HEAD("HEAD", "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\n", 200),
        HEAD_AFTER_HINTS("HEAD", "HTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\n", 103),
        NO_CONTENT("GET", "HTTP/1.1 204 No Content\r\n\r\n", 204),
        NOT_MODIFIED("GET", "HTTP/1.1 304 Not Modified\r\nETag: \"a\"\r\n\r\n", 304),
        AFTER_HINTS("GET", "HTTP/1.1 103 Early Hints\r\n\r\n" + ANSWER, 103),
        BEFORE_THE_BODY("POST", ANSWER, 200),
        UNASKED_UPGRADE("GET", "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: x\r\n\r\n", 502);

        final String method;
        final String answer;
        final int status;

        Kind(String method, String answer, int status) {
            this.method = method;
            this.answer = answer;
            this.status = status;
        }
    }

    @BeforeEach
    void create() throws IOException {
        app = new RawApp();
        sidecar = new Sidecar(new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                app.port(),
                SidecarConfig.AppProtocol.Http1,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ofMillis(1),
                "",
                null));
    }

    @AfterEach
    void stop() throws IOException {
        app.close();
        sidecar.close();
    }

    @ParameterizedTest
    @EnumSource
    void excessBytesWithTheResponseReachNobody(Kind kind) throws Exception {
        sidecar.start(ONE_POOL);
        app.answer("/wrong", request -> request.write(kind.answer + EXCESS));
        assertThat(ask(kind)).startsWith("HTTP/1.1 " + kind.status).doesNotContain("Theirs");
        othersGetTheirOwn();
    }

    @ParameterizedTest
    @EnumSource
    void excessBytesAfterTheResponseReachNobody(Kind kind) throws Exception {
        sidecar.start(ONE_POOL);
        CountDownLatch written = new CountDownLatch(1);
        app.answer("/wrong", request -> {
            request.write(kind.answer);
            try {
                request.write(EXCESS);
            } finally {
                written.countDown();
            }
        });
        assertThat(ask(kind)).startsWith("HTTP/1.1 " + kind.status).doesNotContain("Theirs");
        await(written);
        othersGetTheirOwn();
    }

    @Test
    void connectionsAreNotReusedAfterExcessBytes() throws Exception {
        int pools = 2;
        sidecar.start(pools);
        for (int i = 0; i < 2 * pools; i++) {
            assertThat(RawClient.ask(sidecar.port(), "GET", "/a")).endsWith("\r\n\r\n/a");
        }
        assertThat(app.connections()).as("it may keep them before").isEqualTo(pools);
        app.answer("/wrong", request -> request.write(ANSWER + "é"));
        ask(Kind.COUNTED);
        othersGetTheirOwn();
        assertThat(app.connections()).as("no event loop reuses a connection").isEqualTo(pools + 5);
    }

    private String ask(Kind kind) throws IOException {
        return kind.method.equals("POST")
                ? RawClient.ask(sidecar.port(), POST)
                : RawClient.ask(sidecar.port(), kind.method, "/wrong");
    }

    private void othersGetTheirOwn() throws IOException {
        for (int i = 0; i < 5; i++) {
            assertThat(RawClient.ask(sidecar.port(), i == 0 ? "DELETE" : "GET", "/" + i))
                    .startsWith("HTTP/1.1 200")
                    .doesNotContain("Theirs")
                    .endsWith("\r\n\r\n/" + i);
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(60, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
