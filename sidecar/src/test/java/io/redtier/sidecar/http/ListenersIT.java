package io.redtier.sidecar.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class ListenersIT {
    @Test
    void namesThePortThatIsInUse() throws IOException {
        Vertx vertx = Vertx.vertx();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            HttpServer server = vertx.createHttpServer().requestHandler(request -> {});
            assertThatThrownBy(() -> Listeners.listen(
                                    server,
                                    taken.getLocalPort(),
                                    taken.getInetAddress().getHostAddress())
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join())
                    .hasMessageContaining("port " + taken.getLocalPort());
        } finally {
            vertx.close();
        }
    }
}
