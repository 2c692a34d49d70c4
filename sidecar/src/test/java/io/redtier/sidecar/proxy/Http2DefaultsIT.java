package io.redtier.sidecar.proxy;

import static io.redtier.sidecar.KeptClients.keep;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.Sidecar;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.sidecar.config.SidecarConfig.AppProtocol;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What clients and apps see of HTTP/2 must not follow the defaults of Vert.x, which change between its versions. */
class Http2DefaultsIT {
    private final Vertx vertx = Vertx.vertx();
    private final CompletableFuture<HttpServerRequest> forwarded = new CompletableFuture<>();
    private Sidecar sidecar;

    @AfterEach
    void stop() throws Exception {
        get(vertx.close());
        sidecar.close();
    }

    @Test
    void bothSidesGetTheWindowThatTheMemoryBudgetAssumes() throws Exception {
        HttpConnection client = sendGet(AppProtocol.H2c).request().connection();

        Http2Settings forClients = (Http2Settings) client.remoteSettings();
        Http2Settings forTheApp = (Http2Settings) forwarded.get().connection().remoteSettings();
        assertThat(forClients.getInitialWindowSize()).isEqualTo(65_535);
        assertThat(forClients.getMaxConcurrentStreams()).isEqualTo(100);
        assertThat(forClients.getMaxHeaderListSize()).isGreaterThan(Http2Settings.DEFAULT_MAX_HEADER_LIST_SIZE);
        assertThat(forTheApp.getInitialWindowSize()).isEqualTo(65_535);
    }

    @Test
    void aGetReachesAnAppOfHttp1WithoutABody() throws Exception {
        sendGet(AppProtocol.Http1);

        assertThat(forwarded.get().getHeader("Transfer-Encoding")).isNull();
        assertThat(forwarded.get().getHeader("Content-Length")).isNull();
    }

    private HttpClientResponse sendGet(AppProtocol protocol) throws Exception {
        HttpServer app = get(vertx.createHttpServer()
                .requestHandler(request -> {
                    forwarded.complete(request);
                    request.response().end();
                })
                .listen(0, "127.0.0.1"));
        sidecar = new Sidecar(new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                app.actualPort(),
                protocol,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ofSeconds(1),
                "",
                null));
        sidecar.start();
        HttpClientResponse response = get(keep(vertx.createHttpClient(new HttpClientOptions()
                        .setProtocolVersion(HttpVersion.HTTP_2)
                        .setHttp2ClearTextUpgrade(false)))
                .request(HttpMethod.GET, sidecar.port(), "127.0.0.1", "/")
                .compose(HttpClientRequest::send));
        assertThat(response.statusCode()).isEqualTo(200);
        return response;
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
