package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.Redtier;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.sidecar.proxy.LoadLimits;
import io.redtier.testredis.Waits;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.streams.WriteStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The sidecar sheds load at each of its limits, and serves again when the load is gone. */
@Timeout(300)
class LoadSheddingIT {
    private static final Buffer PART = Buffer.buffer(new byte[32 << 10]);

    private final Vertx vertx = Vertx.vertx();
    private final List<Socket> clients = new ArrayList<>();
    private final List<HttpServerRequest> held = new CopyOnWriteArrayList<>();
    private final List<String> aborted = new CopyOnWriteArrayList<>();
    private Sidecar sidecar;

    @AfterEach
    void stop() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
        vertx.close().toCompletionStage().toCompletableFuture().join();
        sidecar.close();
    }

    @Test
    void answers503WhileTooManyRequestsAreInFlight() throws IOException {
        start(new LoadLimits(100, 2, 100, 100));
        Socket first = send("/hold");
        eventually().until(held::size, size -> size == 1);
        send("/hold");
        eventually().until(held::size, size -> size == 2);

        assertThat(head(send("/"))).contains(" 503 ").containsIgnoringCase("retry-after: 1");

        held.get(0).response().end();
        assertThat(head(first)).contains(" 200 ");
        eventually().until(() -> head(send("/")), value -> value.contains(" 200 "));
    }

    @Test
    void closesConnectionsAboveTheLimit() throws IOException {
        start(new LoadLimits(1, 100, 100, 100));
        Socket first = send("/");
        assertThat(head(first)).contains(" 200 ");

        assertThat(head(send("/"))).isEmpty();

        first.close();
        eventually().until(() -> head(send("/")), value -> value.contains(" 200 "));
    }

    @Test
    void closesClientsThatDoNotReadUntilTheRestFit() throws IOException {
        start(new LoadLimits(100, 100, 2, 100));
        for (int i = 0; i < 5; i++) {
            send("/endless");
        }

        eventually().during(Duration.ofSeconds(1)).until(aborted::size, size -> size == 3);

        assertThat(head(send("/"))).contains(" 200 ");
        assertThat(aborted).hasSize(3);
    }

    @Test
    void closesNewUploadsWhileTooManyWaitForTheApp() throws IOException {
        start(new LoadLimits(10_000, 10_000, 10_000, 2));
        HttpClient client = KeptClients.keep(vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(10_000)));

        // Ends before the timeout of unfinished requests, which would also close an upload.
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    client.request(HttpMethod.POST, sidecar.port(), "127.0.0.1", "/hold")
                            .onSuccess(upload -> {
                                upload.connection().closeHandler(closed -> aborted.add("upload"));
                                fill(upload.setChunked(true));
                            });
                    return !aborted.isEmpty();
                });

        assertThat(held).hasSizeGreaterThanOrEqualTo(2);
        assertThat(head(send("/"))).contains(" 200 ");
    }

    private void start(LoadLimits limits) {
        int port = vertx.createHttpServer()
                .requestHandler(this::serve)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
        SidecarConfig config = new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                port,
                SidecarConfig.AppProtocol.Http1,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ZERO,
                "",
                null);
        sidecar = new Sidecar(config, Redtier.builder(), limits);
        sidecar.start();
    }

    private void serve(HttpServerRequest request) {
        switch (request.path()) {
            case "/hold" -> held.add(request.pause());
            case "/endless" -> fill(request.response().setChunked(true).closeHandler(closed -> aborted.add("client")));
            default -> request.response().end();
        }
    }

    private void fill(WriteStream<Buffer> stream) {
        stream.write(PART).onSuccess(written -> vertx.runOnContext(next -> fill(stream)));
    }

    private Socket send(String path) throws IOException {
        Socket client = new Socket("127.0.0.1", sidecar.port());
        clients.add(client);
        client.setSoTimeout((int) Waits.LIMIT.toMillis());
        client.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nHost: app\r\n\r\n").getBytes(US_ASCII));
        return client;
    }

    /** Returns the status line and headers; empty if the connection was closed or reset first. */
    private static String head(Socket client) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
        StringBuilder head = new StringBuilder();
        try {
            for (String line = lines.readLine(); line != null && !line.isEmpty(); line = lines.readLine()) {
                head.append(line).append('\n');
            }
        } catch (SocketException reset) {
            return "";
        }
        return head.toString();
    }
}
