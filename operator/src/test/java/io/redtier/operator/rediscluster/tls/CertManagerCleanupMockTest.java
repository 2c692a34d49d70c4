package io.redtier.operator.rediscluster.tls;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.UseConsent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.TlsSpec;
import io.redtier.devcluster.apiserver.ApiServer;
import io.redtier.devcluster.apiserver.ApiServerConfig;
import io.redtier.operator.ManualClock;
import io.redtier.operator.policy.Settings;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ReferencedSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Secret that cert-manager issues is deleted only when nothing uses it. */
class CertManagerCleanupMockTest {

    private static final String NAME = "shop-cert-manager";
    private static final String REQUESTED = "certManager: {issuerRef: {name: company}}";

    private static ApiServer server;
    private static KubernetesClient client;
    private static int namespaces;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
    private final String namespace = "shop-" + namespaces++;
    private CertManagerCleanup cleanup;
    private RedisCluster cluster;
    private Resource<GenericKubernetesResource> certificate;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        server = ApiServer.start(ApiServerConfig.in(directory));
        client = server.client();
        client.resource(Files.readString(Path.of("../crds/redisclusters.redtier.io-v1.yml")))
                .create();
        client.resource(CertManager.DEFINITION).create();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void issue() {
        client.resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + namespace + "}")
                .create();
        RedisCluster wanted = Specs.standalone();
        wanted.getMetadata().setNamespace(namespace);
        wanted.getMetadata().setUid(null);
        wanted.getSpec().setSentinel(null);
        wanted.getSpec().setTls(Serialization.unmarshal(REQUESTED, TlsSpec.class));
        cluster = eventually()
                .ignoreException(KubernetesClientException.class)
                .until(() -> client.resource(wanted).create(), created -> true);
        certificate = client.resource(CertificateRequest.of(cluster, List.of("shop")));
        certificate.create();
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(NAME)
                        .addToAnnotations("cert-manager.io/certificate-name", NAME)
                        .endMetadata()
                        .build())
                .create();
        ClusterMemory memory = new ClusterMemory();
        cleanup = new CertManagerCleanup(
                memory,
                new ReferencedSecrets(
                        memory, client, clock, Settings.with(Map.of()).operator()),
                clock);
        reconcile(REQUESTED);
        assertThat(secret().get().hasOwnerReferenceFor(cluster)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void keepsTheSecretThatTheSpecRefersTo(String enabled) {
        reconcile("enabled: " + enabled + "\nsecretRef: {name: " + NAME + "}");
        assertKept();

        reconcile("enabled: true");
        assertDeleted();
    }

    @Test
    void keepsASecretThatIsLabeledForOtherResources() {
        secret().edit(found -> new SecretBuilder(found)
                .editMetadata()
                .addToLabels(UseConsent.LABEL, UseConsent.ALLOWED)
                .endMetadata()
                .build());

        reconcile(REQUESTED);
        assertKept();
        reconcile("enabled: true");
        assertKept();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "volumes: [{name: ca, secret: {secretName: %s}}], containers: [{name: app, image: app}]",
                "volumes: [{name: ca, projected: {sources: [{secret: {name: %s}}]}}], containers: [{name: app, image: app}]",
                "containers: [{name: app, image: app, envFrom: [{secretRef: {name: %s}}]}]",
                "containers: [{name: app, image: app}], initContainers: [{name: init, image: app,"
                        + " env: [{name: CA, valueFrom: {secretKeyRef: {name: %s, key: ca.crt}}}]}]"
            })
    void keepsTheSecretWhileAPodUsesIt(String pod) {
        client.resource("apiVersion: v1\nkind: Pod\nmetadata: {name: app, namespace: " + namespace + "}\nspec: {"
                        + pod.replace("%s", NAME) + "}")
                .create();
        reconcile(REQUESTED);
        assertKept();
        reconcile("enabled: true");
        assertKept();

        client.pods().inNamespace(namespace).withName("app").withGracePeriod(0).delete();
        reconcile("enabled: true");
        assertDeleted();
    }

    private void reconcile(String tls) {
        cluster.getSpec().setTls(Serialization.unmarshal(tls, TlsSpec.class));
        clock.advance(Duration.ofMinutes(2));
        cleanup.apply(cluster, true, client);
    }

    private void assertKept() {
        assertThat(secret().get()).as("the Secret").isNotNull();
        assertThat(certificate.get()).as("the Certificate, which renews it").isNotNull();
        assertThat(secret().get().getMetadata().getOwnerReferences())
                .as("owners whose deletion would delete the Secret")
                .isEmpty();
    }

    private void assertDeleted() {
        assertThat(secret().get()).isNull();
        assertThat(certificate.get()).isNull();
    }

    private Resource<Secret> secret() {
        return client.secrets().inNamespace(namespace).withName(NAME);
    }
}
