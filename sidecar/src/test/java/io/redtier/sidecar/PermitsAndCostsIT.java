package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.sidecar.config.SidecarConfig;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Concurrency limits, response costs and plan headers in the sidecar. The lease is too long for permits to expire. */
class PermitsAndCostsIT {
    private static final Map<String, LimitEntry> LIMITS = PolicyDocuments.read(
                    """
            {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "shop", "kind": "Deployment", "name": "hello"},
             "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["127.0.0.1:1"]}},
             "limits": {
               "logins": {PLACE, "keyPrefix": "rl:logins:", "algorithm": "SlidingWindowLog", "rate": {"limit": 2, "window": "1h"},
                          "when": {"paths": ["/login/*"], "statuses": [401]}},
               "running": {PLACE, "keyPrefix": "rl:running:", "algorithm": "Concurrency", "rate": {"limit": 1}, "lease": "1h"},
               "tokens": {PLACE, "keyPrefix": "rl:tokens:", "algorithm": "FixedWindow", "rate": {"limit": 100, "window": "1h"},
                          "responseCost": {"header": "X-Cost"},
                          "plans": {"from": "Header", "name": "X-Plan", "rates": [{"name": "pro", "limit": 1000}]}}}}
            """.replace("PLACE", """
                    "cluster": "shop/shop", "policy": "shop/hello", "key": [{"from": "Query", "name": "user"}]""").getBytes(StandardCharsets.UTF_8))
            .limits();
    private static final String UPGRADE = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
            + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";

    private static final String PROXY = "127.0.0.2";

    private static CachingWorld world;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(
                directory,
                Map.of("pages", CachingWorld.cache("/cached")),
                LIMITS,
                List.of(Network.parse(PROXY + "/32")));
        world.origin.answer("/ok");
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    private static String get(String target, String... headers) throws IOException {
        return RawClient.ask(world.sidecar.port(), "GET", target, headers);
    }

    private static RawClient open(String target, String headers) throws IOException {
        RawClient client = new RawClient(world.sidecar.port());
        client.send("GET " + target + " HTTP/1.1\r\nHost: x\r\n" + headers + "\r\n");
        return client;
    }

    private static BlockingQueue<HttpServerRequest> unanswered(String path) {
        BlockingQueue<HttpServerRequest> requests = new LinkedBlockingQueue<>();
        world.origin.answer(path, requests::add);
        return requests;
    }

    private static String awaitPermit(String user) {
        return eventually().until(() -> get("/ok?user=" + user), answer -> answer.startsWith("HTTP/1.1 200"));
    }

    @Test
    void aStreamHoldsItsPermitAndIsNotCutByItsOwnCost() throws Exception {
        BlockingQueue<HttpServerRequest> requests = unanswered("/stream");
        try (RawClient client = open("/stream?user=ann", "")) {
            HttpServerRequest request = requests.poll(1, TimeUnit.MINUTES);
            request.response().setChunked(true).putHeader("X-Cost", "500").write("first");
            assertThat(client.readTo("first")).doesNotContainIgnoringCase("X-Cost");
            eventually().untilAsserted(() -> assertThat(get("/ok?user=ann"))
                    .startsWith("HTTP/1.1 429")
                    .contains("\"running\";r=0", "\"tokens\";r=0"));

            request.response().end("last");
            assertThat(client.readTo("0\r\n\r\n")).contains("last");
            assertThat(get("/ok?user=ann"))
                    .startsWith("HTTP/1.1 429")
                    .contains("\"running\";r=1", "\"limit\":\"tokens\"");
        }
    }

    @Test
    void aClientIsNotRejectedBecauseOfItsPreviousRequest() throws IOException {
        world.origin.answer("/empty", request -> request.response().end());
        world.origin.answer(
                "/none", request -> request.response().setStatusCode(204).end());
        for (int i = 0; i < 8; i++) {
            for (String path : new String[] {"/ok", "/empty", "/none"}) {
                assertThat(get(path + "?user=bob")).startsWith("HTTP/1.1 20");
            }
        }
    }

