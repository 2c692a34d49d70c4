package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static io.redtier.sidecar.SidecarProcess.call;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What clients leave in the sidecar counts in its memory budget. */
@Timeout(300)
class ClientBacklogsIT {
    private static final String RESERVED = "memory_reserved_bytes";
    private static final String HTTP2 = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(4, 0, 0, "");
    private static SidecarProcess sidecar;
    private final List<Socket> clients = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        sidecar = new SidecarProcess(directory);
        sidecar.origin.answer("/ok", request -> request.response().end());
        sidecar.origin.answer("/never", request -> {});
        sidecar.origin.answer("/large", request -> request.response().end("x".repeat(300_000)));
    }

    @AfterAll
    static void stop() {
        sidecar.close();
    }

    @AfterEach
    void releasesAllMemory() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
        SidecarProcess.beforeTimeout().until(() -> sidecar.metric(RESERVED), value -> value == 0);
        assertThat(call(sidecar.port, "GET /ok", "")).startsWith("HTTP/1.1 200");
    }

    @Test
    void closesOnlyAPipelineThatDoesNotFit() throws IOException {
        Socket served = send(open(), get("/ok", "").repeat(99) + get("/ok", "Connection: close\r\n"));
        assertThat(new String(served.getInputStream().readAllBytes(), ISO_8859_1).lines())
                .filteredOn("HTTP/1.1 200 OK"::equals)
                .hasSize(100);

        assertThat(read(send(open(), get("/never", "").repeat(6000)))).isEqualTo(-1);
    }

    @Test
    void countsAWriteWhoseClientHasLeft() throws IOException {
        CompletableFuture<HttpServerRequest> write = new CompletableFuture<>();
        sidecar.origin.answer("/pages/1", write::complete);
        Socket client = send(open(), "POST /pages/1 HTTP/1.1\r\nHost: shop\r\nContent-Length: 0\r\n\r\n");
        patiently().until(() -> write.isDone() && sidecar.metric("open_requests") == 1);

        client.close();

        patiently().until(() -> sidecar.metric("open_requests") == 0 && sidecar.metric(RESERVED) > 0);
        write.join().response().end();
    }

    @Test
    void countsALeaseOfTheLocalApiUntilItExpires() throws IOException {
        for (int i = 0; i < 20; i++) {
            String read = "GET /v1/caches/values/keys/" + "k".repeat(1000) + i;
            patiently().until(() -> call(sidecar.apiPort, read, ""), value -> value.contains("\"lease\""));
        }

        assertThat(sidecar.metric(RESERVED)).isGreaterThan(40_000);
    }

    @Test
    void resetsHttp2StreamsThatAreNotRead() throws IOException {
        for (int i = 0; i < 4; i++) {
            Socket client = send(open(), HTTP2);
            for (int stream = 1; stream < 200; stream += 2) {
                // GET http://shop/large, in HPACK.
                send(client, frame(1, 5, stream, "\202\206\4\6/large\1\4shop"));
            }
        }

        SidecarProcess.beforeTimeout().until(() -> sidecar.metric("shed_total{limit=\"stalled\""), value -> value > 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void idleConnectionsThatHaveGrownLeaveRoomForRequests(boolean http2) throws IOException {
        Socket first = open();
        for (int i = 0; i < (http2 ? 2200 : 1200); i++) {
            open();
        }
        String cookie = "Cache-Control: only-if-cached\r\nCookie: a=" + "c".repeat(17_000) + "\r\n";
        for (Socket client : clients.subList(1, clients.size())) {
            read(send(client, http2 ? HTTP2 : get("/pages/2", cookie)));
        }
        patiently().until(() -> sidecar.metric("open_requests"), value -> value == 0);

        assertThat(ApiWorld.status(send(first, get("/ok", "")))).isEqualTo(200);
    }

    private static String get(String path, String headers) {
        return "GET " + path + " HTTP/1.1\r\nHost: shop\r\n" + headers + "\r\n";
    }

    private static String frame(int type, int flags, int stream, String payload) {
        ByteBuffer head = ByteBuffer.allocate(9)
                .putInt((payload.length() << 8) | type)
                .put((byte) flags)
                .putInt(stream);
        return new String(head.array(), ISO_8859_1) + payload;
    }

    private Socket open() throws IOException {
        Socket client = new Socket("127.0.0.1", sidecar.port);
        client.setSoTimeout(20_000);
        clients.add(client);
        return client;
    }

    private static Socket send(Socket client, String text) throws IOException {
        try {
            client.getOutputStream().write(text.getBytes(ISO_8859_1));
        } catch (SocketException shed) {
            client.close();
        }
        return client;
    }

    private static int read(Socket client) throws IOException {
        try {
            return client.getInputStream().read();
        } catch (SocketException shed) {
            return -1;
        }
    }
}
