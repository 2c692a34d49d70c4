package io.redtier.devcluster.client;

import static io.redtier.testredis.Waits.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LostConnectionsTest {

    @Test
    void aRequestWhoseConnectionEndsIsSentAgain() throws Exception {
        Vertx vertx = Vertx.vertx();
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = vertx.createHttpServer()
                .requestHandler(request -> {
                    if (requests.incrementAndGet() == 2) {
                        request.connection().close();
                        return;
                    }
                    request.response()
                            .putHeader("Content-Type", "application/json")
                            .end(
                                    "{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\": {\"name\": \"shop\"}}");
                })
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + server.actualPort())
                .build();
        try (KubernetesClient client = new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientFactory(new LostConnections())
                .build()) {
            for (int i = 0; i < 3; i++) {
                assertThat(client.namespaces().withName("shop").get())
                        .extracting(namespace -> namespace.getMetadata().getName())
                        .isEqualTo("shop");
            }
            assertThat(requests).hasValue(4);
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
    }
}
