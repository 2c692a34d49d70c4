package io.redtier.sidecar.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.KeptClients;
import io.redtier.sidecar.Sidecar;
import io.redtier.sidecar.TestApp;
import io.redtier.sidecar.config.SidecarConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Streaming and gRPC, with an app of HTTP/1.1 and one of HTTP/2. */
@Timeout(180)
class ResponseStreamingIT {
    /** More than the connections on the way hold for a stream. */
    private static final int ALL = 1 << 20;

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = HttpClient.newHttpClient();
    private final TestApp app = new TestApp();

    @AfterEach
    void stop() throws Exception {
        get(vertx.close());
        app.close();
    }

    @Test
    void clientsMaySpeakHttp2ToAnAppThatDoesNot() throws Exception {
        try (Sidecar sidecar = sidecar(app.port(), SidecarConfig.AppProtocol.Http1)) {
            HttpResponse<String> response = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_2)
                    .build()
                    .send(request(sidecar, "/x"), BodyHandlers.ofString());
            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
        }
    }

    @Test
    void streamsResponsesBeforeTheirEnd() throws Exception {
        try (Sidecar sidecar = sidecar(app.port(), SidecarConfig.AppProtocol.Http1)) {
            assertThat(open(sidecar, "/silence").statusCode())
                    .as("status of a stream that has nothing yet")
                    .isEqualTo(200);
            byte[] first = new byte["data: first\n\n".length()];
            try (InputStream body = open(sidecar, "/events").body()) {
                assertThat(body.readNBytes(first, 0, first.length)).isEqualTo(first.length);
            }
            assertThat(new String(first, StandardCharsets.UTF_8)).isEqualTo("data: first\n\n");
        }
    }

    @Test
    void carriesCallsOfGrpcBothWaysAtOnce() throws Exception {
        try (Sidecar sidecar = sidecar(grpcServer().actualPort(), SidecarConfig.AppProtocol.H2c)) {
            Call first = new Call(sidecar, "/shop.Orders/Watch");
            // The app allows one stream on a connection.
            Call second = new Call(sidecar, "/shop.Orders/Watch");
            assertThat(second.ask("one")).isEqualTo("echo one");
            assertThat(first.ask("two")).isEqualTo("echo two");
            assertThat(first.ask("three")).isEqualTo("echo three");

            for (Call call : new Call[] {first, second}) {
                get(call.request.end());
                get(call.end);
                assertThat(call.answer.getTrailer("grpc-status")).isEqualTo("0");
                assertThat(call.answer.getTrailer("grpc-message")).isEqualTo("done");
            }
        }
    }

    @Test
    void aCallOfGrpcThatFailsAtOnceHasItsStatusInTheHead() throws Exception {
        try (Sidecar sidecar = sidecar(grpcServer().actualPort(), SidecarConfig.AppProtocol.H2c)) {
            Call call = new Call(sidecar, "/shop.Orders/None");
            get(call.end);
            assertThat(call.answer.getHeader("grpc-status")).isEqualTo("12");
            assertThat(call.answer.trailers()).isEmpty();
        }
    }

    @Test
    void largeMessagesOfGrpcPass() throws Exception {
        try (Sidecar sidecar = sidecar(grpcServer().actualPort(), SidecarConfig.AppProtocol.H2c)) {
            // More than the windows of all connections on the way hold together.
            Buffer message = Buffer.buffer(new byte[8 << 20]);
            Buffer answer = get(call(sidecar, "/shop.Orders/Sum")
                    .compose(request -> request.send(message))
                    .compose(HttpClientResponse::body));
            assertThat(answer.toString()).isEqualTo(Integer.toString(message.length()));
        }
    }

    @Test
    void aSlowStreamDelaysNoOther() throws Exception {
        try (Sidecar sidecar = sidecar(grpcServer(100).actualPort(), SidecarConfig.AppProtocol.H2c)) {
            for (int i = 0; i < 10; i++) {
                HttpClientResponse unread = get(call(sidecar, "/shop.Orders/All")
                        .compose(request -> request.send().onSuccess(HttpClientResponse::pause)));
                assertThat(unread.statusCode()).isEqualTo(200);
            }
            Buffer all = get(call(sidecar, "/shop.Orders/All")
                    .compose(HttpClientRequest::send)
                    .compose(HttpClientResponse::body));
            assertThat(all.length()).isEqualTo(ALL);
        }
    }

    @Test
    void aRequestWithoutABodyIsNoneOfGrpc() throws Exception {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream err = System.err;
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try (Sidecar sidecar = sidecar(grpcServer().actualPort(), SidecarConfig.AppProtocol.H2c)) {
            HttpClientResponse answer = get(KeptClients.keep(vertx.createHttpClient())
                    .request(HttpMethod.POST, sidecar.port(), "127.0.0.1", "/shop.Orders/Sum")
                    .compose(request -> request.putHeader("te", "trailers").send()));
            assertThat(answer.statusCode()).isEqualTo(200);
        } finally {
            System.setErr(err);
        }
        assertThat(log.toString(StandardCharsets.UTF_8))
                .contains("listening on")
                .doesNotContain("Exception");
    }

    @Test
    void aPostOfHttp2ThatTheAppDropsGetsAResponse() throws Exception {
        HttpServer dropping = get(vertx.createHttpServer()
                .requestHandler(request ->
                        request.body().onSuccess(all -> request.connection().close()))
                .listen(0, "127.0.0.1"));
        try (Sidecar sidecar = sidecar(dropping.actualPort(), SidecarConfig.AppProtocol.Http1)) {
            HttpClientResponse answer = get(KeptClients.keep(vertx.createHttpClient(new HttpClientOptions()
                            .setProtocolVersion(HttpVersion.HTTP_2)
                            .setHttp2ClearTextUpgrade(false)))
                    .request(HttpMethod.POST, sidecar.port(), "127.0.0.1", "/orders")
                    .compose(request -> request.send("order")));

            assertThat(answer.statusCode()).isEqualTo(502);
        }
    }

    @Test
    void aGetOfHttp2MayHaveABody() throws Exception {
        try (Sidecar sidecar = sidecar(app.port(), SidecarConfig.AppProtocol.Http1)) {
            Buffer digest = get(KeptClients.keep(vertx.createHttpClient(new HttpClientOptions()
                            .setProtocolVersion(HttpVersion.HTTP_2)
                            .setHttp2ClearTextUpgrade(false)))
                    .request(HttpMethod.GET, sidecar.port(), "127.0.0.1", "/digest")
                    .compose(request -> request.putHeader("content-type", "text/plain")
                            .setChunked(true)
                            .send("abc"))
                    .compose(HttpClientResponse::body));
            assertThat(digest.toString()).startsWith("ba7816bf");
        }
    }

    private HttpServer grpcServer() throws Exception {
        return grpcServer(1);
    }

    /**
     * One of another make, so far as it matters here.
     *
     * @param streams that it allows on a connection
     */
    private HttpServer grpcServer(int streams) throws Exception {
        HttpServerOptions options = new HttpServerOptions();
        options.getInitialSettings().setMaxConcurrentStreams(streams);
        return get(vertx.createHttpServer(options)
                .requestHandler(ResponseStreamingIT::serve)
                .listen(0, "127.0.0.1"));
    }

    private static void serve(HttpServerRequest request) {
        HttpServerResponse response = request.response().putHeader("content-type", "application/grpc");
        // Some servers refuse calls without it.
        if (request.version() != HttpVersion.HTTP_2 || !"trailers".equals(request.getHeader("te"))) {
            response.putHeader("grpc-status", "13").end();
            return;
        }
        response.setChunked(true);
        switch (request.path()) {
            case "/shop.Orders/Watch" -> {
                response.writeHead();
                request.handler(message -> response.write(Buffer.buffer("echo ").appendBuffer(message)));
                request.endHandler(nothing -> response.putTrailer("grpc-status", "0")
                        .putTrailer("grpc-message", "done")
                        .end());
            }
            case "/shop.Orders/Sum" ->
                request.body().onSuccess(body -> response.putTrailer("grpc-status", "0")
                        .end(Integer.toString(body.length())));
            case "/shop.Orders/All" -> response.end(Buffer.buffer(new byte[ALL]));
            default -> response.putHeader("grpc-status", "12").end();
        }
    }

    private Future<HttpClientRequest> call(Sidecar sidecar, String path) {
        return KeptClients.keep(vertx.createHttpClient(new HttpClientOptions()
                        .setProtocolVersion(HttpVersion.HTTP_2)
                        .setHttp2ClearTextUpgrade(false)))
                .request(HttpMethod.POST, sidecar.port(), "127.0.0.1", path)
                .map(request -> request.putHeader("content-type", "application/grpc")
                        .putHeader("te", "trailers")
                        .setChunked(true));
    }

    /** A call whose client says nothing before the server has answered its head. */
    private final class Call {
        final HttpClientRequest request;
        final HttpClientResponse answer;
        final Future<Void> end;
        private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();

        Call(Sidecar sidecar, String path) throws Exception {
            request = get(call(sidecar, path));
            Future<HttpClientResponse> head =
                    request.response().onSuccess(found -> found.handler(message -> messages.add(message.toString())));
            get(request.writeHead());
            answer = get(head);
            end = answer.end();
        }

        String ask(String message) throws Exception {
            get(request.write(message));
            return messages.poll(30, TimeUnit.SECONDS);
        }
    }

    private HttpResponse<InputStream> open(Sidecar sidecar, String path) throws IOException, InterruptedException {
        return client.send(request(sidecar, path), BodyHandlers.ofInputStream());
    }

    private static HttpRequest request(Sidecar sidecar, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + sidecar.port() + path))
                .timeout(Duration.ofSeconds(30))
                .build();
    }

    private static Sidecar sidecar(int appPort, SidecarConfig.AppProtocol protocol) {
        Sidecar sidecar = new Sidecar(new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                appPort,
                protocol,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ofSeconds(1),
                "",
                null));
        sidecar.start();
        return sidecar;
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
}
