package io.redtier.operator.rediscluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.network.ClusterDomain;
import io.redtier.operator.policy.Settings;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ExternalHost;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterDomainCertificatesTest {

    private static final ClusterDomain DOMAIN = new ClusterDomain("example.internal");
    private static final String NODES = "shop.shop.svc.example.internal";
    private static final String SENTINELS = "shop-sentinel.shop.svc.example.internal";

    private final RedisCluster cluster = Specs.encrypted();

    @Test
    void newCertificatesHaveTheNamesOfTheDomain() {
        TlsFiles files = prepare(DOMAIN, Duration.ZERO);

        assertThat(files.nodes().names()).contains(NODES, "*.shop-nodes.shop.svc.example.internal");
        assertThat(files.sentinels().names()).contains(SENTINELS);
    }

    @Test
    void existingSentinelsGetTheNamesOnlyWithTheirNextRenewal() {
        TlsFiles before = prepare(ClusterDomain.DEFAULT, Duration.ZERO);
        Secret[] secrets = {
            secret(ClusterNames.authoritySecret(cluster), before.authorityData().orElseThrow()),
            secret(ClusterNames.certificateSecret(cluster), before.nodeData()),
            secret(ClusterNames.sentinelCertificateSecret(cluster), before.sentinelData())
        };

        TlsFiles upgraded = prepare(DOMAIN, Duration.ZERO, secrets);

        assertThat(upgraded.sentinelSerial()).isEqualTo(before.sentinelSerial());
        assertThat(upgraded.trustId()).isEqualTo(before.trustId());
        assertThat(upgraded.nodes().names())
                .contains(NODES)
                .containsAll(before.nodes().names());
        assertThat(prepare(DOMAIN, Duration.ofDays(61), secrets).sentinels().names())
                .contains(SENTINELS);
    }

    @Test
    void certManagerIsAskedForFullyQualifiedNames() {
        assertThat(requested("10.0.0.1", Set.of()))
                .contains(NODES, SENTINELS, "shop.shop.svc", "10.0.0.1", "redis.example.com")
                .doesNotContain("shop", "shop.shop", "localhost", "shop.shop.svc.cluster.local");
    }

    @Test
    void aRequestOfAnEarlierVersionChangesOnlyWithAnotherName() {
        List<String> all = requested("10.0.0.1", Set.of());
        List<String> earlier =
                all.stream().filter(name -> !DOMAIN.contains(name)).toList();

        assertThat(requested("10.0.0.1", Set.copyOf(earlier))).isEqualTo(earlier);
        assertThat(requested("10.0.0.2", Set.copyOf(earlier))).contains(NODES);
        assertThat(requested("10.0.0.1", Set.copyOf(all))).isEqualTo(all);
    }

    private List<String> requested(String podAddress, Set<String> issued) {
        String external = "redis.example.com";
        return CertificateNames.requested(
                CertificateNames.of(cluster, List.of(podAddress, external), DOMAIN),
                Optional.of(external),
                DOMAIN,
                issued);
    }

    private TlsFiles prepare(ClusterDomain domain, Duration later, HasMetadata... objects) {
        OperatorConfig config =
                Settings.with(Map.of("redtier.cluster-domain", domain.name())).operator();
        Context<RedisCluster> context = ReconciliationContext.with(cluster, objects);
        PreparedTls prepared = new Certificates(
                        new ClusterMemory(), null, Clock.offset(Clock.systemUTC(), later), config)
                .prepare(cluster, false, ExternalHost.of(cluster, context), context);
        assertThat(prepared.error()).isEmpty();
        return prepared.files().orElseThrow();
    }

    private Secret secret(String name, Map<String, String> data) {
        return new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .addNewOwnerReference()
                .withUid(cluster.getMetadata().getUid())
                .endOwnerReference()
                .endMetadata()
                .withData(data)
                .build();
    }
}
