package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A connection to the app serves the next request while the sidecar is still sending the previous response. */
class SharedConnectionIT {

    @Test
    void aClientThatDisconnectsDoesNotFailTheNextRequestOnTheConnection(@TempDir Path directory) throws Exception {
        Vertx vertx = Vertx.vertx();
        CachingWorld world = new CachingWorld(directory, Map.of());
        try {
            CompletableFuture<HttpServerRequest> payment = new CompletableFuture<>();
            world.origin.answer("/page", request -> request.response().end("x".repeat(2000)));
            world.origin.answer("/pay", payment::complete);
            // With this flow control window, the body of the first response stays in the sidecar.
            HttpClient client = KeptClients.keep(vertx.createHttpClient(new HttpClientOptions()
                    .setDefaultHost(world.uri("/").getHost())
                    .setDefaultPort(world.uri("/").getPort())
                    .setProtocolVersion(HttpVersion.HTTP_2)
                    .setHttp2ClearTextUpgrade(false)
                    .setInitialSettings(new Http2Settings().setInitialWindowSize(10))));
            HttpClientResponse page = get(client.request(HttpMethod.GET, "/page")
                    .compose(request -> request.send().map(HttpClientResponse::pause)));
            Future<HttpClientResponse> paid =
                    client.request(HttpMethod.POST, "/pay").compose(HttpClientRequest::send);
            HttpServerRequest waiting = payment.get(30, TimeUnit.SECONDS);

            page.request().reset();
            eventually("the first request has ended")
                    .until(() -> !world.management("/metrics").contains("redtier_sidecar_open_requests 2.0"));
            waiting.response().setStatusCode(204).end();

            assertThat(get(paid).statusCode()).isEqualTo(204);
            eventually("no request is open")
                    .until(() -> world.management("/metrics").contains("redtier_sidecar_open_requests 0.0"));
        } finally {
            get(vertx.close());
            world.close();
        }
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
}
