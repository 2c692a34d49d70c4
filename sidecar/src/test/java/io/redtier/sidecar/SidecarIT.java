package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.LimitEntry.When;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Slow;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real app behind the sidecar, with a real Redis. */
@Timeout(300)
class SidecarIT {
    private static final String CLUSTER = "shop/shop";

    @TempDir
    Path directory;

    private RedisProcess redis;
    private TestApp app;
    private Sidecar sidecar;
    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeEach
    void start() throws IOException {
        redis = RedisProcess.start(directory);
        app = new TestApp();
        sidecar = sidecar(app.port(), List.of(Network.parse("127.0.0.0/8")));
        eventually("Redis is connected to")
                .until(() -> get("/health/ready", true).body(), body -> body.contains("\"shop/shop\":true"));
    }

    private Sidecar sidecar(int appPort, List<Network> trusted) {
        Sidecar started = new Sidecar(
                new SidecarConfig(
                        "127.0.0.1",
                        0,
                        "127.0.0.1",
                        appPort,
                        SidecarConfig.AppProtocol.Http1,
                        SidecarConfig.SourceAddress.Pod,
                        0,
                        trusted,
                        Duration.ofSeconds(20),
                        "",
                        null),
                Redtier.builder().document(document()).commandTimeout(Duration.ofSeconds(5)));
        started.start();
        return started;
    }

    @AfterEach
    void stop() {
        sidecar.close();
        app.close();
        redis.close();
    }

