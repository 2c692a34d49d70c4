package io.redtier.sidecar.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.net.SocketAddress;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AppDialerTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void anAppThatStartsBetweenTwoAttemptsSeesNoLocalClient() {
        int port = vertx.createHttpServer()
                .requestHandler(request -> request.response().end())
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        HttpClient client = vertx.createHttpClient();
        AppRoute fromPod = new AppRoute("10.1.0.5", SocketAddress.inetSocketAddress(port, "127.0.0.1"), false);
        AppRoute local = new AppRoute("::1", SocketAddress.inetSocketAddress(port, "::1"), true);
        List<AppRoute> attempts = new ArrayList<>();

        HttpClientRequest opened = new AppDialer(List.of(fromPod, local))
                .request(route -> {
                    attempts.add(route);
                    return attempts.size() == 1
                            ? Future.failedFuture(new ConnectException())
                            : client.request(HttpMethod.GET, port, "127.0.0.1", "/" + route.source());
                })
                .await();

        assertThat(opened.getURI()).isEqualTo("/10.1.0.5");
        client.close().await();
    }
}
