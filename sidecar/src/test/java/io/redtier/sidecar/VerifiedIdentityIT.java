package io.redtier.sidecar;

import static io.redtier.runtime.testing.KeyServer.payload;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.KeyServer;
import io.redtier.runtime.testing.SigningKey;
import io.redtier.runtime.testing.TokenPolicies;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.testredis.RedisProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Limits by claim and by API key in the sidecar, with a key server and a real Redis. */
class VerifiedIdentityIT {
    private static final SigningKey KEY = SigningKey.generate("one", "ES256");
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static RedisProcess redis;
    private static TestApp app;
    private static KeyServer issuer;
    private static PolicyDocument document;
    private static Sidecar sidecar;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        redis = RedisProcess.start(directory);
        app = new TestApp();
        issuer = new KeyServer(KEY);
        String bySub = "'key': [{'from': 'Claim', 'name': 'sub'}], ";
        document = TokenPolicies.document(
                redis.address(),
                Map.of(
                        "open", bySub + "'when': {'paths': ['/open']}, " + TokenPolicies.jwt(issuer, "Anonymous"),
                        "closed", bySub + "'when': {'paths': ['/closed']}, " + TokenPolicies.jwt(issuer, "Reject"),
                        "key",
                                "'key': [{'from': 'Header', 'name': 'Authorization', 'secret': true}], 'when': {'paths': ['/key']}"));
        sidecar = new Sidecar(
                new SidecarConfig(
                        "127.0.0.1",
                        0,
                        "127.0.0.1",
                        app.port(),
                        SidecarConfig.AppProtocol.Http1,
                        SidecarConfig.SourceAddress.Pod,
                        0,
                        List.of(),
                        Duration.ofSeconds(1),
                        "",
                        null),
                Redtier.builder().document(document).commandTimeout(Duration.ofSeconds(10)));
        sidecar.start();
        String token = KEY.sign(payload("'sub': 'first'"));
        eventually().until(() -> get("/closed", token).statusCode(), code -> code != 401);
        eventually()
                .until(() ->
                        get("/closed", token).headers().firstValue("RateLimit").isPresent());
    }

    @AfterAll
    static void stop() {
        sidecar.close();
        issuer.close();
        app.close();
        redis.close();
    }

    @Test
    void forgedTokensDoNotUseUpTheLimitOfAUser() throws Exception {
        String forged = SigningKey.generate("one", "ES256").sign(payload("'sub': 'ann'"));
        String genuine = KEY.sign(payload("'sub': 'ann'"));

        for (String token : List.of(forged, genuine)) {
            assertThat(get("/open", token).statusCode()).isEqualTo(200);
            assertThat(get("/open", token).statusCode()).isEqualTo(200);
            assertThat(get("/open", token).statusCode()).isEqualTo(429);
        }
    }

    @Test
    void answersInvalidTokensWith401() throws Exception {
        String valid = payload("'sub': 'bob'");
        for (String token : List.of(
                KEY.sign(valid.replaceFirst("'exp': [0-9]+", "'exp': 1")),
                KEY.sign(valid.replace(KeyServer.AUDIENCE, "bank")),
                SigningKey.encode("{'alg': 'none'}") + "." + SigningKey.encode(valid) + ".",
                SigningKey.generate("unknown", "ES256").sign(valid),
                KEY.sign(payload("'sub': 'bob', 'x': '" + "x".repeat(13_000) + "'")),
                KEY.sign(payload("'name': 'bob'")))) {
            HttpResponse<String> response = get("/closed", token);

            assertThat(response.statusCode()).isEqualTo(401);
            assertThat(response.headers().firstValue("WWW-Authenticate")).contains("Bearer");
            assertThat(response.body()).contains("urn:redtier:problem:token-required");
        }
        assertThat(get("/closed", KEY.sign(valid)).statusCode()).isEqualTo(200);
        assertThat(metrics())
                .contains("redtier_limit_tokens_total{result=\"expired\"} 1", "redtier_limit_tokens_cached");
    }

    @Test
    void aSecretKeyPartAppearsNowhere() throws Exception {
        get("/key", "hunter2");
        get("/key", "hunter2");
        HttpResponse<String> rejected = get("/key", "hunter2");

        assertThat(rejected.statusCode()).isEqualTo(429);
        assertThat(rejected.body() + rejected.headers() + metrics()).doesNotContain("hunter2");
        try (Jedis direct = new Jedis(HostAndPort.from(redis.address()))) {
            assertThat(direct.keys("rl:key:*")).singleElement().asString().startsWith("rl:key:{sha256:");
            eventually("top keys are reported")
                    .untilAsserted(() -> assertThat(direct.hvals(KeySchema.reportsKey(document.workload()))
                                    .toString())
                            .contains("\"sha256:")
                            .doesNotContain("hunter2"));
        }
    }

    private static String metrics() throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + sidecar.managementPort() + "/metrics");
        return CLIENT.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                .body();
    }

    private static HttpResponse<String> get(String path, String token) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + sidecar.port() + path);
        return CLIENT.send(
                HttpRequest.newBuilder(uri)
                        .header("Authorization", "Bearer " + token)
                        .build(),
                BodyHandlers.ofString());
    }
}
