package io.redtier.sidecar;

import static io.redtier.sidecar.ServiceWorld.HOST;
import static io.redtier.sidecar.ServiceWorld.header;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitRequest;
import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitResponse;
import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitResponse.Code;
import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitServiceGrpc;
import io.grpc.ManagedChannel;
import io.redtier.sidecar.proxy.LoadLimits;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/** A rate limit service with memory for eight requests, of which seven may wait, and four may wait in queues. */
@Timeout(300)
class ServiceOverloadIT {
    private static final String[] NONE = {};
    private static ServiceWorld world;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new ServiceWorld(directory, new LoadLimits(100, 8, 100, 100), documents -> documents
                .route("/api", "api")
                .limit("api", "per-ip", "{'when':{'methods':['GET']}}")
                .route("/shadow", "shadow")
                .limit("shadow", "per-ip", "{'mode':'Shadow'}")
                .route("/queue", "queue")
                .limit("queue", "slow", "{'algorithm':'LeakyBucket','rate':{'limit':1,'window':'1h','queueSize':50}}")
                .limit("queue", "quota", "{'rate':{'limit':6,'window':'1h'}}")
                .route("/spread", "spread")
                .limit(
                        "spread",
                        "fast",
                        "{'algorithm':'LeakyBucket','rate':{'limit':10,'window':'1s','queueSize':5}}"));
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    /** Sends checks without reading their responses. */
    private static List<RawClient> open(int count, String client, String path) throws IOException {
        List<RawClient> checks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            checks.add(new RawClient(world.service.httpPort()));
            checks.get(i)
                    .send("GET /check/ext-authz" + path + " HTTP/1.1\r\nHost: " + HOST + "\r\nX-Forwarded-For: "
                            + client + "\r\n\r\n");
        }
        return checks;
    }

    /** Asks as Envoy does over gRPC. */
    private static RateLimitResponse call(String client, String path) {
        ManagedChannel channel = EnvoyProtocolIT.channel(world.service.grpcPort());
        try {
            return RateLimitServiceGrpc.newBlockingStub(channel)
                    .shouldRateLimit(RateLimitRequest.newBuilder()
                            .addDescriptors(EnvoyProtocolIT.descriptor(
                                    "remote_address", client, "host", HOST, "method", "GET", "path", path))
                            .build());
        } finally {
            channel.shutdownNow();
        }
    }

    private static void awaitMetric(String line) {
        eventually().untilAsserted(() -> assertThat(metrics()).contains(line));
    }

    private static String metrics() {
        return world.get(world.service.managementPort(), "/metrics").body();
    }

    private static double allowedChecks() {
        return metrics()
                .lines()
                .filter(line -> line.startsWith("redtier_ratelimit_checks_total{result=\"allowed\"}"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Test
    void fullQueuesAffectNoOtherLimitAndAbandonedChecksFreeTheirMemory() throws IOException {
        String client = world.newClient();
        assertThat(world.check(client, "/queue").statusCode()).isEqualTo(200);
        double allowed = allowedChecks();
        List<RawClient> queued = open(4, client, "/queue");
        eventually().until(ServiceOverloadIT::allowedChecks, count -> count == allowed + 4);

        // Without a refund, the first rejection would use up the quota.
        for (int i = 0; i < 2; i++) {
            assertThat(world.check(client, "/queue").body()).contains("overloaded");
        }
        assertThat(world.check(client, "/api").statusCode()).isEqualTo(200);

        for (RawClient check : queued) {
            check.close();
        }
        // This request fits only if no other check holds memory.
        String other = world.newClient();
        eventually()
                .until(() ->
                        world.check(other, "/api", "Cookie", "c".repeat(50_000)).statusCode() == 200);
        for (int i = 0; i < 6; i++) {
            assertThat(world.check(client, "/spread").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void overloadRejectsOnlyRequestsWithAnEnforcedLimitAndIsNoFailure() throws IOException {
        String client = world.newClient();
        // The overload ends with the command timeout, so the slow first gRPC call and scrape come before it.
        assertThat(call(client, "/unlimited").getOverallCode()).isEqualTo(Code.OK);
        double allowed = allowedChecks();
        List<RawClient> waiting;
        try (Jedis redis = world.jedis()) {
            redis.clientPause(Waits.LIMIT.toMillis(), ClientPauseMode.WRITE);
            try {
                waiting = open(8, world.newClient(), "/shadow");
                // The check that does not fit is answered immediately, and the others wait for Redis.
                eventually().until(ServiceOverloadIT::allowedChecks, count -> count == allowed + 1);
                awaitMetric("redtier_sidecar_open_requests 7.0");
                HttpResponse<String> nginx = world.check("/check/auth-request", HOST, client, "/api", NONE);

                assertThat(nginx.statusCode()).isEqualTo(403);
                assertThat(header(nginx, "Redtier-Status")).isEqualTo("429");
                assertThat(header(nginx, "Retry-After")).isEqualTo("1");
                assertThat(world.check(client, "/api").statusCode()).isEqualTo(429);
                assertThat(world.check(client, "/shadow").statusCode()).isEqualTo(200);
                assertThat(world.check(client, "/unlimited").statusCode()).isEqualTo(200);

                RateLimitResponse grpc = call(client, "/api");
                assertThat(grpc.getOverallCode()).isEqualTo(Code.OVER_LIMIT);
                assertThat(grpc.getRawBody().toStringUtf8()).contains("overloaded");
                assertThat(grpc.getResponseHeadersToAddList())
                        .anyMatch(header -> header.getKey().equals("Retry-After")
                                && header.getValue().equals("1"));
                assertThat(call(client, "/shadow").getOverallCode()).isEqualTo(Code.OK);
                assertThat(call(client, "/unlimited").getOverallCode()).isEqualTo(Code.OK);
            } finally {
                redis.clientUnpause();
            }
        }
        for (RawClient check : waiting) {
            try (check) {
                assertThat(check.readTo("\r\n\r\n")).startsWith("HTTP/1.1 200");
            }
        }
        assertThat(world.check(client, "/api").statusCode()).isEqualTo(200);
        assertThat(call(client, "/api").getOverallCode()).isEqualTo(Code.OK);
    }

    @Test
    void largeHeadersCountAsSeveralRequests() {
        HttpResponse<String> large = world.check(world.newClient(), "/api", "Cookie", "c".repeat(90_000));

        assertThat(large.body()).contains("overloaded");
        assertThat(metrics()).containsPattern("redtier_sidecar_shed_total\\{limit=\"requests\"} [1-9]");
    }
}
