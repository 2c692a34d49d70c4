package io.redtier.sidecar;

import static io.redtier.sidecar.ServiceWorld.HOST;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.httprules.routes.ProbeReport;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.DocumentSignature;
import io.redtier.runtime.contract.GatewayCalls;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.policy.ProbeTokens;
import io.redtier.sidecar.config.ServiceConfig;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Probes at two pods of a rate limit service, with a real Redis. The world's own service has no signing key. */
class ProbeIT {
    private static final String KEY = "signing key of the test";
    private static final List<RateLimitService> PODS = new ArrayList<>();
    private static ServiceWorld world;

    private final String client = world.newClient();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new ServiceWorld(
                directory, documents -> documents.route("/api", "api").limit("api", "per-ip", "{}"));
        Path binding = Files.createDirectory(directory.resolve("binding"));
        Files.writeString(binding.resolve(DocumentSignature.KEY_ENTRY), KEY);
        for (int i = 0; i < 2; i++) {
            RateLimitService pod = new RateLimitService(
                    new ServiceConfig("127.0.0.1", 0, 0, 0, Duration.ZERO, Duration.ZERO),
                    Redtier.builder()
                            .policyDirectory(world.policies())
                            .bindingDirectory(binding)
                            .commandTimeout(Duration.ofSeconds(10)));
            PODS.add(pod);
            pod.start();
            eventually().until(() -> world.get(pod.managementPort(), "/health/live")
                    .body()
                    .contains("\"shop/shop\":true"));
        }
    }

    @AfterAll
    static void stop() {
        PODS.forEach(RateLimitService::close);
        world.close();
    }

    private HttpResponse<String> check(RateLimitService pod, String host, String target) {
        return world.get(
                pod.httpPort(),
                "/check/forward-auth",
                "X-Forwarded-Method",
                "GET",
                "X-Forwarded-Host",
                host,
                "X-Forwarded-Uri",
                target,
                "X-Forwarded-For",
                client);
    }

    private HttpResponse<String> probe(RateLimitService pod, String token) {
        return check(pod, HOST, "/api/items?redtier-probe=" + token);
    }

    private static ProbeReport report(HttpResponse<String> response) {
        assertThat(response.statusCode()).isEqualTo(429);
        return new JsonObject(response.body()).getJsonObject(ProbeReport.MEMBER).mapTo(ProbeReport.class);
    }

    @Test
    void probesGetAReportAndUseNoQuota() {
        for (int i = 0; i < 5; i++) {
            assertThat(report(probe(PODS.get(i % 2), ProbeTokens.issue(KEY, Instant.now()))))
                    .isEqualTo(new ProbeReport(
                            HOST,
                            "/api/items",
                            List.of(client),
                            client,
                            false,
                            true,
                            List.of("shop/api"),
                            List.of("api/per-ip")));
        }

        assertThat(ServiceWorld.header(check(PODS.get(0), HOST, "/api/items"), "RateLimit"))
                .startsWith("\"per-ip\";r=1;");
    }

    @Test
    void aTokenWorksOnceAcrossAllPods() {
        String token = ProbeTokens.issue(KEY, Instant.now());
        report(probe(PODS.get(0), token));

        assertCounted(probe(PODS.get(1), token), 1);
        assertCounted(probe(PODS.get(0), token), 0);
    }

    @Test
    void anExpiredOrFutureTokenIsAnOrdinaryRequest() {
        assertCounted(probe(PODS.get(0), ProbeTokens.issue(KEY, Instant.now().minusSeconds(125))), 1);
        assertCounted(probe(PODS.get(0), ProbeTokens.issue(KEY, Instant.now().plusSeconds(600))), 0);
    }

    @Test
    void aTokenOfAnotherKeyIsAnOrdinaryRequest() {
        assertCounted(probe(PODS.get(0), ProbeTokens.issue("another key", Instant.now())), 1);
        assertCounted(probe(world.service, ProbeTokens.issue(KEY, Instant.now())), 0);
    }

    private static void assertCounted(HttpResponse<String> response, int remaining) {
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEmpty();
        assertThat(ServiceWorld.header(response, "RateLimit")).startsWith("\"per-ip\";r=" + remaining + ";");
    }

    @Test
    void aReportAboutAnOversizedRequestStaysSmall() {
        String target = "/api/" + "x".repeat(7000) + "?redtier-probe=" + ProbeTokens.issue(KEY, Instant.now());

        HttpResponse<String> response = check(PODS.get(0), "\"".repeat(3000), target);

        assertThat(report(response).knownHost()).isFalse();
        assertThat(response.body()).hasSizeLessThan(1000);
    }

    @Test
    void reportsChecksForUnknownHostsButNotForUnknownPaths() {
        check(PODS.get(0), HOST, "/unlimited");
        check(PODS.get(0), "alias.example.com", "/api/items");

        try (Jedis redis = world.jedis()) {
            eventually().untilAsserted(() -> assertThat(redis.keys("redtier:reports:*").stream()
                            .flatMap(key -> redis.hvals(key).stream())
                            .flatMap(json -> InstanceReport.read(json).stream())
                            .map(InstanceReport::gateway)
                            .filter(calls -> calls.unmatched() == 2)
                            .map(GatewayCalls::unknownHosts))
                    .containsExactly(1L));
        }
    }
}
