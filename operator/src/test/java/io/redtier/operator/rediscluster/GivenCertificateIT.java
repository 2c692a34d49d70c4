package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.tls.CertManager;
import io.redtier.operator.rediscluster.tls.GivenCertificates;
import io.redtier.testredis.Slow;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.UnifiedJedis;

/** RedisClusters with certificates that the operator has not made. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class GivenCertificateIT {

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    /** cert-manager itself is played by the test: it issues what its object Certificate asks for. */
    @Test
    @Slow
    void certManagerIsAskedForACertificateThatNamesTheNodes() throws CertificateException {
        kubernetes.client().resource(CertManager.DEFINITION).serverSideApply();
        String spec = "mode: Sentinel\nreplicas: 2\nmemory: {maxMemory: 64Mi}\n"
                + "version: \"7.0\"\ntls: {certManager: {issuerRef: {name: company, kind: ClusterIssuer},"
                + " commonName: shop.example.com, keyType: RSA-2048}}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "cert-manager", spec)) {
            shop.awaitCondition("ConfigurationApplied", "False", "CertificateRefused");
            assertThat(shop.condition("ConfigurationApplied").get().getMessage())
                    .contains("kubectl describe certificate shop-cert-manager -n cert-manager");
            CertManager issuer = new CertManager(shop.client(), "cert-manager");
            eventually("it is issued, and again for the addresses of the pods")
                    .until(() -> issuer.issue()
                            && "Ready".equals(String.valueOf(shop.status().getPhase())));
            eventually("the addresses are in it")
                    .until(() -> issuer.issue()
                            && shop.pods(Labels.REDIS).stream().allMatch(pod -> issuer.names()
                                    .contains(pod.getStatus().getPodIP())));
            X509Certificate issued = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(Base64.getDecoder()
                            .decode(shop.client()
                                    .secrets()
                                    .inNamespace("cert-manager")
                                    .withName("shop-cert-manager")
                                    .get()
                                    .getData()
                                    .get("tls.crt"))));
            assertThat(issued.getSubjectX500Principal().getName()).isEqualTo("CN=shop.example.com");
            assertThat(issued.getPublicKey().getAlgorithm()).isEqualTo("RSA");
            try (UnifiedJedis client = TlsClient.connect(shop, shop.binding())) {
                assertThat(client.set("some", "value")).isEqualTo("OK");
            }
        }
    }

    @Test
    @Slow
    void theCertificateAndItsSecretAreDeletedWithCertManagerAndWithTheRedisCluster() {
        KubernetesClient client = kubernetes.client();
        client.resource(CertManager.DEFINITION).serverSideApply();
        String spec = "mode: Standalone\nmemory: {maxMemory: 64Mi}\nversion: \"7.0\"\n";
        String requested = spec + "tls: {certManager: {issuerRef: {name: company}, caSecretRef: {name: root}}}\n";
        Resource<Secret> issued = client.secrets().inNamespace("cleanup").withName("shop-cert-manager");
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "cleanup", requested)) {
            shop.awaitCondition("ConfigurationApplied", "False", "CertificateRefused");
            assertThat(shop.condition("ConfigurationApplied").get().getMessage())
                    .contains("there is no Secret root");
            GivenCertificates root = GivenCertificates.of("127.0.0.1");
            client.resource(root.secret("cleanup", "root")).create();
            awaitOwned(new CertManager(client, "cleanup"), issued);
            shop.awaitHealthy();
            assertThat(shop.binding().get("ca.crt")).contains(root.authority());

            shop.apply(spec + "tls: {}\n");
            eventually("the Secret is deleted").until(() -> issued.get() == null);
            assertThat(client.genericKubernetesResources("cert-manager.io/v1", "Certificate")
                            .inNamespace("cleanup")
                            .list()
                            .getItems())
                    .isEmpty();

            shop.apply(requested);
            awaitOwned(new CertManager(client, "cleanup"), issued);
            client.resources(RedisCluster.class)
                    .inNamespace("cleanup")
                    .withName("shop")
                    .delete();
            eventually("the Secret is collected").until(() -> issued.get() == null);
        }
    }

    private static void awaitOwned(CertManager issuer, Resource<Secret> issued) {
        eventually("the RedisCluster owns the issued Secret")
                .ignoreException(NullPointerException.class) // until the Certificate exists
                .until(() -> issuer.issue()
                        && !issued.get().getMetadata().getOwnerReferences().isEmpty());
    }

    @Test
    void aBadCertificateIsNamedAndWhatServesGoesOn() {
        String spec = "mode: Standalone\nmemory: {maxMemory: 64Mi}\npersistence: {mode: AppendOnly, size: 1Gi}\n"
                + "version: \"7.0\"\n";
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, "bad-certificate", spec + "tls: {enabled: true}\n")) {
            shop.awaitHealthy();
            String before = shop.binding().get("ca.crt");
            shop.client().resource("""
                            apiVersion: v1
                            kind: Secret
                            metadata: {name: given, namespace: bad-certificate, labels: {redtier.io/use: allowed}}
                            stringData: {tls.crt: half, tls.key: key, ca.crt: any}
                            """).create();
            shop.apply(spec + "tls: {secretRef: {name: given}}\n");

            shop.awaitCondition("ConfigurationApplied", "False", "CertificateRefused");
            assertThat(shop.condition("ConfigurationApplied").get().getMessage())
                    .contains("spec.tls.secretRef: in the Secret given, tls.crt is not a PEM certificate");
            assertThat(shop.binding()).containsEntry("ca.crt", before);
            try (UnifiedJedis client = TlsClient.connect(shop, shop.binding())) {
                assertThat(client.set("some", "value")).isEqualTo("OK");
            }
        }
    }
}
