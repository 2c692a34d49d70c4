package io.redtier.operator.migration.follow;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.NetworkPolicySpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourceSpec;
import io.redtier.devcluster.apiserver.ApiServer;
import io.redtier.devcluster.apiserver.ApiServerConfig;
import io.redtier.operator.admission.NamespaceLimitsCache;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.policy.Settings;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.resources.ClientNetworkPolicy;
import io.redtier.relay.api.RelayConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The relay is not left open when the NetworkPolicy of the Redis nodes is missing or changes. */
class RelayIsolationMockTest {

    private static final RelayConfig CONFIG = new RelayConfig(
            new RelayConfig.Source("Standalone", List.of("127.0.0.1:1"), null, null, null, null),
            new RelayConfig.Target("key", List.of(RelayConfig.hash("key")), null, 0, 0, 0),
            List.of(new RelayConfig.Shard(Following.relayPort(0), null, null)),
            List.of());

    private final Relays relays = new Relays(
            new ClusterMemory(),
            Settings.with(Map.of()).injection(),
            new NamespaceLimitsCache(client, Clock.systemUTC()));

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
        cluster.getSpec().setSource(new SourceSpec());
    }

    @Test
    void aNewRelayWaitsForTheNetworkPolicy() {
        assertThatThrownBy(() -> relays.applyRelay(cluster, CONFIG, seeing())).hasMessageContaining("shop-access");
        assertThat(relay(Deployment.class)).isNull();
    }

    @Test
    void aRunningRelayKeepsItsNetworkPolicyUntilThatIsDisabled() {
        relays.applyRelay(cluster, CONFIG, seeing(nodesAllowing("first")));
        Context<RedisCluster> context = seeing(relay(Deployment.class), relay(NetworkPolicy.class));

        relays.applyRelay(cluster, CONFIG, context);
        assertThat(relay(NetworkPolicy.class)).isNotNull();

        cluster.getSpec().setNetworkPolicy(Serialization.unmarshal("enabled: false", NetworkPolicySpec.class));
        relays.applyRelay(cluster, CONFIG, context);
        assertThat(relay(NetworkPolicy.class)).isNull();
    }

    @Test
    void theAllowedNamespacesChangeWithoutTheSourcesCredentials() {
        relays.applyRelay(cluster, CONFIG, seeing(nodesAllowing("first")));

        relays.restrict(cluster, 1, seeing(relay(Deployment.class), nodesAllowing("second")));

        assertThat(Serialization.asJson(relay(NetworkPolicy.class).getSpec()))
                .contains("second")
                .doesNotContain("first");
    }

    private NetworkPolicy nodesAllowing(String namespace) {
        NetworkPolicy policy = ClientNetworkPolicy.desired(cluster, Optional.of(namespace));
        policy.addOwnerReference(cluster);
        return policy;
    }

    private Context<RedisCluster> seeing(HasMetadata... objects) {
        return ReconciliationContext.with(Optional.of(client), cluster, objects);
    }

    private <T extends HasMetadata> T relay(Class<T> kind) {
        return client.resources(kind)
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName("shop-relay")
                .get();
    }
}
