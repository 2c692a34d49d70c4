package io.redtier.operator.rediscluster.externalaccess;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.ClientCertificates;
import io.redtier.crds.rediscluster.ExternalAccessType;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.SecretData;
import io.redtier.operator.policy.Settings;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.inputs.DesiredState;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.resources.OwnedMetadata;
import io.redtier.operator.rediscluster.resources.Preconditions;
import io.redtier.operator.rediscluster.rollout.RolloutProgress;
import io.redtier.operator.rediscluster.tls.TlsPolicy;
import io.redtier.operator.status.Conditions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A proxy that already runs is kept while TLS is pending, and its condition says what it accepts. */
class RunningProxyTest {

    private final RedisCluster cluster = Specs.external();

    @BeforeEach
    void requireCertificates() {
        cluster.getSpec().getTls().setClientCertificates(ClientCertificates.Required);
        cluster.getSpec().getExternalAccess().setType(ExternalAccessType.LoadBalancer);
        cluster.getSpec().getExternalAccess().setHost("redis.example.com");
    }

    @Test
    void theConditionWarnsUntilAllPodsEnforceTheSpec() {
        assertThat(report(proxy(Optional.empty(), 2))).contains("True TlsPending", "unencrypted");
        assertThat(report(proxy(Optional.of("optional"), 2))).contains("True TlsPending", "without a certificate");
        assertThat(report(proxy(Optional.of("yes"), 1))).contains("True TlsPending", "being replaced");
        assertThat(report(proxy(Optional.of("yes"), 2)))
                .isEqualTo("True Reachable reachable at redis.example.com:6379");
    }

    @Test
    void onlyANewProxyWaitsForTls() {
        assertThat(isWanted()).isFalse();
        assertThat(isWanted(proxy(Optional.empty(), 2))).isTrue();
        assertThat(isWanted(secret("shop-external")))
                .as("the Deployment was deleted")
                .isTrue();
    }

    private boolean isWanted(HasMetadata... existing) {
        Context<RedisCluster> context = ReconciliationContext.with(
                cluster,
                Stream.concat(Stream.of(ExternalService.desired(cluster, 3), secret("shop-auth")), Stream.of(existing))
                        .toArray(HasMetadata[]::new));
        DesiredState state = new DesiredState(
                3, RolloutProgress.none(), NodeConfig.initial(Specs.sentinel()), false, false, Set.of());
        return new Preconditions.HasEntrance()
                .isMet(
                        cluster,
                        new WorkflowInput(cluster, state, ReconciliationContext.access(cluster, context)),
                        context);
    }

    private Secret secret(String name) {
        return new SecretBuilder()
                .withMetadata(OwnedMetadata.withOwner(cluster, name, "redis"))
                .addToData("password", SecretData.encode("secret"))
                .build();
    }

    private Deployment proxy(Optional<String> tls, int updated) {
        Deployment proxy = ExternalGateway.desired(
                cluster,
                Settings.with(Map.of()).injection(),
                "redis.example.com",
                Map.of(),
                3,
                tls,
                TlsPolicy.read(Map.of()));
        proxy.addOwnerReference(cluster);
        proxy.setStatus(Serialization.unmarshal(
                "replicas: 2\nreadyReplicas: 2\nupdatedReplicas: " + updated, DeploymentStatus.class));
        return proxy;
    }

    private String report(Deployment proxy) {
        Context<RedisCluster> context = ReconciliationContext.with(cluster, ExternalService.desired(cluster, 3), proxy);
        StatusCondition condition = ExternalAccessCondition.report(
                        cluster, ReconciliationContext.access(cluster, context), context)
                .orElseThrow();
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setConditions(Conditions.merge(List.of(), List.of(condition), 1L, Instant.EPOCH));
        return condition.truth().text() + " " + condition.reason() + " " + condition.message();
    }
}
