package io.redtier.sidecar;

import static io.redtier.sidecar.ServiceWorld.HOST;
import static io.redtier.sidecar.ServiceWorld.header;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.testing.KeyServer;
import io.redtier.runtime.testing.SigningKey;
import io.redtier.runtime.testing.TokenPolicies;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Verified identity, plans and quotas in the rate limit service, with a key server and a real Redis. */
@Timeout(300)
class GatewayPlansIT {
    private static final SigningKey KEY = SigningKey.generate("one", "ES256");
    private static final String AUTHORIZATION = "Authorization";
    private static final String RESERVING = "'rate':{'limit':1000000,'window':'1h'},'reservation':{}";
    private static KeyServer issuer;
    private static ServiceWorld world;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        issuer = new KeyServer(KEY);
        String bySub = "'key':[{'from':'Claim','name':'sub'}],";
        String rates = "'rates':[{'name':'pro','limit':4}]";
        world = new ServiceWorld(directory, documents -> documents
                .route("/claim", "claim")
                .settings("claim", "{'targetsWorkloads':true}")
                .limit(
                        "claim",
                        "per-user",
                        "{" + bySub + "'plans':{'from':'Claim','name':'plan'," + rates
                                + "},'overrides':[{'subjects':['vip'],'limit':5}],"
                                + TokenPolicies.jwt(issuer, "Anonymous") + "}")
                .route("/closed", "closed")
                .limit("closed", "per-user", "{" + bySub + TokenPolicies.jwt(issuer, "Reject") + "}")
                .route("/header", "header")
                .settings("header", "{'trustedProxies':['10.0.0.0/8']}")
                .limit("header", "per-ip", "{'plans':{'from':'Header','name':'X-Plan'," + rates + "}}")
                .route("/site", "site")
                .limit("site", "pages", "{'when':{'notPaths':['/site/static/**']}}")
                .limit("site", "exports", "{'when':{'byNameOnly':true}}")
                .limit("site", "logins", "{'when':{'statuses':[401]}}")
                .route("/busy", "busy")
                .limit("busy", "per-user", "{" + bySub + RESERVING + "," + TokenPolicies.jwt(issuer, "Anonymous") + "}")
                .route("/shared", "shared")
                .settings("shared", "{'targetsWorkloads':true}")
                .limit("shared", "per-ip", "{" + RESERVING + "}")
                .route("/quota", "quota")
                .settings("quota", "{'targetsWorkloads':true}")
                .limit(
                        "quota",
                        "monthly",
                        "{'algorithm':'CalendarWindow','calendar':{'period':'Month'},'rate':{'limit':3},'key':[{'from':'Header','name':'X-Key','secret':true}]}")
                .limit("quota", "tokens", "{'rate':{'limit':1,'window':'1h'},'responseCost':{'header':'X-Cost'}}"));
        eventually()
                .until(() -> world.check("192.0.2.1", "/closed", AUTHORIZATION, token("'sub':'first'"))
                                .statusCode()
                        != 401);
    }

    @AfterAll
    static void stop() {
        world.close();
        issuer.close();
    }

    private static String token(String claims) {
        return "Bearer " + KEY.sign(KeyServer.payload(claims));
    }

    private static long allowed(Supplier<HttpResponse<String>> check) {
        return Stream.generate(check)
                .limit(7)
                .filter(response -> response.statusCode() == 200)
                .count();
    }

    private static long allowedWith(String token) {
        return allowed(() -> world.check("192.0.2.2", "/claim", AUTHORIZATION, token));
    }

    @Test
    void usersGetTheRateOfTheirPlanAndForgedTokensCountAsAnonymous() {
        assertThat(allowedWith("Bearer "
                        + SigningKey.generate("one", "ES256").sign(KeyServer.payload("'sub':'ann','plan':'pro'"))))
                .isEqualTo(2);
        assertThat(allowedWith(token("'sub':'ann','plan':'pro'"))).isEqualTo(4);
        assertThat(allowedWith(token("'sub':'bob'"))).isEqualTo(2);
        assertThat(allowedWith(token("'sub':'vip'"))).isEqualTo(5);
    }

    private static long metric(String series) {
        return world.get(world.service.managementPort(), "/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(series))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    /** Repeats a check until the service has decided some in memory, and returns all responses. */
    private static List<HttpResponse<String>> untilInMemory(String result, Supplier<HttpResponse<String>> check) {
        String series = "redtier_limit_in_memory_total{result=\"" + result + "\"}";
        long before = metric(series);
        List<HttpResponse<String>> responses = new ArrayList<>();
        while (metric(series) == before) {
            Stream.generate(check).limit(30).forEach(responses::add);
        }
        return responses;
    }

    @Test
    void allowsFromReservedTokensAndCountsEachRequestOnce() {
        String token = token("'sub':'busy'");
        String tokens = "redtier_limit_tokens_total{result=\"valid\"}";
        long before = metric(tokens);
        List<HttpResponse<String>> responses =
                untilInMemory("allowed", () -> world.check("192.0.2.8", "/busy", AUTHORIZATION, token));

        assertThat(responses)
                .allMatch(response -> response.statusCode() == 200
                        && header(response, "RateLimit").startsWith("\"per-user\";r=9"));
        assertThat(metric(tokens) - before).isEqualTo(responses.size());
        assertThat(metric("redtier_limit_decisions_total{limit=\"busy/per-user\""))
                .isEqualTo(responses.size());
    }

    @Test
    void aRequestFromReservedTokensStillGetsItsTicket() {
        assertThat(untilInMemory("allowed", () -> world.check("192.0.2.9", "/shared")))
                .allMatch(response -> header(response, "Redtier-Counted").matches("[0-9a-f]{32}"));
    }

    @Test
    void rejectsAFloodWithoutATokenInMemory() {
        assertThat(untilInMemory("rejected", () -> world.check("192.0.2.10", "/closed")))
                .allMatch(response -> response.statusCode() == 401 && header(response, "WWW-Authenticate") != null);
    }

    @Test
    void aMissingTokenIsRejectedInEveryDialect() {
        HttpResponse<String> plain = world.check("192.0.2.3", "/closed");
        HttpResponse<String> nginx = world.check("/check/auth-request", HOST, "192.0.2.3", "/closed", new String[0]);

        assertThat(plain.statusCode()).isEqualTo(401);
        assertThat(header(plain, "WWW-Authenticate")).startsWith("Bearer");
        assertThat(plain.body()).doesNotContain("closed/");
        assertThat(header(nginx, "Redtier-Status")).isEqualTo("401");
        assertThat(header(world.check("192.0.2.3", "/closed", "Content-Type", "application/grpc"), "grpc-status"))
                .isEqualTo("16");
    }

    @Test
    void aPlanHeaderCountsOnlyBehindATrustedProxy() {
        assertThat(allowed(() -> world.check("10.0.0.1, 192.0.2.4", "/header", "X-Plan", "pro")))
                .isEqualTo(2);
        assertThat(allowed(() -> world.check("192.0.2.5, 10.0.0.1", "/header", "X-Plan", "pro")))
                .isEqualTo(4);
    }

    @Test
    void appliesAQuotaBySecretKeyButNoLimitWithAResponseCost() {
        assertThat(allowed(() -> world.check("192.0.2.6", "/quota", "X-Key", "hunter2")))
                .isEqualTo(3);
        try (Jedis redis = world.jedis()) {
            assertThat(redis.keys("rl:shop:quota:*"))
                    .noneMatch(key -> key.contains("hunter2") || key.contains(":tokens:"));
            assertThat(redis.keys("rl:shop:quota:*:counted")).hasSize(3).allMatch(key -> redis.get(key)
                    .startsWith("sha256:"));
        }
    }

    @Test
    void theTicketOfOneUserIsUselessToAnother() {
        String carol = token("'sub':'carol'");
        String ticket = header(world.check("192.0.2.7", "/claim", AUTHORIZATION, carol), "Redtier-Counted");
        try (Redtier app = Redtier.builder()
                .document(world.documents.ofWorkload("claim"))
                .commandTimeout(Duration.ofSeconds(10))
                .build()) {
            eventually()
                    .until(
                            () -> app.limiter()
                                    .peek(request(carol, ""))
                                    .limits()
                                    .get(0)
                                    .subject(),
                            "carol"::equals);

            assertThat(app.limiter()
                            .check(request(token("'sub':'dave'"), ticket))
                            .limits())
                    .hasSize(1);
            assertThat(app.asyncLimiter()
                            .check(request(carol, ticket))
                            .toCompletableFuture()
                            .join()
                            .limits())
                    .isEmpty();
        }
    }

    private static RequestAttributes request(String token, String ticket) {
        return RequestAttributes.builder()
                .clientIp("192.0.2.7")
                .header(AUTHORIZATION, token)
                .header("Redtier-Counted", ticket)
                .build();
    }

    @Test
    void skipsExcludedPathsAndTheLimitsThatOnlyWorkloadsApply() {
        assertThat(allowed(() -> world.check("192.0.2.77", "/site/static/a"))).isEqualTo(7);
        assertThat(allowed(() -> world.check("192.0.2.77", "/site/a/../static/a")))
                .isEqualTo(2);
    }
}