    @Test
    void aClientThatLeavesReturnsItsPermit() throws Exception {
        BlockingQueue<HttpServerRequest> requests = unanswered("/slow");
        RawClient client = open("/slow?user=carol", "");
        assertThat(requests.poll(1, TimeUnit.MINUTES)).isNotNull();
        assertThat(get("/ok?user=carol")).startsWith("HTTP/1.1 429").contains("allows 1 requests at a time");
        client.close();
        awaitPermit("carol");
    }

    @Test
    void aFailingAppReturnsThePermit() throws IOException {
        world.origin.answer("/crash", request -> request.connection().close());
        assertThat(get("/crash?user=dan")).startsWith("HTTP/1.1 502");
        awaitPermit("dan");
        world.origin.answer(
                "/broken",
                request -> request.response().setChunked(true).write("half").onComplete(sent -> request.connection()
                        .close()));
        assertThat(get("/broken?user=dora")).doesNotEndWith("0\r\n\r\n");
        awaitPermit("dora");
    }

    @Test
    void aWebSocketHoldsItsPermitUntilItCloses() throws IOException {
        world.origin.answer(
                "/socket", request -> request.toWebSocket().onSuccess(socket -> socket.writeTextMessage("hello")));
        try (RawClient client = open("/socket?user=eve", UPGRADE)) {
            assertThat(client.readTo("hello")).startsWith("HTTP/1.1 101");
            assertThat(get("/ok?user=eve")).startsWith("HTTP/1.1 429");
        }
        awaitPermit("eve");
        try (RawClient client = open("/missing?user=eric", UPGRADE)) {
            assertThat(client.readTo("\r\n\r\n")).startsWith("HTTP/1.1 404");
            awaitPermit("eric");
        }
    }

