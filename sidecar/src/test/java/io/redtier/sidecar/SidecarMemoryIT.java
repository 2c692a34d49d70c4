package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static io.redtier.sidecar.SidecarProcess.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.Slow;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** The sidecar stays within the image's memory on a large Kubernetes node. */
@Timeout(300)
class SidecarMemoryIT {
    private static final String COOKIE = "Cookie: a=" + "c".repeat(30_000);
    private static SidecarProcess sidecar;
    private final List<Socket> clients = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        sidecar = new SidecarProcess(directory);
        sidecar.origin.answer("/ok", request -> request.response().end());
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
        SidecarProcess.beforeTimeout().until(() -> sidecar.metric("memory_reserved_bytes"), value -> value == 0);
        assertThat(call(sidecar.port, "GET /ok", "")).startsWith("HTTP/1.1 200");
    }

    @Test
    void eventLoopsAreSizedByTheMemory() throws IOException {
        assertThat(sidecar.jcmd("Thread.print").lines().filter(line -> line.contains("vert.x-eventloop-thread")))
                .hasSizeBetween(2, 3);
    }

    @Test
    void idleConnectionsKeepNoFinishedRequest() throws IOException {
        for (int i = 0; i < 50; i++) {
            assertThat(ApiWorld.status(open(head("/ok") + "\r\n"))).isEqualTo(200);
        }

        String objects = sidecar.jcmd("GC.class_histogram");

        assertThat(objects).contains("Http1ServerConnection");
        // Ten or more instances.
        assertThat(objects.lines())
                .noneMatch(line -> line.matches(".*: +\\d{2,} +\\d+ +\\S+(Http1ServerRequest|DefaultHttpRequest)"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shedsConnectionsWithLargeHeads(boolean complete) throws IOException {
        double before = sidecar.metric("shed_total");

        for (int i = 0; i < 1200; i++) {
            open(head("/pages/1") + "Cache-Control: only-if-cached\r\n" + COOKIE + (complete ? "\r\n\r\n" : ""));
        }

        patiently().until(() -> sidecar.metric("shed_total"), value -> value > before);
    }

    @Test
    void stalledClientsGiveWayToHits() throws IOException {
        cachePage("/pages/large", 900_000);

        // Several responses, so that the kernel cannot buffer all of them.
        for (int i = 0; i < 25; i++) {
            open((head("/pages/large") + "\r\n").repeat(8));
        }

        SidecarProcess.beforeTimeout().until(() -> sidecar.metric("shed_total{limit=\"stalled\""), value -> value > 0);
        SidecarProcess.beforeTimeout().until(() -> isHit("/pages/large"));
    }

    @Slow
    @Test
    void stalledDownloadsLeaveRoomInTheDirectMemory() throws IOException {
        Buffer part = Buffer.buffer(new byte[256 << 10]);
        sidecar.origin.answer("/endless", request -> fill(request.response().setChunked(true), part));
        String shed = "shed_total{limit=\"stalled\"";
        double before = sidecar.metric(shed);

        for (int i = 0; i < 260; i++) {
            open(head("/endless") + "\r\n");
        }

        SidecarProcess.beforeTimeout().until(() -> sidecar.metric(shed), value -> value >= before + 30);
        assertThat(sidecar.directMemory()).as("MiB of 48").isBetween(10L, 40L);
    }

    private static void fill(HttpServerResponse response, Buffer part) {
        while (!response.closed() && !response.writeQueueFull()) {
            response.write(part);
        }
        if (!response.closed()) {
            response.drainHandler(drained -> fill(response, part));
        }
    }

    @Test
    void aPageOfKnownSizeTakesOneRead() {
        cachePage("/pages/medium", 35_000);

        assertOneRead(() -> isHit("/pages/medium"));
    }

    @Test
    void aValueOfKnownSizeTakesOneReadAndMayGrow() {
        for (int size : new int[] {9000, 100_000}) {
            String value = '"' + "x".repeat(size) + '"';
            patiently().until(() -> call(sidecar.apiPort, "PUT /v1/caches/values/keys/1", value)
                    .contains("\"stored\":true"));

            assertOneRead(() -> call(sidecar.apiPort, "GET /v1/caches/values/keys/1?lease=false", "")
                    .contains(value));
        }
    }

    /** The first read of a value is a GETRANGE. Retries, because the size may be unknown, and background tasks also read. */
    private static void assertOneRead(Callable<Boolean> hit) {
        try (Jedis redis = new Jedis(sidecar.redis.host(), 6379)) {
            patiently().untilAsserted(() -> {
                redis.configResetStat();
                assertThat(hit.call()).isTrue();
                assertThat(redis.info("commandstats"))
                        .contains("cmdstat_getrange:")
                        .doesNotContain("cmdstat_strlen:", "cmdstat_get:", "cmdstat_mget:");
            });
        }
    }

    private static void cachePage(String path, int size) {
        sidecar.origin.answer(path, request -> request.response().end("x".repeat(size)));
        patiently().until(() -> isHit(path));
    }

    private static boolean isHit(String path) throws IOException {
        return call(sidecar.port, "GET " + path, "").contains("redtier; hit");
    }

    private static String head(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1:" + sidecar.port + "\r\n";
    }

    private Socket open(String text) throws IOException {
        Socket client = new Socket("127.0.0.1", sidecar.port);
        clients.add(client);
        try {
            client.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        } catch (SocketException shed) {
            client.close();
        }
        return client;
    }
}
