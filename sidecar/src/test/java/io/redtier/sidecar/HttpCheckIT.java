package io.redtier.sidecar;

import static io.redtier.sidecar.ServiceWorld.HOST;
import static io.redtier.sidecar.ServiceWorld.header;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** The HTTP check of the rate limit service, with a real Redis. */
@Timeout(300)
class HttpCheckIT {
    private static final String[] NONE = {};
    private static ServiceWorld world;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new ServiceWorld(directory, documents -> documents
                .route("/api", "api")
                .limit("api", "per-ip", "{}")
                .route("/api/public", null)
                .route("/other", "other")
                .limit("other", "per-ip", "{'rate':{'limit':1,'window':'1h'}}")
                .gateway("*.example.com", "all")
                .limit("all", "sales", "{'when':{'paths':['/*/sale']},'rate':{'limit':1,'window':'1h'}}")
                .route("/balanced", "balanced")
                .limit("balanced", "per-ip", "{}")
                .settings("balanced", "{'trustedProxies':['10.0.0.0/8']}")
                .route("/shadow", "shadow")
                .limit("shadow", "per-ip", "{'mode':'Shadow'}")
                .route("/keyed", "keyed")
                .limit(
                        "keyed",
                        "per-key",
                        "{'key':[{'from':'Header','name':'X-Tenant'},{'from':'Query','name':'user'}]}")
                .gateway("*.example.net", "shadow")
                .route("/down", "down")
                .limit("down", "open", "{'cluster':'shop/down','when':{'paths':['/down/open']}}")
                .limit(
                        "down",
                        "closed",
                        "{'cluster':'shop/down','when':{'paths':['/down/closed']},'onRedisFailure':'Deny'}")
                .limit(
                        "down",
                        "local",
                        "{'cluster':'shop/down','when':{'paths':['/down/local']},'onRedisFailure':'LocalShare'}"));
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    private static List<Integer> statuses(int times, Supplier<HttpResponse<String>> check) {
        return Stream.generate(check).limit(times).map(HttpResponse::statusCode).toList();
    }

    private static HttpResponse<String> nginx(String client, String target, String... headers) {
        return world.check("/check/auth-request", HOST, client, target, headers);
    }

    @Test
    void rejectsOverTheLimitWithRateLimitHeadersAndAProblem() {
        String client = world.newClient();
        HttpResponse<String> first = world.check(client, "/api/a", "Redtier-Counted", "0".repeat(32));
        world.check(client, "/api/b");
        HttpResponse<String> over = world.check(client, "//x/../api/c");

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(header(first, "RateLimit")).startsWith("\"per-ip\";r=1;");
        assertThat(header(first, "Redtier-Counted")).isEqualTo("-");
        assertThat(over.statusCode()).isEqualTo(429);
        assertThat(header(over, "RateLimit-Policy")).isEqualTo("\"per-ip\";q=2;w=3600");
        assertThat(Long.parseLong(header(over, "Retry-After"))).isBetween(1L, 3600L);
        assertThat(new JsonObject(over.body()).getString("limit")).isEqualTo("per-ip");
        assertThat(over.body()).endsWith("}\n");
    }

    @Test
    void policiesCountSeparatelyAndOnlyOnTheirRoutes() {
        String client = world.newClient();

        assertThat(statuses(2, () -> world.check(client, "/other"))).containsExactly(200, 429);
        assertThat(statuses(3, () -> world.check(client, "/api/public/x"))).containsOnly(200);
        assertThat(statuses(3, () -> world.check("/check/forward-auth", "example.org", client, "/api", NONE)))
                .containsOnly(200);
        assertThat(statuses(3, () -> world.check(client, "/api"))).containsExactly(200, 200, 429);
    }

