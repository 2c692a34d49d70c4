package io.redtier.operator.rediscluster.externalaccess;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.ExternalAccessType;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.policy.Settings;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.tls.TlsPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A gateway image that does not know the TLS settings fails visibly. */
class GatewayTlsSettingsTest {

    private final RedisCluster cluster = Specs.external();
    private final Deployment gateway = ExternalGateway.desired(
            cluster,
            Settings.with(Map.of()).injection(),
            "192.0.2.1",
            Map.of(),
            3,
            Optional.of("no"),
            new TlsPolicy(true, List.of()));

    @Test
    void anOlderImageGetsOnlyTheRemedy() {
        Map<String, String> environment =
                gateway.getSpec().getTemplate().getSpec().getContainers().get(0).getEnv().stream()
                        .collect(Collectors.toMap(EnvVar::getName, EnvVar::getValue));

        assertThat(environment.get("REDTIER_GATEWAY")).matches("\".*minVersion.* 1.0.0 .*\"");
        assertThat(environment.get("REDTIER_GATEWAY_V2")).contains("\"protocols\":[\"TLSv1.3\"]");
    }

    @Test
    void theConditionReportsPodsThatKeepServingWithThePreviousSettings() {
        cluster.getSpec().getExternalAccess().setType(ExternalAccessType.LoadBalancer);
        cluster.getSpec().getExternalAccess().setHost("redis.example.com");
        gateway.setStatus(Serialization.unmarshal("""
                readyReplicas: 2
                conditions: [{type: Progressing, status: "False", reason: ProgressDeadlineExceeded}]
                """, DeploymentStatus.class));

        Context<RedisCluster> context =
                ReconciliationContext.with(cluster, ExternalService.desired(cluster, 3), gateway);
        StatusCondition condition = ExternalAccessCondition.report(
                        cluster, ReconciliationContext.access(cluster, context), context)
                .orElseThrow();

        assertThat(condition.reason()).isEqualTo("RolloutStalled");
        assertThat(condition.message()).contains("previous settings", "kubectl logs");
    }
}
