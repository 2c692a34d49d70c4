package io.redtier.operator.rediscluster.tls;

import static io.redtier.crds.rediscluster.CipherSuite.TLS_AES_128_GCM_SHA256;
import static io.redtier.crds.rediscluster.CipherSuite.TLS_AES_256_GCM_SHA384;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.redtier.crds.rediscluster.CipherSuite;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.TlsSpec;
import io.redtier.crds.rediscluster.TlsVersion;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.config.ConfigChange;
import io.redtier.operator.rediscluster.config.DefaultDirectives;
import io.redtier.operator.rediscluster.resources.ConfigurationMap;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TlsPolicyTest {

    @Test
    void aSpecWithoutTheFieldsChangesNoPod() {
        TlsPolicy policy = TlsPolicy.of(new TlsSpec()).reachableBy(List.of(sentinel(TLS_AES_128_GCM_SHA256)));

        assertThat(policy.directives()).isEmpty();
        assertThat(policy.sentinelEnvironment()).isEmpty();
        assertThat(policy.gatewaySettings()).isEmpty();
    }

    @Test
    void thePolicyCanBeReadFromItsDirectives() {
        TlsPolicy policy = new TlsPolicy(false, List.of(CipherSuite.values()));

        assertThat(TlsPolicy.read(policy.directives())).isEqualTo(policy);
    }

    @Test
    void aCipherSuiteStaysUntilNoSentinelDependsOnIt() {
        TlsPolicy wanted = new TlsPolicy(true, List.of(TLS_AES_256_GCM_SHA384));
        Pod restarted = sentinel(TLS_AES_256_GCM_SHA384, TLS_AES_128_GCM_SHA256);

        assertThat(wanted.reachableBy(List.of(restarted, sentinel(TLS_AES_128_GCM_SHA256)))
                        .suites())
                .containsExactly(TLS_AES_256_GCM_SHA384, TLS_AES_128_GCM_SHA256);
        assertThat(wanted.reachableBy(List.of(restarted, sentinel()))).isEqualTo(wanted);
    }

    @Test
    void thePolicyStaysUntilTlsIsOffAndIsResetWithoutARestart() {
        RedisCluster cluster = Specs.encrypted();
        cluster.getSpec().getTls().setMinVersion(TlsVersion.TLS_1_3);
        ConfigMap map = ConfigurationMap.desired(cluster, 3, NodeConfig.initial(cluster));

        cluster.getSpec().setTls(null);
        assertThat(change(cluster, map, true).target(false)).containsEntry("tls-protocols", "TLSv1.3");
        assertThat(change(cluster, map, false).target(false)).containsEntry("tls-protocols", "");

        cluster.getSpec().setTls(new TlsSpec());
        assertThat(change(cluster, map, true).target(false)).containsEntry("tls-protocols", "");
        assertThat(change(cluster, map, true).restart()).isEmpty();
    }

    private static ConfigChange change(RedisCluster cluster, ConfigMap map, boolean tls) {
        return NodeConfig.change(
                cluster,
                ReconciliationContext.with(cluster, map),
                tls,
                PreparedTls.NONE,
                DefaultDirectives.initial(cluster),
                Set.of());
    }

    private static Pod sentinel(CipherSuite... suites) {
        return new PodBuilder()
                .withNewSpec()
                .addNewContainer()
                .withEnv(new TlsPolicy(false, List.of(suites)).sentinelEnvironment())
                .endContainer()
                .endSpec()
                .build();
    }
}
