package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redtier.sidecar.config.SidecarConfig;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The sidecar with its default addresses, between an IPv6 client and an app that listens on one IP family. */
@Timeout(120)
class Ipv6IT {

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AfterEach
    void stop() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void reachesTheAppOnEitherLoopbackAddress() throws Exception {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null, "no IPv6 loopback address");
        HttpServer app = startApp("::1", 0);
        int port = app.actualPort();
        try (Sidecar sidecar = new Sidecar(SidecarConfig.from(Map.of(
                "REDTIER_APP_PORT", String.valueOf(port),
                "REDTIER_LISTEN_PORT", "0",
                "REDTIER_MANAGEMENT_PORT", "0",
                "REDTIER_DRAIN", "1s")))) {
            sidecar.start();
            assertThat(post(sidecar).body()).isEqualTo("::1 got order from 0:0:0:0:0:0:0:1");

            app.close().toCompletionStage().toCompletableFuture().join();
            assertThat(post(sidecar).statusCode()).isEqualTo(502);

            startApp("127.0.0.1", port);
            assertThat(post(sidecar).body()).isEqualTo("127.0.0.1 got order from 0:0:0:0:0:0:0:1");
        }
    }

    private HttpServer startApp(String host, int port) {
        return vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> request.response()
                        .putHeader("Connection", "close")
                        .end(host + " got " + body + " from " + request.getHeader("X-Forwarded-For"))))
                .listen(port, host)
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    private HttpResponse<String> post(Sidecar sidecar) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create("http://[::1]:" + sidecar.port() + "/orders"))
                        .POST(BodyPublishers.ofString("order"))
                        .build(),
                BodyHandlers.ofString());
    }
}
