package io.redtier.sidecar;

import static io.redtier.sidecar.ServiceWorld.header;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Decision;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.Network;
import io.redtier.sidecar.config.SidecarConfig;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** A policy that targets both a route and its Deployment, with the rate limit service, a sidecar and the library. */
@Timeout(180)
class CountedOnceIT {
    private static final String TICKET = "Redtier-Counted";
    private static ServiceWorld world;
    private static TestApp app;
    private static Sidecar sidecar;
    private static Redtier library;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new ServiceWorld(directory, documents -> documents
                .route("/", "both")
                .settings("both", "{'targetsWorkloads':true}")
                .limit("both", "per-ip", "{'when':{'paths':['/api/**']}}")
                .limit("both", "login", "{'when':{'paths':['/login']}}")
                .limit("both", "per-user", "{'when':{'paths':['/user']},'key':[{'from':'Header','name':'X-User'}]}")
                .limit("both", "principal", "{'when':{'paths':['/me']},'key':[{'from':'Principal'}]}")
                .limit("both", "in-flight", "{'when':{'paths':['/busy']},'algorithm':'Concurrency','rate':{'limit':1}}")
                .limit("both", "busy", "{'when':{'paths':['/busy']}}")
                .route("/edge", "edge")
                .limit("edge", "per-ip", "{}"));
        app = new TestApp();
        sidecar = new Sidecar(
                new SidecarConfig(
                        "127.0.0.1",
                        0,
                        "127.0.0.1",
                        app.port(),
                        SidecarConfig.AppProtocol.Http1,
                        SidecarConfig.SourceAddress.Pod,
                        0,
                        List.of(Network.parse("127.0.0.0/8")),
                        Duration.ZERO,
                        "",
                        null),
                workload());
        sidecar.start();
        library = workload().build();
    }

    private static Redtier.Builder workload() {
        return Redtier.builder().document(world.documents.ofWorkload("both")).commandTimeout(Duration.ofSeconds(10));
    }

    @AfterAll
    static void stop() {
        library.close();
        sidecar.close();
        app.close();
        world.close();
    }

    private static String ticket(String client, String path, String... headers) {
        HttpResponse<String> check = world.check(client, path, headers);
        assertThat(check.statusCode()).isEqualTo(200);
        return header(check, TICKET);
    }

    private static HttpResponse<String> toSidecar(String client, String path, String ticket) {
        return world.get(sidecar.port(), path, "X-Forwarded-For", client, TICKET, ticket);
    }

    private static RequestAttributes.Builder request(String client, String path, String ticket) {
        return RequestAttributes.builder()
                .method("GET")
                .path(path)
                .clientIp(client)
                .header(TICKET, ticket);
    }

    private static List<String> counted(Decision decision) {
        return decision.limits().stream().map(Decision.Limit::name).toList();
    }

    @Test
    void exactlyTheLimitPassesThroughGatewayAndSidecar() {
        String client = world.newClient();
        for (int i = 0; i < 2; i++) {
            String ticket = ticket(client, "/api");
            HttpResponse<String> echoed = toSidecar(client, "/api", ticket);

            assertThat(echoed.statusCode()).isEqualTo(200);
            assertThat(echoed.body() + echoed.headers().map())
                    .contains("X-Forwarded-For")
                    .doesNotContain(ticket);
        }
        HttpResponse<String> over = world.check(client, "/api");

        assertThat(over.statusCode()).isEqualTo(429);
        assertThat(header(over, TICKET)).isNull();
        assertThat(toSidecar(client, "/api", "-").statusCode())
                .as("the same counter")
                .isEqualTo(429);
    }

    @Test
    void forgedAndReplayedTicketsAreCounted() {
        String client = world.newClient();
        String ticket = ticket(client, "/api");
        assertThat(header(toSidecar(client, "/api", ticket), "RateLimit")).isNull();

        assertThat(header(toSidecar(client, "/api", ticket), "RateLimit")).contains("r=0");
        for (String forged : List.of(ticket, "0".repeat(32), "0".repeat(32), "true", "}:counted" + "0".repeat(23))) {
            assertThat(toSidecar(client, "/api", forged).statusCode())
                    .as(forged)
                    .isEqualTo(429);
        }
    }

    @Test
    void theServiceNeverAcceptsATicket() {
        String client = world.newClient();
        String second = ticket(client, "/api", TICKET, ticket(client, "/api"));

        assertThat(world.check(client, "/api", TICKET, second).statusCode()).isEqualTo(429);
    }

    @Test
    void aTicketHoldsOnlyForItsLimitAndSubject() {
        String client = world.newClient();
        String ofApi = ticket(client, "/api");
        String ofAnn = ticket(client, "/user", "X-User", "ann");

        assertThat(counted(
                        library.limiter().check(request(client, "/login", ofApi).build())))
                .containsExactly("login");
        assertThat(counted(library.limiter()
                        .check(request(client, "/user", ofAnn)
                                .header("X-User", "bob")
                                .build())))
                .containsExactly("per-user");
        assertThat(counted(library.limiter()
                        .check(request(client, "/user", ofAnn)
                                .header("X-User", "ann")
                                .build())))
                .isEmpty();
        assertThat(counted(library.limiter()
                        .check(request("10.0.0.1", "/api", ofApi).build())))
                .as("an app that sees only the gateway's address")
                .isEmpty();
    }

    @Test
    void theAsynchronousLimiterRedeemsATicketOnce() {
        String client = world.newClient();
        RequestAttributes request =
                request(client, "/api", ticket(client, "/api")).build();

        assertThat(counted(library.asyncLimiter()
                        .check(request)
                        .toCompletableFuture()
                        .join()))
                .isEmpty();
        assertThat(counted(library.asyncLimiter()
                        .check(request)
                        .toCompletableFuture()
                        .join()))
                .containsExactly("per-ip");
    }

    @Test
    void ofSimultaneousRequestsWithOneTicketOnlyOneIsNotCounted() {
        String client = world.newClient();
        RequestAttributes request =
                request(client, "/api", ticket(client, "/api")).build();

        assertThat(library.limiter().checkAll(List.of(request, request, request)))
                .extracting(Decision::allowed)
                .containsExactly(true, true, false);
    }

    @Test
    void limitsThatOnlyTheAppCanApplyAreLeftToTheApp() {
        String client = world.newClient();
        for (int i = 0; i < 3; i++) {
            assertThat(ticket(client, "/me")).isEqualTo("-");
        }
        Decision busy = library.limiter()
                .withPermits()
                .check(request(client, "/busy", ticket(client, "/busy")).build());

        assertThat(counted(busy)).containsExactly("in-flight");
        assertThat(ticket(client, "/busy")).as("while the only permit is taken").hasSize(32);
    }

    @Test
    void ticketsExpireAndExistOnlyForPoliciesWithWorkloads() {
        String ticket = ticket(world.newClient(), "/api");

        assertThat(ticket(world.newClient(), "/edge")).isEqualTo("-");
        try (Jedis redis = world.jedis()) {
            assertThat(redis.pttl("rl:shop:both:per-ip:{" + ticket + "}:counted"))
                    .isBetween(1L, 60_000L);
            assertThat(redis.keys("rl:shop:edge:*")).singleElement().asString().doesNotEndWith(":counted");
        }
    }
}
