package io.redtier.operator.rediscluster.tls;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.ExternalAccessSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.TlsSpec;
import io.redtier.devcluster.apiserver.ApiServer;
import io.redtier.devcluster.apiserver.ApiServerConfig;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator requests certificates only from the issuers that its configuration allows. */
class AllowedIssuersMockTest {

    private static final String COMPANY = "issuerRef: {kind: ClusterIssuer, name: company}";

    private static ApiServer server;
    private static KubernetesClient client;
    private static int namespaces;

    private RedisCluster cluster;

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
    void createRedisCluster() {
        String namespace = "shop-" + namespaces++;
        client.resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + namespace + "}")
                .create();
        RedisCluster wanted = Specs.standalone();
        wanted.getMetadata().setNamespace(namespace);
        wanted.getMetadata().setUid(null);
        wanted.getSpec().setSentinel(null);
        cluster = eventually()
                .ignoreException(KubernetesClientException.class)
                .until(() -> client.resource(wanted).create(), created -> true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                  | kind: ClusterIssuer              | true
            other,company         | kind: ClusterIssuer              | true
            other                 | kind: ClusterIssuer              | false
            ,                     | kind: ClusterIssuer              | false
            ,                     | kind: Issuer                     | true
            company               | kind: Issuer, group: example.com | false
            Ca.example.com/company | kind: Ca, group: example.com    | true
            Ca.example.com/*      | kind: Ca, group: example.com     | true
            """)
    void requestsOnlyFromAllowedIssuers(String allowed, String issuer, boolean requested) {
        Optional<String> problem = request(allowed, "issuerRef: {name: company, " + issuer + "}", "shop");

        assertThat(certificate() != null).isEqualTo(requested);
        assertThat(problem.orElse("").contains("allowedClusterIssuers")).isEqualTo(!requested);
    }

    @Test
    void anExistingCertificateFollowsThePodsButGetsNoOtherIdentity() {
        cluster.getSpec().setExternalAccess(new ExternalAccessSpec());
        cluster.getSpec().getExternalAccess().setHost("shop.example");
        assertThat(request("company", COMPANY, "shop.example")).isEmpty();

        assertThat(request("other", COMPANY, "shop.example", "192.0.2.1")).isEmpty();
        assertThat(request("other", COMPANY + ", commonName: bank", "shop.example"))
                .isPresent();
        assertThat(request("other", COMPANY.replace("company", "third"), "shop.example"))
                .isPresent();
        cluster.getSpec().getExternalAccess().setHost("bank.example");
        assertThat(request("other", COMPANY, "bank.example")).isPresent();

        assertThat(certificate().<Object>get("spec").toString())
                .contains("192.0.2.1")
                .doesNotContain("bank", "third");
    }

    private Optional<String> request(String allowed, String certManager, String... names) {
        cluster.getSpec().setTls(Serialization.unmarshal("certManager: {" + certManager + "}", TlsSpec.class));
        Map<String, String> environment =
                allowed == null ? Map.of() : Map.of("REDTIER_REDISCLUSTER_ALLOWED_CLUSTER_ISSUERS", allowed);
        OperatorConfig config = new SmallRyeConfigBuilder()
                .addDiscoveredConverters()
                .withSources(new EnvConfigSource(environment, 300))
                .withMapping(OperatorConfig.class)
                .build()
                .getConfigMapping(OperatorConfig.class);
        return new CertManagerRequests(new ClusterMemory(), config).apply(cluster, List.of(names), client);
    }

    private GenericKubernetesResource certificate() {
        return client.resource(CertificateRequest.of(cluster, List.of())).get();
    }
}
