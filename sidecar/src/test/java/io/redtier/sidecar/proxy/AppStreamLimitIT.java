package io.redtier.sidecar.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.config.SidecarConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The number of streams on each connection to an HTTP/2 app. */
class AppStreamLimitIT {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void stop() throws Exception {
        get(vertx.close());
    }

    /** The app sends a raw SETTINGS frame, because a Vert.x server always announces a limit. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"no limit, 000000040000000000, 1", "100 streams, 000006040000000000000300000064, 3"})
    void appliesOnlyTheLimitThatTheAppAnnounces(String limit, String settings, int expected) throws Exception {
        int port = get(vertx.createNetServer()
                        .connectHandler(socket -> socket.handler(ignored -> {})
                                .write(Buffer.buffer(HexFormat.of().parseHex(settings))))
                        .listen(0, "127.0.0.1"))
                .actualPort();
        SidecarConfig config = new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                port,
                SidecarConfig.AppProtocol.H2c,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ofSeconds(1),
                "",
                null);
        AppConnections connections = new AppConnections(vertx, config, new ConnectionReuse(), null, opened -> {});

        Set<HttpConnection> used = new HashSet<>();
        for (int stream = 0; stream < 250; stream++) {
            used.add(get(connections
                    .pooled()
                    .unbound()
                    .request(HttpMethod.POST, port, "127.0.0.1", "/")
                    .compose(request -> request.setChunked(true).writeHead().map(request.connection()))));
        }

        assertThat(used).as("connections with %s", limit).hasSize(expected);
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
