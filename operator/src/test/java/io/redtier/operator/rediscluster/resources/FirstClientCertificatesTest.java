package io.redtier.operator.rediscluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.ClientCertificates;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.OwnerReferences;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.config.AcceptedConfig;
import io.redtier.operator.rediscluster.config.DefaultDirectives;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ExternalHost;
import io.redtier.operator.rediscluster.tls.Certificates;
import io.redtier.operator.rediscluster.tls.PreparedTls;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FirstClientCertificatesTest {

    private final RedisCluster cluster = Specs.encrypted();

    @Test
    void aNewRedisClusterRequiresCertificatesImmediately() {
        assertThat(directiveAfterRequiring()).isEqualTo("yes");
    }

    @Test
    void theClientsOfARunningRedisClusterGetTimeToReceiveTheirCertificate() {
        AcceptedConfig config = NodeConfig.initial(cluster);
        StatefulSet set = RedisStatefulSet.desired(cluster, "redis", 3, config);
        set.getMetadata().setOwnerReferences(List.of(OwnerReferences.to(cluster)));

        assertThat(directiveAfterRequiring(set, ConfigurationMap.desired(cluster, 3, config)))
                .isEqualTo("optional");
    }

    private String directiveAfterRequiring(HasMetadata... objects) {
        cluster.getSpec().getTls().setClientCertificates(ClientCertificates.Required);
        Context<RedisCluster> context = ReconciliationContext.with(cluster, objects);
        OperatorConfig config = new SmallRyeConfigBuilder()
                .addDiscoveredConverters()
                .withMapping(OperatorConfig.class)
                .build()
                .getConfigMapping(OperatorConfig.class);
        PreparedTls prepared = new Certificates(new ClusterMemory(), null, Clock.systemUTC(), config)
                .prepare(cluster, false, ExternalHost.of(cluster, context), context);
        assertThat(prepared.error()).isEmpty();
        return NodeConfig.change(cluster, context, true, prepared, DefaultDirectives.initial(cluster), Set.of())
                .wanted()
                .get("tls-auth-clients");
    }
}
