package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.testredis.Slow;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocket;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Backpressure: writers wait for slow readers, so that the sidecar buffers little. */
@Timeout(300)
class SlowReadersIT {
    /** More than the system itself holds for all connections on the way. */
    private static final long SIZE = 96 << 20;

    private static final Buffer PART = Buffer.buffer(new byte[32 << 10]);

    private final Vertx vertx = Vertx.vertx();
    private final CompletableFuture<HttpServerRequest> upload = new CompletableFuture<>();
    private final CompletableFuture<ServerWebSocket> socket = new CompletableFuture<>();
    private final Writer writer = new Writer();
    private Sidecar sidecar;

    @BeforeEach
    void start() throws Exception {
        HttpServer app = get(vertx.createHttpServer()
                .webSocketHandler(opened -> {
                    if (opened.path().equals("/read")) {
                        socket.complete(opened.pause());
                    } else {
                        writer.fill(opened);
                    }
                })
                .requestHandler(request -> {
                    if (request.method().equals(HttpMethod.POST)) {
                        upload.complete(request.pause());
                    } else {
                        writer.fill(request.response().setChunked(true));
                    }
                })
                .listen(0, "127.0.0.1"));
        sidecar = new Sidecar(new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                app.actualPort(),
                SidecarConfig.AppProtocol.Http1,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ofSeconds(1),
                "",
                null));
        sidecar.start();
    }

    @AfterEach
    void stop() throws Exception {
        get(vertx.close());
        sidecar.close();
    }

    @Test
    void answers() throws Exception {
        HttpClientResponse answer =
                get(request(HttpMethod.GET).compose(request -> request.send().onSuccess(HttpClientResponse::pause)));
        writer.awaitStop();
        assertThat(count(answer)).isEqualTo(SIZE);
    }

    @Test
    @Slow
    void answersToHttp10() throws Exception {
        try (Socket client = new Socket("127.0.0.1", sidecar.port())) {
            client.setSoTimeout(30_000);
            client.getOutputStream()
                    .write("GET / HTTP/1.0\r\nConnection: keep-alive\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            writer.awaitStop();
            InputStream in = client.getInputStream();
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) in.read());
            }
            assertThat(head.toString())
                    .startsWith("HTTP/1.0 200")
                    .containsIgnoringCase("connection: close")
                    .doesNotContainIgnoringCase("transfer-encoding");
            assertThat(in.transferTo(java.io.OutputStream.nullOutputStream())).isEqualTo(SIZE);
        }
    }

    @Test
    void requests() throws Exception {
        request(HttpMethod.POST).onSuccess(request -> writer.fill(request.setChunked(true)));
        HttpServerRequest taken = upload.get(30, TimeUnit.SECONDS);
        writer.awaitStop();
        assertThat(count(taken)).isEqualTo(SIZE);
    }

    @Test
    void whatTheAppWritesToAWebSocket() throws Exception {
        WebSocket client = get(KeptClients.keep(vertx.createWebSocketClient())
                .connect(sidecar.port(), "127.0.0.1", "/write")
                .onSuccess(WebSocket::pause));
        writer.awaitStop();
        assertThat(count(client)).isEqualTo(SIZE);
    }

    @Test
    @Slow
    void whatAClientWritesToAWebSocketArrives() throws Exception {
        KeptClients.keep(vertx.createWebSocketClient())
                .connect(sidecar.port(), "127.0.0.1", "/read")
                .onSuccess(writer::fill);
        ServerWebSocket app = socket.get(30, TimeUnit.SECONDS);
        assertThat(count(app)).isEqualTo(SIZE);
        assertThat(app.headers().get("X-Forwarded-For")).isEqualTo("127.0.0.1");
    }

    private Future<HttpClientRequest> request(HttpMethod method) {
        return KeptClients.keep(vertx.createHttpClient()).request(method, sidecar.port(), "127.0.0.1", "/");
    }

    /** Reads to the end. */
    private static long count(ReadStream<Buffer> paused) throws Exception {
        AtomicLong read = new AtomicLong();
        CompletableFuture<Long> end = new CompletableFuture<>();
        paused.handler(part -> read.addAndGet(part.length()));
        paused.endHandler(nothing -> end.complete(read.get()));
        paused.exceptionHandler(end::completeExceptionally);
        paused.resume();
        return end.get(60, TimeUnit.SECONDS);
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    /** Writes {@link #SIZE} bytes as fast as they are taken. */
    private static final class Writer {
        private final AtomicLong written = new AtomicLong();

        void fill(WriteStream<Buffer> stream) {
            while (written.get() < SIZE) {
                if (stream.writeQueueFull()) {
                    stream.drainHandler(room -> fill(stream));
                    return;
                }
                stream.write(PART);
                written.addAndGet(PART.length());
            }
            stream.end();
        }

        void awaitStop() {
            AtomicLong before = new AtomicLong();
            eventually("no more is taken, or all")
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> written.get() > 0 && before.getAndSet(written.get()) == written.get());
            assertThat(written.get()).as("written before anything was read").isLessThan(SIZE);
        }
    }
}