    @Test
    void policiesOfTheGatewayAndOfTheRouteBothApply() {
        String client = world.newClient();

        assertThat(header(world.check(client, "/api/sale"), "RateLimit")).contains("\"sales\";r=0", "\"per-ip\";r=1");
        assertThat(world.check(client, "/api/sale").body()).contains("\"limit\":\"sales\"");
        assertThat(statuses(2, () -> world.check(client, "/api/x"))).containsExactly(200, 429);
    }

    @Test
    void clientsCannotChooseTheirAddress() {
        String client = world.newClient();
        String balanced = world.newClient();

        assertThat(statuses(3, () -> world.check(world.newClient() + ", " + client, "/api")))
                .containsExactly(200, 200, 429);
        assertThat(statuses(3, () -> world.check(world.newClient() + ", " + balanced + ", 10.1.2.3", "/balanced")))
                .containsExactly(200, 200, 429);
        assertThat(world.check(world.newClient() + ", 10.1.2.3", "/balanced").statusCode())
                .as("another client of the load balancer")
                .isEqualTo(200);
    }

    @Test
    void countsByHeadersAndQueryParametersOfTheClientsRequest() {
        assertThat(statuses(3, () -> world.check(world.newClient(), "/keyed?user=a%20b", "X-Tenant", "t")))
                .containsExactly(200, 200, 429);
        assertThat(world.check(world.newClient(), "/keyed?user=c", "X-Tenant", "t")
                        .statusCode())
                .isEqualTo(200);
        assertThat(world.check(world.newClient(), "/keyed?user=%zz", "X-Tenant", "t")
                        .statusCode())
                .isEqualTo(200);
        try (Jedis redis = world.jedis()) {
            assertThat(redis.keys("rl:shop:keyed:per-key:{t|a*b}:*")).hasSize(1);
        }
    }

    @Test
    void nginxGets403WithTheRealStatusInAHeader() {
        String client = world.newClient();
        assertThat(nginx(client, "/other").statusCode()).isEqualTo(200);
        HttpResponse<String> over = nginx(client, "/other");
        HttpResponse<String> malformed = nginx(client, "/other/%zz");

        assertThat(List.of(over.statusCode(), malformed.statusCode())).containsOnly(403);
        assertThat(header(over, "Redtier-Status")).isEqualTo("429");
        assertThat(header(over, "Retry-After")).isNotNull();
        assertThat(new JsonObject(header(over, "Redtier-Problem")).getInteger("status"))
                .isEqualTo(429);
        assertThat(header(over, "Redtier-Problem")).endsWith("}");
        assertThat(header(malformed, "Redtier-Status")).isEqualTo("400");
    }

    @Test
    void extAuthzReadsTheCheckItselfAndIgnoresForwardedPaths() throws IOException {
        String check = "POST /check/ext-authz/other/x?a=1 HTTP/1.1\r\nHost: " + HOST
                + "\r\nX-Forwarded-Uri: /api/public\r\nX-Forwarded-Host: example.org\r\nContent-Length: 0\r\nConnection: close\r\nX-Forwarded-For: "
                + world.newClient() + "\r\n\r\n";

        assertThat(RawClient.ask(world.service.httpPort(), check)).startsWith("HTTP/1.1 200");
        assertThat(RawClient.ask(world.service.httpPort(), check)).startsWith("HTTP/1.1 429");
    }

    @Test
    void extAuthzAddsTheGrpcStatusToARejectedPostWhoseContentTypeIsUnknown() throws IOException {
        String rest = " /check/ext-authz/other HTTP/1.1\r\nHost: " + HOST
                + "\r\nContent-Length: 0\r\nConnection: close\r\nX-Forwarded-For: " + world.newClient() + "\r\n";
        int port = world.service.httpPort();

        assertThat(RawClient.ask(port, "POST" + rest + "\r\n"))
                .startsWith("HTTP/1.1 200")
                .doesNotContain("grpc-status");
        assertThat(RawClient.ask(port, "POST" + rest + "\r\n"))
                .startsWith("HTTP/1.1 429")
                .contains("grpc-status: 8", "application/problem+json", "\"limit\":\"per-ip\"");
        for (String notGrpc : List.of("GET" + rest, "POST" + rest + "Content-Type: text/plain\r\n")) {
            assertThat(RawClient.ask(port, notGrpc + "\r\n"))
                    .startsWith("HTTP/1.1 429")
                    .doesNotContain("grpc-status");
        }
    }

