package io.redtier.operator.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.devcluster.apiserver.ApiServer;
import io.redtier.devcluster.apiserver.ApiServerConfig;
import io.redtier.operator.rediscluster.tls.StandaloneCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two operator pods that create and renew the webhook's certificate. */
class CertificateStoreMockTest {

    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
    private static final String HOST = "redtier-operator.default.svc";

    private static ApiServer server;
    private static KubernetesClient client;

    private final CertificateStore one = new CertificateStore(client, "default");
    private final CertificateStore other = new CertificateStore(client, "default");

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = ApiServer.start(ApiServerConfig.in(folder));
        client = server.client();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void install() {
        secret().delete();
        configure("true");
    }

    private static void configure(String injectCa) {
        configuration().delete();
        client.resource("""
                        apiVersion: admissionregistration.k8s.io/v1
                        kind: MutatingWebhookConfiguration
                        metadata: {name: redtier-operator, annotations: {redtier.io/inject-ca: "%s"}}
                        webhooks:
                          - {name: a.redtier.io, clientConfig: {url: "https://127.0.0.1/a"}}
                          - {name: b.redtier.io, clientConfig: {url: "https://127.0.0.1/b", caBundle: Zm9v}}
                        """.formatted(injectCa)).create();
    }

    private static Resource<MutatingWebhookConfiguration> configuration() {
        return client.admissionRegistration()
                .v1()
                .mutatingWebhookConfigurations()
                .withName(CertificateStore.NAME);
    }

    private static Resource<Secret> secret() {
        return client.secrets().inNamespace("default").withName(CertificateStore.SECRET);
    }

    private static List<String> bundles() {
        return configuration().get().getWebhooks().stream()
                .map(webhook -> webhook.getClientConfig().getCaBundle())
                .map(bundle ->
                        bundle == null ? "" : new String(Base64.getDecoder().decode(bundle), StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void podsThatStartTogetherAgreeOnOneTrustedCertificate() {
        List<StandaloneCertificate> presented = Stream.of(one, other)
                .map(store ->
                        CompletableFuture.supplyAsync(() -> afterConflicts(store), task -> new Thread(task).start()))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();

        assertThat(presented.get(0)).isEqualTo(presented.get(1));
        assertThat(presented.get(0).isUsableFor(HOST, START)).isTrue();
        assertThat(bundles()).containsOnly(presented.get(0).ca());
    }

    private static StandaloneCertificate afterConflicts(CertificateStore store) {
        while (true) {
            try {
                return store.synchronize(START);
            } catch (KubernetesClientException e) {
                assertThat(e.getCode()).as(e.getMessage()).isEqualTo(409);
            }
        }
    }

    @Test
    void aRenewalTrustsTheNewCaFirstAndRemovesTheOldOneLast() {
        StandaloneCertificate first = one.synchronize(START);
        Instant due = first.notAfter().minus(CertificateRotation.RENEW_BEFORE);
        String version = secret().get().getMetadata().getResourceVersion();
        assertThat(other.synchronize(due)).isEqualTo(first);
        assertThat(secret().get().getMetadata().getResourceVersion()).isEqualTo(version);

        assertThat(one.synchronize(due.plusSeconds(1))).isEqualTo(first);
        List<String> both = bundles();
        assertThat(new CertificateStore(client, "default").synchronize(due.plusSeconds(30)))
                .isEqualTo(first);
        StandaloneCertificate second = other.synchronize(due.plus(Duration.ofMinutes(2)));
        assertThat(second).isNotEqualTo(first);
        assertThat(bundles()).isEqualTo(both).containsOnly(second.ca() + first.ca());

        assertThat(one.synchronize(due.plus(Duration.ofMinutes(11)))).isEqualTo(second);
        assertThat(bundles()).containsOnly(second.ca());
    }

    @Test
    void aRenewalWaitsUntilItsCaIsInTheConfiguration() {
        StandaloneCertificate first = one.synchronize(START);
        MutatingWebhookConfiguration unpatched = configuration().get();
        unpatched.getMetadata().setResourceVersion(null);
        Instant due = first.notAfter().minus(CertificateRotation.RENEW_BEFORE).plusSeconds(1);
        one.synchronize(due);
        client.resource(unpatched).update();
        Instant later = due.plus(Duration.ofHours(1));

        assertThat(other.synchronize(later)).isEqualTo(first);
        StandaloneCertificate second = one.synchronize(later.plus(Duration.ofMinutes(2)));

        assertThat(bundles()).containsOnly(second.ca() + first.ca());
    }

    @Test
    void aDeletedSecretIsReplacedWhileThePresentedCertificateStaysTrusted() {
        StandaloneCertificate first = one.synchronize(START);
        secret().delete();

        assertThat(one.synchronize(START.plusSeconds(5))).isEqualTo(first);
        StandaloneCertificate second = other.synchronize(START.plusSeconds(120));

        assertThat(bundles()).containsOnly(second.ca() + first.ca());
        assertThat(second).isNotEqualTo(first);
    }

    @Test
    void aPodThatIsBeingUninstalledLeavesNoSecretBehind() {
        StandaloneCertificate first = one.synchronize(START);
        configuration().delete();
        secret().delete();

        assertThat(one.synchronize(START)).isEqualTo(first);
        assertThat(secret().get()).isNull();
    }

    @Test
    void anExpiredCertificateIsReplacedImmediately() {
        Instant later = one.synchronize(START).notAfter().plusSeconds(1);

        StandaloneCertificate second = one.synchronize(later);

        assertThat(second.isUsableFor(HOST, later)).isTrue();
        assertThat(bundles()).containsOnly(second.ca());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ca.crt", "tls.crt", "tls.key"})
    void aDamagedEntryOfTheSecretIsReplaced(String key) {
        String foreign = CertificateRotation.next(Map.of(), Optional.empty(), HOST, START)
                .data()
                .get(key);
        for (String value : List.of("", "Zm9v", foreign)) {
            one.synchronize(START);
            Secret damaged = secret().get();
            damaged.getData().put(key, value);
            client.resource(damaged).update();

            StandaloneCertificate repaired = new CertificateStore(client, "default").synchronize(START);

            assertThat(secret().get().getData().get(key)).isNotEqualTo(value);
            assertThat(bundles()).containsOnly(repaired.ca());
        }
    }

    @Test
    void onlyAConfigurationWithTheAnnotationGetsTheCa() {
        configuration().delete();
        StandaloneCertificate certificate = one.synchronize(START);

        configure("false");
        one.synchronize(START);
        assertThat(bundles()).containsExactly("", "foo");

        configure("true");
        one.synchronize(START);
        assertThat(bundles()).containsOnly(certificate.ca());
    }
}
