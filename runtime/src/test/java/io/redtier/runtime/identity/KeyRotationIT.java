package io.redtier.runtime.identity;

import static io.redtier.runtime.testing.KeyServer.ISSUER;
import static io.redtier.runtime.testing.KeyServer.payload;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.identity.RemoteKeys.Intervals;
import io.redtier.runtime.testing.KeyServer;
import io.redtier.runtime.testing.SigningKey;
import io.redtier.runtime.testing.TokenPolicies;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How instances follow the keys of an issuer, and what they do when the issuer fails. */
class KeyRotationIT {
    private static final SigningKey OLD = SigningKey.generate("old", "ES256");
    private static final SigningKey NEW = SigningKey.generate("new", "ES256");
    private static final String OLD_TOKEN = OLD.sign(payload("'sub': 'ann'"));
    private static final String NEW_TOKEN = NEW.sign(payload("'sub': 'ann'"));
    private static final Duration NEVER = Duration.ofDays(1);
    private static final Duration SOON = Duration.ofMillis(20);

    private final KeyServer server = new KeyServer(OLD);
    private volatile PolicyDocument document = document("'jwksUrl': '" + server.url() + "'");
    private Identities identities;

    @AfterEach
    void stop() {
        identities.close();
        server.close();
    }

    @Test
    void aTokenWithAnUnknownKeyTriggersADownload() {
        start(NEVER, SOON);
        server.publish(OLD, NEW);

        assertThat(verify(NEW_TOKEN)).isEqualTo(TokenResult.UNKNOWN_KEY);
        eventually().untilAsserted(() -> assertThat(verify(NEW_TOKEN)).isEqualTo(TokenResult.VALID));
        assertThat(verify(OLD_TOKEN)).isEqualTo(TokenResult.VALID);
    }

    @Test
    void unknownKeysCannotFloodTheIssuer() {
        start(NEVER, NEVER);
        for (int i = 0; i < 500; i++) {
            assertThat(verify(NEW_TOKEN)).isEqualTo(TokenResult.UNKNOWN_KEY);
        }

        eventually()
                .during(Duration.ofMillis(200))
                .until(() -> verify(NEW_TOKEN) == TokenResult.UNKNOWN_KEY && server.requests() == 1);
    }

    @Test
    void removingAKeyInvalidatesItsCachedTokens() {
        start(SOON, NEVER);
        assertThat(lookup(OLD_TOKEN).cached("limit")).isNull();
        assertThat(verify(OLD_TOKEN)).isEqualTo(TokenResult.VALID);
        assertThat(lookup(OLD_TOKEN).cached("limit").values("sub")).containsExactly("ann");

        server.publish(NEW);

        eventually().untilAsserted(() -> assertThat(verify(OLD_TOKEN)).isEqualTo(TokenResult.UNKNOWN_KEY));
        assertThat(verify(NEW_TOKEN)).isEqualTo(TokenResult.VALID);
    }

    @Test
    void keepsTheLastKeysWhileDownloadsFailAndReportsWhy() {
        start(SOON, SOON);

        assertFailure(503, "busy", "the response has status 503");
        assertFailure(200, "<html>internal</html>", "the response is not a JSON Web Key Set");
        assertFailure(302, "moved", "the response has status 302");
        assertFailure(200, " ".repeat(KeyDownload.MAX_BYTES + 1), "the response is larger than 256 KiB");

        server.publish(OLD);
        eventually().untilAsserted(() -> assertThat(identities.keyErrors()).isEmpty());
    }

    @Test
    void decidesWhileTheIssuerHangs() {
        server.hang();
        identities = new Identities(() -> document, new SimpleMeterRegistry(), Clock.systemUTC());
        identities.update();
        eventually().untilAsserted(() -> assertThat(server.requests()).isEqualTo(1));

        assertThat(verify(OLD_TOKEN)).isEqualTo(TokenResult.KEYS_UNAVAILABLE);
        assertThat(identities.keyErrors())
                .as("the download has not timed out yet")
                .isEmpty();
    }

    @Test
    void aPolicyChangeKeepsDownloadedKeysAndReplacesKeysOfTheDocument() {
        start(NEVER, NEVER);
        server.hang();

        document = document.withGeneration(2);
        assertThat(verify(OLD_TOKEN)).isEqualTo(TokenResult.VALID);

        document = document(TokenPolicies.jwks(NEW));
        assertThat(verify(OLD_TOKEN)).isEqualTo(TokenResult.UNKNOWN_KEY);
        assertThat(verify(NEW_TOKEN)).isEqualTo(TokenResult.VALID);
    }

    @Test
    void trustsAPrivateCaOnlyWithItsBundle(@TempDir Path directory) throws Exception {
        KeyStore store = certificate(directory.resolve("server.p12"));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, "throwaway".toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        HttpsServer https = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        https.setHttpsConfigurator(new HttpsConfigurator(context));
        try (KeyServer secure = new KeyServer(https, OLD)) {
            String url = "'jwksUrl': '" + secure.url() + "'";
            document = document(url);
            start(NEVER, SOON);
            eventually().untilAsserted(() -> assertThat(identities.keyErrors().get(ISSUER))
                    .contains("set caBundle"));

            document = document(url + ", 'caBundle': '-----BEGIN CERTIFICATE-----\\n"
                    + Base64.getEncoder()
                            .encodeToString(store.getCertificate("mykey").getEncoded())
                    + "\\n-----END CERTIFICATE-----\\n'");
            eventually().untilAsserted(() -> assertThat(verify(OLD_TOKEN)).isEqualTo(TokenResult.VALID));
        }
    }

    private static KeyStore certificate(Path file) throws Exception {
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=issuer",
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-storepass",
                        "throwaway",
                        "-keystore",
                        file.toString())
                .start();
        assertThat(keytool.waitFor()).isZero();
        return KeyStore.getInstance(file.toFile(), "throwaway".toCharArray());
    }

    private void assertFailure(int status, String body, String error) {
        server.respond(status, body);
        eventually().untilAsserted(() -> assertThat(identities.keyErrors()).isEqualTo(Map.of(ISSUER, error)));
        assertThat(verify(OLD.sign(payload("'sub': 'bob'")))).isEqualTo(TokenResult.VALID);
    }

    private void start(Duration period, Duration minimum) {
        identities = new Identities(
                () -> document, new SimpleMeterRegistry(), Clock.systemUTC(), new Intervals(period, minimum));
        identities.prepare(document, Duration.ofMinutes(1));
        identities.update();
    }

    private static PolicyDocument document(String source) {
        return TokenPolicies.document(
                "redis:1",
                Map.of(
                        "limit",
                        "'key': [{'from': 'Claim', 'name': 'sub'}], 'jwt': {'issuers': ["
                                + TokenPolicies.issuer(ISSUER, source) + "]}"));
    }

    private Identities.Lookup lookup(String token) {
        return identities.of(
                document,
                RequestAttributes.builder()
                        .header("Authorization", "Bearer " + token)
                        .build());
    }

    private TokenResult verify(String token) {
        return lookup(token).verify("limit").result();
    }
}