    @Test
    void aLimitedGrpcCallGetsResourceExhausted() {
        String client = world.newClient();
        world.check(client, "/other");
        HttpResponse<String> over = world.check(client, "/other", "Content-Type", "application/grpc+proto");

        assertThat(over.statusCode()).isEqualTo(429);
        assertThat(header(over, "Content-Type")).isEqualTo("application/grpc");
        assertThat(header(over, "grpc-status")).isEqualTo("8");
        assertThat(over.body()).isEmpty();
        assertThat(header(world.get(world.service.httpPort(), "/check/grpc-rejection"), "grpc-status"))
                .isEqualTo("8");
    }

    @Test
    void followsOnRedisFailure() {
        String client = world.newClient();

        assertThat(statuses(3, () -> world.check(client, "/down/open"))).containsOnly(200);
        assertThat(world.check(client, "/down/closed").body()).contains("limit-unknown");
        assertThat(statuses(3, () -> world.check(client, "/down/local"))).containsExactly(200, 200, 429);
    }

    @Test
    void aPolicyInShadowModeDoesNotRejectAMalformedPath() {
        String client = world.newClient();

        assertThat(world.check("/check/forward-auth", "a.example.net", client, "/x/..;/y", NONE)
                        .statusCode())
                .isEqualTo(200);
        assertThat(world.check(client, "/api/..;/y").statusCode()).isEqualTo(400);
    }

    @Test
    void reportsCallsShadowRejectionsAndMisconfiguredGateways() throws IOException {
        String client = world.newClient();
        assertThat(statuses(3, () -> world.check(client, "/shadow"))).containsOnly(200);
        assertThat(world.check("unix:", "/api").body()).contains("is not an IP address");
        assertThat(world.get(world.service.httpPort(), "/").body()).contains("/check/forward-auth");
        HttpResponse<String> bare = world.get(
                world.service.httpPort(),
                "/check/forward-auth",
                "X-Forwarded-For",
                client,
                "X-Forwarded-Method",
                "GET");

        assertThat(bare.statusCode()).isEqualTo(500);
        assertThat(bare.body()).contains("lacks the header X-Forwarded-Uri");
        assertThat(world.get(world.service.managementPort(), "/metrics").body())
                .contains(
                        "redtier_limit_decisions_total{limit=\"shadow/per-ip\",result=\"shadow_rejected\"} 1.0",
                        "redtier_ratelimit_checks_total{result=\"invalid\"} 3.0");
        // An instance reports immediately after it has received a document.
        world.publish();
        try (Jedis redis = world.jedis()) {
            String key = KeySchema.reportsKey(new Workload("shop", "RateLimitService", "gateway"));
            eventually().untilAsserted(() -> assertThat(redis.hvals(key)).anySatisfy(json -> {
                InstanceReport report = InstanceReport.read(json).orElseThrow();
                assertThat(report.gateway().policies()).contains("shop/shadow");
                assertThat(report.gateway().lastError()).contains("X-Forwarded-Uri");
                assertThat(report.limits().get("shadow/per-ip").topKeys()).containsKey(client);
            }));
        }
    }