    @Test
    void forwardsRequestsWithTheClientAddress() throws Exception {
        HttpResponse<String> response = client.send(
                HttpRequest.newBuilder(uri("/anything?a=1&b=%20"))
                        .header("X-Forwarded-For", "198.51.100.7")
                        .build(),
                BodyHandlers.ofString());

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("X-App")).contains("yes");
        JsonObject seen = new JsonObject(response.body());
        assertThat(seen.getString("uri")).isEqualTo("/anything?a=1&b=%20");
        assertThat(response.body()).contains("127.0.0.1").contains("X-Forwarded-Proto");
        assertThat(response.headers().firstValue("RateLimit")).isEmpty();
    }

    @Test
    void rejectsRequestsOverTheLimitWithRateLimitHeaders() throws Exception {
        for (int i = 0; i < 2; i++) {
            HttpResponse<String> within = from("198.51.100.7", "/limited");
            assertThat(within.statusCode()).isEqualTo(200);
            assertThat(within.headers().firstValue("RateLimit-Policy")).contains("\"per-ip\";q=2;w=3600");
        }
        HttpResponse<String> over = from("198.51.100.7", "//limited/../limited");

        assertThat(over.statusCode()).isEqualTo(429);
        assertThat(over.headers().firstValue("Content-Type")).contains("application/problem+json");
        assertThat(over.headers().firstValueAsLong("Retry-After").orElseThrow()).isBetween(1L, 3600L);
        JsonObject problem = new JsonObject(over.body());
        assertThat(problem.getString("type")).isEqualTo("urn:redtier:problem:rate-limited");
        assertThat(problem.getString("limit")).isEqualTo("per-ip");
        assertThat(problem.getString("detail")).startsWith("limit 'per-ip' allows 2 requests per 1h; try again in ");
        assertThat(from("198.51.100.8", "/limited").statusCode())
                .as("another client")
                .isEqualTo(200);
        assertThat(get("/metrics", true).body()).contains("redtier_limit_decisions_total");
    }

    @Test
    void rejectsBeforeTheBodyIsSent() throws Exception {
        try (RawClient refused = new RawClient(sidecar.port())) {
            refused.send("POST /admin/x HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nContent-Length: 9\r\n\r\n");
            assertThat(refused.readTo("}")).startsWith("HTTP/1.1 403 ").containsIgnoringCase("connection: close");
        }
    }

    @Test
    void adminPathsAreOpenToGivenNetworksOnly() throws Exception {
        assertThat(from("10.1.2.3", "/admin/users").statusCode()).isEqualTo(200);
        for (String path : List.of("/admin/users", "/Admin;x=1/users", "/x/../%61dmin")) {
            HttpResponse<String> refused = from("198.51.100.7", path);
            assertThat(refused.statusCode()).as(path).isEqualTo(403);
            assertThat(refused.headers().firstValue("Retry-After")).isEmpty();
            assertThat(new JsonObject(refused.body()).getString("type")).isEqualTo("urn:redtier:problem:not-allowed");
        }
    }

    @Test
    void limitsMayDependOnMethodAndHeaders() throws Exception {
        assertThat(order("POST", "a")).isEqualTo(200);
        assertThat(order("POST", "a")).isEqualTo(429);
        assertThat(order("GET", "a")).as("another method").isEqualTo(200);
        assertThat(order("POST", "b")).as("another tenant").isEqualTo(200);
        assertThat(order("POST", "c", "1")).isEqualTo(200);
        assertThat(order("POST", "c", "2"))
                .as("apps differ in which of two they take")
                .isEqualTo(429);
    }

    private int order(String method, String... tenants) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri("/orders")).method(method, BodyPublishers.noBody());
        for (String tenant : tenants) {
            request.header("X-Tenant", tenant);
        }
        return client.send(request.build(), BodyHandlers.discarding()).statusCode();
    }

    @Test
    void aForgedForwardedForIsIgnored() throws Exception {
        try (Sidecar strict = sidecar(app.port(), List.of())) {
            URI uri = URI.create("http://127.0.0.1:" + strict.port() + "/limited");
            for (int i = 0; i < 3; i++) {
                HttpRequest request = HttpRequest.newBuilder(uri)
                        .header("X-Forwarded-For", "198.51.100." + i)
                        .build();
                assertThat(client.send(request, BodyHandlers.discarding()).statusCode())
                        .isEqualTo(i < 2 ? 200 : 429);
            }
        }
    }

    @Test
    void withoutRedisRequestsPassAsTheirPolicySays() throws Exception {
        redis.close();
        for (int i = 0; i < 5; i++) {
            assertThat(from("198.51.100.9", "/limited").statusCode()).isEqualTo(200);
        }
    }

    @Test
    @Slow
    void streamsLargeBodies() throws Exception {
        byte[] part = new byte[1 << 20];
        Arrays.fill(part, (byte) 7);
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        int parts = 64;
        for (int i = 0; i < parts; i++) {
            digest.update(part);
        }
        HttpRequest request = HttpRequest.newBuilder(uri("/digest"))
                .POST(BodyPublishers.ofByteArrays(() -> java.util.stream.IntStream.range(0, parts)
                        .mapToObj(i -> part)
                        .iterator()))
                .build();
        assertThat(client.send(request, BodyHandlers.ofString()).body())
                .isEqualTo(HexFormat.of().formatHex(digest.digest()));
    }

    @Test
    void carriesWebSockets() throws Exception {
        CompletableFuture<String> answer = new CompletableFuture<>();
        WebSocket socket = client.newWebSocketBuilder()
                .buildAsync(URI.create("ws://127.0.0.1:" + sidecar.port() + "/socket"), new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onText(WebSocket source, CharSequence data, boolean last) {
                        answer.complete(data.toString());
                        return null;
                    }
                })
                .get(30, TimeUnit.SECONDS);
        socket.sendText("hello", true).get(30, TimeUnit.SECONDS);
        assertThat(answer.get(30, TimeUnit.SECONDS)).isEqualTo("echo hello");
        socket.abort();
        assertThat(get("/metrics", true).body())
                .contains(
                        "redtier_sidecar_open_requests 0.0",
                        "redtier_sidecar_memory_cached_bytes ",
                        "redtier_sidecar_memory_reserved_bytes ");
    }

    @Test
    void anAppThatIsDownIsABadGateway() throws Exception {
        app.close();
        assertThat(from("198.51.100.7", "/x").statusCode()).isEqualTo(502);
    }

    @Test
    void quietAnswersWhenNoRequestsCome() throws Exception {
        CompletableFuture<HttpResponse<String>> open =
                client.sendAsync(HttpRequest.newBuilder(uri("/slow")).build(), BodyHandlers.ofString());
        eventually("it is open")
                .until(() -> get("/metrics", true).body(), body -> body.contains("redtier_sidecar_open_requests 1.0"));
        assertThat(get("/health/quiet?longest=100ms", true).body()).isEqualTo("{\"quiet\":false}");
        app.finishSlowRequestSoon();
        assertThat(get("/health/quiet?longest=60s", true).body()).isEqualTo("{\"quiet\":true}");
        assertThat(open).as("what was open").isCompleted();
        assertThat(get("/health/quiet?longest=soon", true).statusCode()).isEqualTo(400);
    }

    @Test
    void servesInFlightRequestsBeforeShutdown() throws Exception {
        CompletableFuture<HttpResponse<String>> open =
                client.sendAsync(HttpRequest.newBuilder(uri("/slow")).build(), BodyHandlers.ofString());
        eventually("it is open")
                .until(() -> get("/metrics", true).body(), body -> body.contains("redtier_sidecar_open_requests 1.0"));
        Thread end = new Thread(sidecar::close);
        end.start();
        app.finishSlowRequestSoon();
        assertThat(open.get(60, TimeUnit.SECONDS).body()).isEqualTo("at last");
        end.join(Duration.ofSeconds(60).toMillis());
        assertThat(end.isAlive()).isFalse();
    }

    private HttpResponse<String> from(String ip, String path) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(uri(path)).header("X-Forwarded-For", ip).build(), BodyHandlers.ofString());
    }

    private HttpResponse<String> get(String path, boolean management) throws IOException, InterruptedException {
        int port = management ? sidecar.managementPort() : sidecar.port();
        return client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .build(),
                BodyHandlers.ofString());
    }

    private URI uri(String path) {
        return URI.create("http://127.0.0.1:" + sidecar.port() + path);
    }

    private PolicyDocument document() {
        return PolicyDocument.of(
                        new Workload("shop", "Deployment", "hello"),
                        Map.of(
                                CLUSTER,
                                new ClusterEntry(
                                        ClusterEntry.Mode.Standalone,
                                        List.of(redis.address()),
                                        null,
                                        false,
                                        "shop.shop.")),
                        Map.of(),
                        Map.of(),
                        Map.of(
                                "per-ip", limit("per-ip", 2, 429, new When(List.of("/limited"), List.of())),
                                "orders",
                                        limit(
                                                "orders",
                                                1,
                                                429,
                                                new When(List.of("/orders"), List.of("POST")),
                                                new KeyPart(KeyPart.Source.Header, "X-Tenant")),
                                "admin",
                                        limit(
                                                "admin",
                                                0,
                                                403,
                                                new When(
                                                        List.of("/admin/**"),
                                                        List.of(),
                                                        List.of(),
                                                        List.of(),
                                                        List.of(Network.parse("10.0.0.0/8")),
                                                        List.of(),
                                                        null,
                                                        List.of(),
                                                        List.of(),
                                                        false))))
                .withGeneration(1);
    }

    static LimitEntry limit(String name, long hourly, int status, When when) {
        return limit(name, hourly, status, when, new KeyPart(KeyPart.Source.ClientIp, null));
    }

    private static LimitEntry limit(String name, long hourly, int status, When when, KeyPart key) {
        return LimitEntry.builder(
                        CLUSTER,
                        "rl:shop:hello:" + name + ":",
                        LimitEntry.Algorithm.FixedWindow,
                        new LimitEntry.Rate(hourly, Duration.ofHours(1), null),
                        List.of(key))
                .policy("shop/hello")
                .when(when)
                .response(new LimitEntry.Response(status, LimitEntry.Response.Headers.Draft))
                .build();
    }
}