    @Test
    void anHttp2StreamThatIsResetReturnsItsPermit() throws Exception {
        world.origin.answer("/endless", request -> request.response()
                .setChunked(true)
                .putHeader("X-Cost", "10")
                .write("first"));
        Vertx vertx = Vertx.vertx();
        try {
            HttpClientResponse response = KeptClients.keep(vertx.createHttpClient(new HttpClientOptions()
                            .setProtocolVersion(HttpVersion.HTTP_2)
                            .setHttp2ClearTextUpgrade(false)))
                    .request(HttpMethod.GET, world.sidecar.port(), "127.0.0.1", "/endless?user=fay")
                    .compose(request -> request.send())
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(1, TimeUnit.MINUTES);
            assertThat(response.getHeader("X-Cost")).isNull();
            assertThat(get("/ok?user=fay")).startsWith("HTTP/1.1 429");
            response.request().reset();
            awaitPermit("fay");
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    @ParameterizedTest
    @CsvSource({"header, 40, 59", "trailer, 40, 59", "header, -40, 98", "trailer, many, 98"})
    void chargesTheReportedCostAndHidesIt(String where, String cost, int remaining) throws IOException {
        world.origin.answer("/costly", request -> {
            request.response().setChunked(true).putTrailer("X-Other", "kept");
            (where.equals("header")
                            ? request.response().headers()
                            : request.response().trailers())
                    .add("X-Cost", cost);
            request.response().end("text");
        });
        String user = "?user=" + where + cost;
        assertThat(get("/costly" + user))
                .startsWith("HTTP/1.1 200")
                .contains("kept")
                .doesNotContainIgnoringCase("X-Cost");
        assertThat(get("/ok" + user)).contains("\"tokens\";r=" + remaining + ";");
    }

    @Test
    void chargesTheCostInTheTrailersOfAGrpcAppAndHidesIt() throws Exception {
        world.origin.answer("/chat.Chat/Ask", request -> request.response()
                .setChunked(true)
                .putHeader("Content-Type", "application/grpc")
                .putTrailer("grpc-status", "0")
                .putTrailer("x-cost", request.version() == HttpVersion.HTTP_2 ? "40" : "1")
                .end(Buffer.buffer(new byte[5])));
        SidecarConfig config = new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                world.origin.port(),
                SidecarConfig.AppProtocol.H2c,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ZERO,
                "",
                null);
        Vertx vertx = Vertx.vertx();
        try (Sidecar sidecar = new Sidecar(
                config, Redtier.builder().document(world.document()).commandTimeout(Duration.ofSeconds(10)))) {
            sidecar.start();
            eventually().until(() -> RawClient.ask(sidecar.managementPort(), "GET", "/health/ready")
                    .contains("\"shop/shop\":true"));
            HttpClientResponse response = KeptClients.keep(vertx.createHttpClient(new HttpClientOptions()
                            .setProtocolVersion(HttpVersion.HTTP_2)
                            .setHttp2ClearTextUpgrade(false)))
                    .request(HttpMethod.POST, sidecar.port(), "127.0.0.1", "/chat.Chat/Ask?user=joe")
                    .compose(request -> request.putHeader("Content-Type", "application/grpc")
                            .putHeader("te", "trailers")
                            .send(Buffer.buffer(new byte[5]))
                            .compose(head -> head.body().map(head)))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(1, TimeUnit.MINUTES);

            assertThat(response.getTrailer("grpc-status")).isEqualTo("0");
            assertThat(response.getTrailer("x-cost")).isNull();
            assertThat(awaitPermit("joe")).contains("\"tokens\";r=59;");
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    @Test
    void aCachedResponseCostsOnlyTheMinimum() throws IOException {
        world.origin.answer("/cached", "X-Cost", "40", "Cache-Control", "public, max-age=3600");
        assertThat(get("/cached?user=gus")).doesNotContainIgnoringCase("X-Cost");
        assertThat(get("/cached?user=gus"))
                .contains("answer 1", "\"tokens\";r=59;")
                .doesNotContainIgnoringCase("X-Cost");
        assertThat(awaitPermit("gus")).contains("\"tokens\";r=58;");
    }

    @Test
    void aClientChoosesNeitherItsCostNorItsPlan() throws IOException {
        world.origin.answer("/echo", request -> request.response()
                .putHeader("X-Cost", String.valueOf(request.getHeader("X-Cost")))
                .end());
        assertThat(get("/echo?user=hal", "X-Cost: 50", "X-Plan: pro")).contains("\"tokens\";q=100;");
        assertThat(get("/ok?user=hal")).contains("\"tokens\";r=98;");
    }

    @Test
    void aTrustedProxySelectsThePlan() throws IOException {
        try (Socket proxy =
                new Socket(InetAddress.getByName("127.0.0.1"), world.sidecar.port(), InetAddress.getByName(PROXY), 0)) {
            proxy.setSoTimeout(60_000);
            proxy.getOutputStream()
                    .write("GET /ok?user=ida HTTP/1.1\r\nHost: x\r\nX-Plan: pro\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.UTF_8));
            assertThat(new String(proxy.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("\"tokens\";q=1000;");
        }
        assertThat(get("/ok?user=ida", "X-Plan: pro", "X-Forwarded-For: " + PROXY))
                .contains("\"tokens\";q=100;", "\"tokens\";r=98;");
    }

    @Test
    void onlyFailedAndAbandonedLoginsStayCounted() throws Exception {
        world.origin.answer("/login/right");
        world.origin.answer(
                "/login/wrong", request -> request.response().setStatusCode(401).end());
        for (int i = 0; i < 4; i++) {
            assertThat(get("/login/right?user=lea")).startsWith("HTTP/1.1 200");
        }
        BlockingQueue<HttpServerRequest> requests = unanswered("/login/slow");
        RawClient client = open("/login/slow?user=lea", "");
        assertThat(requests.poll(1, TimeUnit.MINUTES)).isNotNull();
        client.close();
        awaitPermit("lea");
        assertThat(get("/login/wrong?user=lea")).startsWith("HTTP/1.1 401");
        assertThat(get("/login/right?user=lea")).startsWith("HTTP/1.1 429").contains("\"limit\":\"logins\"");
    }

    @Test
    void aResponseOfTheSidecarItselfIsRefunded() {
        world.origin.answer("/login/crash", request -> request.connection().close());
        for (int i = 0; i < 3; i++) {
            eventually().until(() -> get("/login/crash?user=leo"), value -> value.startsWith("HTTP/1.1 502"));
        }
    }

    @Test
    void theAppGetsOneForwardedForLine() throws IOException {
        world.origin.answer("/who", request -> request.response()
                .end(String.join("|", request.headers().getAll("X-Forwarded-For"))));
        assertThat(get("/who?user=max", "X-Forwarded-For: 192.0.2.1", "X-Forwarded-For: 192.0.2.2"))
                .endsWith("\n192.0.2.1, 192.0.2.2, 127.0.0.1");
    }
}