    @Test
    void oversizedHeadersAreRejectedAndAreNoFailure() throws IOException {
        String headers = " HTTP/1.1\r\nHost: x\r\nCookie: " + "c".repeat(8_000_000) + "\r\n\r\n";
        try (RawClient caddy = new RawClient(world.service.httpPort());
                RawClient nginx = new RawClient(world.service.httpPort())) {
            caddy.send("GET /check/forward-auth" + headers);
            nginx.send("GET /check/auth-request" + headers);

            assertThat(caddy.readTo("}")).startsWith("HTTP/1.1 431").contains("headers-too-large");
            assertThat(nginx.readTo("\r\n\r\n")).startsWith("HTTP/1.1 403").contains("Redtier-Status: 431");
        }
        assertThat(world.check(world.newClient(), "/api", "Cookie", "c".repeat(60_000))
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void appliesNewRoutesWithoutARestart() throws IOException {
        String client = world.newClient();
        assertThat(statuses(3, () -> world.check(client, "/new"))).containsOnly(200);

        world.documents.route("/new", "new").limit("new", "per-ip", "{}");
        world.publish();

        eventually().until(() -> world.check(client, "/new").statusCode(), code -> code == 429);
    }

    /** The operator publishes this document while all policies of a running service are rejected. */
    @Test
    void isReadyAndAllowsEverythingWithAnEmptyDocument(@TempDir Path directory) throws IOException {
        byte[] empty = PolicyDocuments.write(PolicyDocument.of(
                        new Workload("shop", "RateLimitService", "gateway"), Map.of(), Map.of(), Map.of(), Map.of())
                .withGateway(new GatewayEntry(Map.of(), List.of()))
                .withGeneration(2));
        Path file = Files.write(
                directory.resolve("policies.json"),
                new GatewayDocuments(world.redis.address(), "")
                        .gateway("127.0.0.1", "p")
                        .limit("p", "l", "{'rate':{'limit':0,'window':'1h'}}")
                        .ofService(1));
        Function<RateLimitService, Integer> check =
                service -> world.get(service.httpPort(), "/check/ext-authz/", "X-Forwarded-For", "198.51.100.1")
                        .statusCode();
        Function<RateLimitService, Integer> readiness =
                service -> world.get(service.managementPort(), "/health/ready").statusCode();

        try (RateLimitService running = ServiceWorld.start(directory, Duration.ZERO)) {
            eventually().until(() -> check.apply(running), value -> value == 429);
            Files.move(Files.write(directory.resolve("next"), empty), file, StandardCopyOption.ATOMIC_MOVE);
            eventually().until(() -> check.apply(running), value -> value == 200);
            assertThat(readiness.apply(running)).isEqualTo(200);
        }
        try (RateLimitService restarted = ServiceWorld.start(directory, Duration.ZERO)) {
            eventually().until(() -> readiness.apply(restarted), value -> value == 200);
            assertThat(check.apply(restarted)).isEqualTo(200);
        }
    }

    @Test
    void isReadyWithADocumentAndAnswersWhileItShutsDown(@TempDir Path empty) throws IOException {
        RateLimitService second = ServiceWorld.start(empty, Duration.ofMinutes(1));
        Supplier<Integer> readiness =
                () -> world.get(second.managementPort(), "/health/ready").statusCode();
        assertThat(readiness.get()).isEqualTo(503);
        Files.write(
                empty.resolve("policies.json"),
                new GatewayDocuments(world.redis.address(), "")
                        .route("/", "p")
                        .limit("p", "l", "{}")
                        .ofService(1));
        eventually().until(readiness::get, value -> value == 200);
        String head = "GET /check/ext-authz/ HTTP/1.1\r\nHost: example.org\r\nX-Forwarded-For: 198.51.100.1\r\n\r\n";

        try (RawClient gateway = new RawClient(second.httpPort())) {
            gateway.send(head);
            assertThat(gateway.readTo("\r\n\r\n")).startsWith("HTTP/1.1 200").doesNotContain("close");
            CompletableFuture<Void> closed =
                    CompletableFuture.runAsync(second::close, task -> new Thread(task).start());
            String response;
            do {
                gateway.send(head);
                response = gateway.readTo("\r\n\r\n");
                assertThat(response).startsWith("HTTP/1.1 200");
            } while (!response.contains("connection: close"));
            assertThat(gateway.readAll()).isEmpty();
            closed.join();
        }
    }
}
