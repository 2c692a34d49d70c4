package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.KeyServer;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.SigningKey;
import io.redtier.runtime.testing.TokenPolicies;
import io.redtier.sidecar.config.ServiceConfig;
import io.redtier.sidecar.config.SidecarConfig;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Pods that start while the token issuer is unavailable. */
@Timeout(300)
class IssuerKeysIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final SigningKey KEY = SigningKey.generate("one", "ES256");
    private static final String READY = "/health/ready";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final KeyServer issuer = new KeyServer();
    private final Origin app = new Origin();

    @AfterEach
    void stop() {
        issuer.close();
        app.close();
    }

    @Test
    void aSidecarIsNotReadyAndAnswers503UntilItHasTheKeys() throws Exception {
        app.answer("/x");
        SidecarConfig config = SidecarConfig.from(Map.of(
                "REDTIER_LISTEN_HOST", "127.0.0.1",
                "REDTIER_LISTEN_PORT", "0",
                "REDTIER_MANAGEMENT_PORT", "0",
                "REDTIER_DRAIN", "1s",
                "REDTIER_APP_PORT", Integer.toString(app.port())));
        try (Sidecar sidecar = new Sidecar(config, withoutKeys())) {
            sidecar.start();
            assertThat(get(sidecar.managementPort(), READY).statusCode()).isEqualTo(503);
            assertThat(get(sidecar.managementPort(), "/health/live").statusCode())
                    .isEqualTo(200);
            HttpResponse<String> rejected = get(sidecar.port(), "/x");
            assertThat(rejected.statusCode()).isEqualTo(503);
            assertThat(rejected.headers().firstValue("Retry-After")).contains("5");
            assertThat(rejected.body()).contains("issuer-keys-unavailable", "\"retryAfterSeconds\":5");

            issuer.publish(KEY);
            // A retry must fetch the keys, not the refresh after a minute.
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> get(sidecar.port(), "/x").statusCode(), code -> code == 200);
            assertThat(get(sidecar.managementPort(), READY).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void theRateLimitServiceIsNotReadyWithoutTheKeys() throws Exception {
        ServiceConfig config = new ServiceConfig("127.0.0.1", 0, 0, 0, Duration.ZERO, Duration.ZERO);
        try (RateLimitService service = new RateLimitService(config, withoutKeys())) {
            service.start();
            HttpResponse<String> connected = eventually()
                    .until(() -> get(service.managementPort(), READY), state -> state.body()
                            .contains("\"shop/shop\":true"));

            assertThat(connected.statusCode()).isEqualTo(503);
        }
    }

    private Redtier.Builder withoutKeys() {
        issuer.respond(500, "unavailable");
        String limit = "'key': [{'from': 'Claim', 'name': 'sub'}], " + TokenPolicies.jwt(issuer, "Reject");
        return Instances.patient()
                .document(TokenPolicies.document(REDIS.server().address(), Map.of("user", limit)));
    }

    private HttpResponse<String> get(int port, String path) throws Exception {
        return client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .header("Authorization", "Bearer " + KEY.sign(KeyServer.payload("'sub': 'ann'")))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
