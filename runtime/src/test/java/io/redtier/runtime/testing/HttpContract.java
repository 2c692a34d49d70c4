package io.redtier.runtime.testing;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The error responses that a client gets from the sidecar, Spring MVC, WebFlux and Quarkus alike. The server under test
 * uses {@link #policies()}, and answers GET requests for these paths:
 *
 * <ul>
 *   <li>{@code /contract/private} and {@code /contract/limited}, without any code of the library;
 *   <li>{@code /contract/locked}, while it holds the lock {@code contract} with the key {@code -};
 *   <li>{@code /contract/cached}, from the cache {@code contract}.
 * </ul>
 */
public final class HttpContract implements AutoCloseable {
    public static final long GENERATION = 10;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String POLICIES = """
            {"schemaVersion": 1, "generation": %s, "workload": {"namespace": "a", "kind": "Deployment", "name": "a"},
             "clusters": {"a/a": {"mode": "Standalone", "endpoints": ["%s"]}},
             "locks": {"contract": {"cluster": "a/a", "keyPrefix": "a:", "lease": "5m"}},
             "caches": {"contract": {"cluster": "a/a", "keyPrefix": "a:", "ttl": "1h", "onRedisFailure": {"mode": "Fail"},
               "http": {"paths": ["/contract/cached"]}}},
             "limits": {
               "hourly": {"cluster": "a/a", "keyPrefix": "rl:hourly:", "algorithm": "FixedWindow",
                 "rate": {"limit": 1, "window": "1h"}, "key": [{"from": "ClientIp"}], "when": {"paths": ["/contract/limited"]}},
               "members": {"cluster": "a/a", "keyPrefix": "rl:members:", "algorithm": "FixedWindow",
                 "rate": {"limit": 1, "window": "1h"}, "key": [{"from": "Claim", "name": "sub"}],
                 "when": {"paths": ["/contract/private"]},
                 "jwt": {"onInvalidToken": "Reject", "issuers": [{"issuer": "test", "audiences": ["shop"], "jwks": %s}]}}}}
            """;

    private final RedisServers servers = new RedisServers();
    private final RedisServers.Server redis = servers.primary();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String keys =
            "{\"keys\": [" + SigningKey.generate("key", "ES256").jwk() + "]}";

    public PolicyDocument policies() {
        String json = POLICIES.formatted(GENERATION, redis.address(), JSON.valueToTree(keys));
        return PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Checks a server that is connected to Redis, and stops Redis.
     *
     * @param cacheProblem the name of the problem when the cache fails; the sidecar has released a name of its own
     */
    public void verify(int port, String cacheProblem) throws IOException, InterruptedException {
        requiresAToken(port);
        rejectsARequestOverTheLimit(port);
        reportsAHeldLock(port);
        assertThat(get(port, "cached").statusCode()).isEqualTo(200);
        redis.kill();
        assertUnavailable(get(port, "locked"), "unavailable");
        // The first requests after the crash can still be served from memory.
        eventually().until(() -> get(port, "cached").statusCode(), actual -> actual != 200);
        assertUnavailable(get(port, "cached"), cacheProblem);
    }

    private void requiresAToken(int port) throws IOException, InterruptedException {
        HttpResponse<String> response = get(port, "private");
        JsonNode problem = problem(response, 401, "token-required", "limit");
        assertThat(problem.path("title").asText()).isEqualTo("Valid token required");
        assertThat(problem.path("limit").asText()).isEqualTo("members");
        assertThat(response.headers().allValues("WWW-Authenticate")).containsExactly("Bearer");
        assertThat(response.headers().allValues("Retry-After")).isEmpty();
    }

    private void rejectsARequestOverTheLimit(int port) throws IOException, InterruptedException {
        assertThat(get(port, "limited").statusCode()).isEqualTo(200);
        HttpResponse<String> response = get(port, "limited");
        JsonNode problem = problem(response, 429, "rate-limited", "retryAfterSeconds", "limit");
        long seconds = problem.path("retryAfterSeconds").longValue();
        assertThat(seconds).isBetween(3000L, 3600L);
        assertThat(problem.path("title").asText()).isEqualTo("Too many requests");
        assertThat(problem.path("limit").asText()).isEqualTo("hourly");
        assertThat(response.headers().allValues("Retry-After")).containsExactly(Long.toString(seconds));
        assertThat(response.headers().allValues("RateLimit-Policy")).containsExactly("\"hourly\";q=1;w=3600");
        assertThat(response.headers().allValues("RateLimit"))
                .singleElement()
                .asString()
                .startsWith("\"hourly\";r=0;t=" + seconds);
    }

    private void reportsAHeldLock(int port) throws IOException, InterruptedException {
        try (Redtier other = Instances.patient().document(policies()).build()) {
            Instances.awaitConnected(other);
            try (LockHandle held = other.lock("contract").acquire("-")) {
                HttpResponse<String> response = get(port, "locked");
                JsonNode problem = problem(response, 409, "locked");
                assertThat(problem.path("title").asText()).isEqualTo("Locked by another request");
                assertThat(response.headers().allValues("Retry-After")).isEmpty();
            }
        }
        assertThat(get(port, "locked").statusCode()).isEqualTo(200);
    }

    private void assertUnavailable(HttpResponse<String> response, String name) throws IOException {
        JsonNode problem = problem(response, 503, name, "retryAfterSeconds");
        assertThat(problem.path("retryAfterSeconds").longValue()).isOne();
        assertThat(response.headers().allValues("Retry-After")).containsExactly("1");
        assertThat(response.body()).doesNotContain(redis.address(), "a/a");
    }

    private static JsonNode problem(HttpResponse<String> response, int status, String name, String... members)
            throws IOException {
        assertThat(response.statusCode())
                .as("%s: %s", response.uri(), response.body())
                .isEqualTo(status);
        assertThat(response.headers().allValues("Content-Type")).containsExactly("application/problem+json");
        assertThat(response.body()).endsWith("}\n");
        JsonNode problem = JSON.readTree(response.body());
        assertThat(problem.properties().stream().map(Map.Entry::getKey))
                .startsWith("type", "title", "status", "detail")
                .containsAll(List.of(members))
                .hasSize(4 + members.length);
        assertThat(problem.path("type").asText()).isEqualTo("urn:redtier:problem:" + name);
        assertThat(problem.path("status").intValue()).isEqualTo(status);
        assertThat(problem.path("detail").asText()).isNotBlank();
        return problem;
    }

    private HttpResponse<String> get(int port, String route) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + port + "/contract/" + route);
        HttpRequest request =
                HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(60)).build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() throws IOException {
        servers.close();
    }
}
