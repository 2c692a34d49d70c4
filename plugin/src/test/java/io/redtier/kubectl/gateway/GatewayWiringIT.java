package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.EdgePolicy.HOST;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.redtier.kubectl.gateway.EdgePolicy.Limit;
import io.redtier.kubectl.gateway.RealGateways.Gateway;
import io.redtier.kubectl.probe.Finding;
import io.redtier.kubectl.probe.ProbeTarget;
import io.redtier.kubectl.probe.Verification;
import io.redtier.runtime.contract.DocumentSignature;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The generated wiring in real Traefik, nginx and Caddy, with the real rate limit service and a real Redis. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GatewayWiringIT {
    private static final String BALANCED_HOST = "balanced.test";
    private static final String LOAD_BALANCER = "127.203.0.1";
    private static final String SIGNING_KEY = "signing key of the test";
    private static final List<Integer> THREE_PASS = List.of(200, 200, 200, 429, 429);
    private static final AtomicInteger CLIENTS = new AtomicInteger();

    @TempDir
    static Path directory;

    private static RedisProcess redis;
    private static Process service;
    private static HttpServer app;
    private static RealGateways gateways;
    private static GatewayPolicy failsOpen;
    private static GatewayPolicy failsClosed;
    private static GatewayPolicy balanced;

    private final String client = newClient();

    @BeforeAll
    static void start() throws IOException {
        redis = RedisProcess.start(directory);
        ServiceAddress address = startService(withStatuses("shop")
                .route(BALANCED_HOST, "balanced")
                .limit("balanced", "per-ip", new Limit())
                .trusting("balanced", LOAD_BALANCER + "/32"));
        startApp();
        // All sites call the same service. The namespace only keeps their names apart.
        failsOpen = withStatuses("open").readForGrpc().withAddress(address);
        failsClosed = EdgePolicy.plain("closed")
                .limit("edge", "strict", new Limit().denying())
                .read()
                .withAddress(address);
        balanced = EdgePolicy.plain("balanced")
                .trusting("edge", LOAD_BALANCER + "/32")
                .read()
                .withAddress(address);
        gateways = new RealGateways(
                directory, "127.0.0.1:" + app.getAddress().getPort(), List.of(failsOpen, failsClosed, balanced));
    }

    private static EdgePolicy withStatuses(String namespace) {
        return EdgePolicy.plain(namespace)
                .limit("edge", "busy", new Limit().on("/busy").rejectingWith(502))
                .limit("edge", "per-key", new Limit().on("/keyed").byHeader("X-Key"));
    }

    private static ServiceAddress startService(EdgePolicy policy) throws IOException {
        Path policies = Files.createDirectory(directory.resolve("policy"));
        Files.write(policies.resolve("policies.json"), PolicyDocuments.write(policy.document(redis.address())));
        Files.writeString(policies.resolve(DocumentSignature.KEY_ENTRY), SIGNING_KEY);
        // No other process uses the ports of this address.
        String host = redis.host();
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        "../sidecar-image/target/sidecar.jar:../sidecar/target/test-classes",
                        "io.redtier.sidecar.TestRateLimitService")
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target/GatewayWiringIT-service.log").toFile());
        builder.environment()
                .putAll(Map.of(
                        "REDTIER_LISTEN_HOST", host,
                        "REDTIER_POLICY_DIR", policies.toString(),
                        "REDTIER_BINDING_DIR", policies.toString()));
        service = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(service::destroyForcibly));
        InetSocketAddress check = new InetSocketAddress(host, 8080);
        eventually("the rate limit service counts; see target/GatewayWiringIT-service.log")
                .failFast(() -> !service.isAlive())
                .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(() -> Exchange.send(
                                host,
                                check,
                                "GET /check/ext-authz/api/ready",
                                List.of("Host: " + HOST, "X-Forwarded-For: " + newClient()),
                                0)
                        .headers()
                        .containsKey("RateLimit"));
        return new ServiceAddress(host, check.getPort());
    }

    /** Starts an app that answers with the length of the request body and the header that marks counted requests. */
    private static void startApp() throws IOException {
        app = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        app.createContext("/", exchange -> {
            byte[] body = (exchange.getRequestBody().readAllBytes().length + " bytes, counted "
                            + exchange.getRequestHeaders().get(GatewayPolicy.COUNTED))
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        app.start();
    }

    @AfterAll
    static void stop() {
        if (gateways != null) {
            gateways.close();
            app.stop(0);
        }
        if (service != null) {
            service.destroyForcibly().onExit().join();
        }
        redis.close();
    }

    private static String newClient() {
        int number = CLIENTS.incrementAndGet();
        return "127.204." + number / 250 + "." + (1 + number % 250);
    }

    private Exchange send(Gateway gateway, GatewayPolicy site, String request, String... headers) {
        return sendFrom(client, gateways.site(gateway, site), HOST, request, headers);
    }

    private static Exchange sendFrom(
            String from, InetSocketAddress site, String host, String request, String... headers) {
        List<String> all = new ArrayList<>(List.of("Host: " + host));
        all.addAll(List.of(headers));
        return Exchange.send(from, site, request, all, 0);
    }

    private static List<Integer> fiveTimes(IntFunction<Exchange> request) {
        return IntStream.range(0, 5).mapToObj(request).map(Exchange::status).toList();
    }

    @ParameterizedTest
    @EnumSource
    void rejectsRequestsOverTheLimitWithStatusHeadersAndBody(Gateway gateway) {
        assertThat(fiveTimes(i -> send(gateway, failsOpen, "GET /api/items?page=" + i)))
                .isEqualTo(THREE_PASS);

        Exchange rejected = send(gateway, failsOpen, "POST /api/page.html");
        assertThat(rejected.status()).isEqualTo(429);
        assertThat(Integer.parseInt(rejected.headers().get("Retry-After"))).isBetween(1, 3600);
        assertThat(rejected.headers().get("RateLimit-Policy")).isEqualTo("\"per-ip\";q=3;w=3600");
        assertThat(rejected.headers().get("RateLimit")).startsWith("\"per-ip\";r=0;");
        assertThat(rejected.headers().get("Content-Type")).isEqualTo("application/problem+json");
        assertThat(EdgePolicy.parse(rejected.body()).path("limit").asText()).isEqualTo("per-ip");

        assertThat(send(gateway, failsOpen, "GET /unlimited").status()).isEqualTo(200);
        assertThat(sendFrom(newClient(), gateways.site(gateway, failsOpen), HOST, "GET /api/items")
                        .status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @EnumSource
    void keepsTheStatusAndHeadersOfEachLimit(Gateway gateway) {
        assertThat(fiveTimes(i -> send(gateway, failsOpen, "GET /busy"))).containsExactly(200, 200, 200, 502, 502);
        assertThat(send(gateway, failsOpen, "GET /busy").headers()).containsEntry("X-RateLimit-Limit", "3");

        assertThat(fiveTimes(i -> send(gateway, failsOpen, "GET /keyed", "X-Key: " + client)))
                .isEqualTo(THREE_PASS);
        assertThat(send(gateway, failsOpen, "GET /keyed", "X-Key: other-" + client)
                        .status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @EnumSource
    void rejectsAGrpcCallWithResourceExhausted(Gateway gateway) {
        fiveTimes(i -> send(gateway, failsOpen, "GET /api/items"));

        Exchange rejected = send(gateway, failsOpen, "POST /api/Method", "Content-Type: application/grpc");

        assertThat(rejected.status()).isEqualTo(200);
        assertThat(rejected.headers())
                .containsEntry("Grpc-Status", "8")
                .containsEntry("Content-Type", "application/grpc");
    }

    private static String[] forgedHeaders(String forwardedFor) {
        return new String[] {
            "X-Forwarded-For: " + forwardedFor,
            "X-Real-IP: " + newClient(),
            "X-Forwarded-Uri: /unlimited",
            "X-Forwarded-Host: other.test",
            "X-Forwarded-Method: OPTIONS",
            "Redtier-Counted: forged"
        };
    }

    @ParameterizedTest
    @EnumSource
    void ignoresForwardingHeadersFromClients(Gateway gateway) {
        assertThat(fiveTimes(i -> send(gateway, failsOpen, "GET /api/items", forgedHeaders(newClient()))))
                .isEqualTo(THREE_PASS);
        assertThat(send(gateway, failsOpen, "GET /unlimited", forgedHeaders(client))
                        .body())
                .isEqualTo("0 bytes, counted [-]");
    }

    /** ingress-nginx finds the client behind a load balancer through its own settings. */
    @ParameterizedTest
    @EnumSource(names = "INGRESS_NGINX", mode = EnumSource.Mode.EXCLUDE)
    void countsTheClientThatATrustedLoadBalancerNames(Gateway gateway) {
        InetSocketAddress site = gateways.site(gateway, balanced);
        for (String named : List.of(newClient(), newClient())) {
            assertThat(fiveTimes(i -> sendFrom(
                            LOAD_BALANCER,
                            site,
                            BALANCED_HOST,
                            "GET /api/items",
                            forgedHeaders(newClient() + ", " + named))))
                    .isEqualTo(THREE_PASS);
        }

        assertThat(fiveTimes(i -> sendFrom(client, site, BALANCED_HOST, "GET /api/items", forgedHeaders(newClient()))))
                .as("a client that bypasses the load balancer")
                .isEqualTo(THREE_PASS);
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void unusualRequestsDoNotMakeTheWiringFailOpen(Gateway gateway) {
        InetSocketAddress site = gateways.site(gateway, failsOpen);
        int upload = 2 << 20;
        assertThat(Exchange.send(client, site, "PUT /api/upload", List.of("Host: " + HOST), upload)
                        .body())
                .startsWith(upload + " bytes");
        assertThat(fiveTimes(i -> send(gateway, failsOpen, "GET /api/items"))).containsExactly(200, 200, 429, 429, 429);

        assertThat(send(gateway, failsOpen, "GET /api/" + "x".repeat(7000)).status())
                .isEqualTo(429);
        for (String path : List.of("/other/../api/items", "/%61pi/items", "//api/items", "/api/%ff%0d%0a")) {
            assertThat(send(gateway, failsOpen, "GET " + path).status())
                    .as(path)
                    .isIn(400, 429);
        }
        assertThat(send(gateway, failsOpen, "GET /api/items", "Connection: Upgrade", "Upgrade: websocket")
                        .status())
                .isEqualTo(429);
        int large = gateway.program().endsWith("nginx") ? 8000 : 900_000;
        assertThat(fiveTimes(i -> send(gateway, failsOpen, "GET /api/items", "X-Large: " + "x".repeat(large))))
                .isSubsetOf(429, 431, 500);
    }

    @ParameterizedTest
    @EnumSource(names = {"NGINX", "CADDY"})
    void countsARewrittenRequestOnceByItsOriginalPath(Gateway gateway) {
        assertThat(send(gateway, failsOpen, "GET /api/redirected").body()).endsWith("counted [-]");
        assertThat(fiveTimes(i -> send(gateway, failsOpen, "GET /api/redirected")))
                .containsExactly(200, 200, 429, 429, 429);
    }

    @Test
    void nginxKeepsItsOwnDenials() {
        Exchange denied = send(Gateway.NGINX, failsOpen, "GET /forbidden");

        assertThat(denied.status()).isEqualTo(403);
        assertThat(denied.headers().get("Content-Type")).isEqualTo("text/html");
        assertThat(send(Gateway.INGRESS_NGINX, failsOpen, "GET /", "X-Blocked: 1")
                        .status())
                .as("the snippet that the Ingress had before")
                .isEqualTo(410);
    }

    @ParameterizedTest
    @EnumSource
    void probesReportTheLimitsAndTheClientAddress(Gateway gateway) {
        InetSocketAddress site = gateways.site(gateway, failsOpen);
        assertThat(verify(site, HOST))
                .hasSize(4)
                .allMatch(line -> line.startsWith("OK"))
                .anyMatch(line -> line.endsWith("GET shop.test/api/items matches the limits edge/per-ip"));
        assertThat(verify(site, "alias.test"))
                .anyMatch(line -> line.matches("FAILED +the host alias.test matches no.*"));
    }

    private static List<String> verify(InetSocketAddress site, String host) {
        String address = site.getHostString() + ":" + site.getPort();
        ProbeTarget target = ProbeTarget.parse("http://" + host + "/api/items?a=b", address, null, List.of());
        return Verification.run(target, "shop/edge", SIGNING_KEY, null).stream()
                .map(Finding::line)
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    @Order(Integer.MAX_VALUE)
    void followsTheFailureModeWhileTheServiceIsDown(Gateway gateway) {
        service.destroyForcibly().onExit().join();

        List<Integer> open = fiveTimes(i -> send(gateway, failsOpen, "GET /api/items"));
        Exchange posted = send(gateway, failsOpen, "POST /api/items", "Redtier-Counted: forged");
        Exchange closed = send(gateway, failsClosed, "GET /api/items");
        Exchange call = send(gateway, failsClosed, "POST /api/Method", "Content-Type: application/grpc");

        assertThat(call.status()).isEqualTo(closed.status());
        assertThat(open).containsOnly(gateway == Gateway.TRAEFIK ? 500 : 200);
        assertThat(posted.status()).isEqualTo(open.get(0));
        assertThat(posted.body()).doesNotContain("forged");
        assertThat(closed.status())
                .isEqualTo(
                        switch (gateway) {
                            case TRAEFIK -> 500;
                            case NGINX, INGRESS_NGINX -> 503;
                            case CADDY -> 502;
                        });
    }
}
