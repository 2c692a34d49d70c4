package io.redtier.operator.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.NeedsLinux;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The limits of connections and bodies, on a server with room for two connections and one request. */
@Timeout(120)
class WebhookLimitsTest {

    private static final String REQUEST = "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\n{}";
    private static final String OK = "HTTP/1.1 200 OK";
    private static final String LOCAL = "127.0.0.1";

    private final Vertx vertx = Vertx.vertx();
    private final List<Socket> sockets = new ArrayList<>();
    private int port;

    @BeforeEach
    void start() {
        CallerBudget bytes = new CallerBudget(ReviewExchange.MIN_COST);
        port = vertx.createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
                .connectionHandler(new WebhookConnections(2))
                .requestHandler(request -> {
                    ReviewExchange exchange = new ReviewExchange(request, bytes);
                    exchange.receive(Duration.ofMillis(200)).onSuccess(received -> {
                        if (!request.path().equals("/unanswered")) {
                            exchange.answer(request.path().equals("/large") ? " ".repeat(20_000) : "");
                        }
                    });
                })
                .listen(0, LOCAL)
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        vertx.close();
    }

    @Test
    void aSlowBodyLosesItsConnectionAndItsBytes() throws IOException {
        assertThat(ask(connect(LOCAL), REQUEST.replace("}", ""))).isNull();

        Socket next = connect(LOCAL);
        assertThat(ask(next, REQUEST)).isEqualTo(OK);
        assertThat(ask(next, REQUEST)).isEqualTo(OK);
    }

    @Test
    void largeBodiesAndResponsesAreRejected() throws IOException {
        assertThat(ask(connect(LOCAL), REQUEST.replace("2", "3145729"))).contains("413");
        assertThat(ask(connect(LOCAL), REQUEST.replace(" / ", " /large "))).contains("429");
    }

    @Test
    void pipeliningClosesTheConnection() throws IOException {
        assertThat(ask(connect(LOCAL), REQUEST.replace(" / ", " /unanswered ") + REQUEST))
                .isNull();
    }

    @Test
    @NeedsLinux
    void theCallerWithTheMostConnectionsMakesRoom() throws IOException {
        Socket oldest = connect("127.0.0.9");
        assertThat(ask(oldest, REQUEST)).isEqualTo(OK);
        assertThat(ask(connect("127.0.0.9"), REQUEST)).isEqualTo(OK);
        assertThat(ask(connect("127.0.0.9"), "")).isNull();

        assertThat(ask(connect(LOCAL), REQUEST)).isEqualTo(OK);
        assertThat(ask(oldest, "")).isNull();
    }

    private Socket connect(String from) throws IOException {
        Socket socket = new Socket(LOCAL, port, InetAddress.getByName(from), 0);
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        return socket;
    }

    /** Returns the status line, or null if the server closes the connection. */
    private static String ask(Socket socket, String request) throws IOException {
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        BufferedReader reader =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        List<String> head = reader.lines().takeWhile(line -> !line.isEmpty()).toList();
        return head.isEmpty() ? null : head.get(0);
    }
}
