package io.redtier.operator.rediscluster.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.ClientCertificates;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ExternalHost;
import io.redtier.operator.rediscluster.model.PasswordSources;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.operator.rediscluster.resources.AuthSecret;
import io.redtier.operator.rediscluster.resources.BindingSecret;
import io.redtier.operator.rediscluster.resources.OwnedMetadata;
import io.redtier.operator.rediscluster.tls.Certificates;
import io.redtier.operator.rediscluster.tls.PreparedTls;
import io.redtier.operator.rediscluster.tls.TlsFiles;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class LostSecretsMockTest {

    private static final OperatorConfig CONFIG = new SmallRyeConfigBuilder()
            .addDiscoveredConverters()
            .withMapping(OperatorConfig.class)
            .build()
            .getConfigMapping(OperatorConfig.class);

    KubernetesClient client;

    private final RedisCluster cluster = Specs.encrypted();
    private final ClusterMemory memory = new ClusterMemory();
    private final Certificates certificates = new Certificates(memory, null, Clock.systemUTC(), CONFIG);
    private final LostSecrets secrets = new LostSecrets(memory, certificates);
    private final Secret auth = AuthSecret.desired(cluster, "original");
    private final Pod pod = Serialization.unmarshal("""
            metadata: {name: shop-0, labels: {redtier.io/component: redis}}
            spec:
              volumes:
              - {name: auth, secret: {secretName: shop-auth}}
              - {name: tls, secret: {secretName: shop-tls}}
            status: {phase: Running}
            """, Pod.class);

    @Test
    void onlyARunningPodOfThisRedisClusterHoldsSecretsBack() {
        assertThat(lost(pod)).containsExactly("shop-auth", "shop-tls");

        assertThat(lost()).as("new").isEmpty();
        assertThat(lost(pod.edit().editStatus().withPhase("Pending").endStatus().build()))
                .as("restored without Secrets")
                .isEmpty();
        assertThat(lost(pod.edit()
                        .editMetadata()
                        .withDeletionTimestamp("2027-01-01T00:00:00Z")
                        .endMetadata()
                        .build()))
                .as("deleted")
                .isEmpty();
        assertThat(lost(pod.edit().withNewSpec().endSpec().build()))
                .as("started without TLS and without a generated password")
                .isEmpty();
        pod.getMetadata()
                .setOwnerReferences(
                        List.of(new OwnerReferenceBuilder().withUid("other").build()));
        assertThat(lost(pod)).as("of an earlier RedisCluster").isEmpty();
    }

    @Test
    void aSecretThatTheInformerHasNotSeenIsNotLost() {
        auth.addOwnerReference(cluster);
        client.resource(auth).create();

        assertThat(lost(pod)).containsExactly("shop-tls");
    }

    @Test
    void aSecretThatWasCreatedManuallyOnlyNeedsLabels() {
        auth.getMetadata().setLabels(Map.of());
        client.resource(auth).create();

        LostSecret lost = secrets.password(cluster, true, context(pod)).lost().orElseThrow();

        assertThat(LostSecret.error(cluster, List.of(lost)).orElseThrow().message())
                .contains("kubectl label")
                .doesNotContain("kubectl create");
    }

    @Test
    void onlyTheLeaderRestoresThePasswordFromMemory() {
        assertThat(secrets.password(cluster, false, context(pod, auth)).lost()).isEmpty();
        assertThat(lost(pod)).contains("shop-auth");
        assertThat(lost(pod, auth)).doesNotContain("shop-auth");

        Context<RedisCluster> afterDeletion = context(pod);
        LostSecrets.RunningPassword running = secrets.password(cluster, true, afterDeletion);
        assertThat(running.lost()).isEmpty();
        assertThat(Passwords.of(cluster, new PasswordSources(Optional.empty(), running.known()), afterDeletion))
                .contains("original");
    }

    @Test
    void aCertificateIsNotLostWhileItIsRememberedOrItsCaExists() {
        TlsFiles files = prepare();
        assertThat(lost(pod, auth)).isEmpty();
        certificates.forget(cluster);

        assertThat(lost(pod, auth)).containsExactly("shop-tls");
        assertThat(lost(pod, auth, owned("shop-ca", files.authorityData().orElseThrow())))
                .isEmpty();
    }

    @Test
    void theBindingKeepsItsClientCertificateWhileALostCaIsReplaced() {
        cluster.getSpec().getTls().setClientCertificates(ClientCertificates.Required);
        TlsFiles before = prepare();
        certificates.forget(cluster);
        Secret binding = BindingSecret.desired(cluster, Optional.empty(), true, before.clientEntries());

        TlsFiles after = prepare(owned("shop-tls", before.nodeData()), owned("shop-binding", binding.getData()));

        assertThat(after.awaitsTrust()).isTrue();
        assertThat(after.clientEntries())
                .containsEntry("tls.crt", before.clientEntries().get("tls.crt"));
    }

    private TlsFiles prepare(HasMetadata... objects) {
        Context<RedisCluster> context = context(objects);
        PreparedTls prepared = certificates.prepare(cluster, false, ExternalHost.of(cluster, context), context);
        assertThat(prepared.error()).isEmpty();
        return prepared.files().orElseThrow();
    }

    private Secret owned(String name, Map<String, String> data) {
        return new SecretBuilder()
                .withMetadata(OwnedMetadata.withOwner(cluster, name, Labels.REDIS))
                .withData(data)
                .build();
    }

    private List<String> lost(HasMetadata... objects) {
        Context<RedisCluster> context = context(objects);
        return Stream.concat(
                        secrets.password(cluster, true, context).lost().stream(),
                        secrets.certificate(cluster, context).stream())
                .map(LostSecret::name)
                .toList();
    }

    private Context<RedisCluster> context(HasMetadata... objects) {
        return ReconciliationContext.with(Optional.of(client), cluster, objects);
    }
}
