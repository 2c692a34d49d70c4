package io.redtier.operator.rediscluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ExternalHost;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class CertificatesTest {

    private static final OperatorConfig CONFIG = new SmallRyeConfigBuilder()
            .addDiscoveredConverters()
            .withMapping(OperatorConfig.class)
            .build()
            .getConfigMapping(OperatorConfig.class);

    private final RedisCluster cluster = Specs.encrypted();

    @Test
    void clientsCanTrustTheAuthorityOnThoughTheNodesCertificateWasDeletedWhileNoOperatorRan() {
        TlsFiles before = prepare();
        Secret authority = new SecretBuilder()
                .withNewMetadata()
                .withName(ClusterNames.authoritySecret(cluster))
                .addNewOwnerReference()
                .withUid(cluster.getMetadata().getUid())
                .endOwnerReference()
                .endMetadata()
                .withData(before.authorityData().orElseThrow())
                .build();

        assertThat(prepare(authority).trusted()).isEqualTo(before.trusted());
    }

    /** By an operator that remembers nothing. */
    private TlsFiles prepare(HasMetadata... objects) {
        Context<RedisCluster> context = ReconciliationContext.with(cluster, objects);
        PreparedTls prepared = new Certificates(new ClusterMemory(), null, Clock.systemUTC(), CONFIG)
                .prepare(cluster, false, ExternalHost.of(cluster, context), context);
        assertThat(prepared.error()).isEmpty();
        return prepared.files().orElseThrow();
    }
}
