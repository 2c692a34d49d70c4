package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Clients that have only a password, and that know nothing about Redtier. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class OrdinaryClientsIT {

    private static final String PASSWORD = "from the chart";
    private static final String SPEC = """
            version: "7.0"
            memory: {maxMemory: 64Mi}
            auth: {defaultUser: Client, passwordSecretRef: {name: legacy, key: redis-password}}
            """;
    private static final String SECRET = """
            apiVersion: v1
            kind: Secret
            metadata:
              name: legacy
              namespace: %s
              labels: {redtier.io/use: allowed}
              annotations: {meta.helm.sh/release-name: old-redis}
            stringData: {redis-password: %s}
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void appsOfAHelmChartKeepTheirSettingsAndLeaveAFormerPrimary() {
        try (ClusterUnderTest shop =
                start("moved-in", "mode: Sentinel\nreplicas: 1\nsentinel: {primaryName: mymaster}\n")) {
            shop.awaitCondition("PasswordSecretAtRisk", "True", "OtherHelmRelease");
            assertThat(shop.binding()).containsEntry("primary-name", "mymaster");
            NodeStatus former = primary(shop);
            assertHasOnlyThePermissionsOfApps(shop, former);

            shop.annotate(
                    "redtier.io/failover", former.getPod() + "/" + Instant.now().getEpochSecond());
            eventually("the pod loses the label")
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> shop.role(former.getPod()), "replica"::equals);

            // The switchover itself disconnects once. A client that a late kube-proxy sends back needs further rounds.
            awaitDisconnection(shop, former, false);
            awaitDisconnection(shop, former, true);
            eventually("the rounds end").until(() -> !shop.client()
                    .pods()
                    .inNamespace(shop.namespace())
                    .withName(former.getPod())
                    .get()
                    .getMetadata()
                    .getAnnotations()
                    .containsKey("redtier.io/primary-clients"));
            shop.awaitHealthy();
            assertHasOnlyThePermissionsOfApps(shop, primary(shop));
        }
    }

    @Test
    @Slow
    void appsKeepTheirPasswordThroughARotationACrashAndTheLossOfTheSecret() {
        try (ClusterUnderTest shop =
                start("moved-in-faults", "mode: Sentinel\nreplicas: 1\nsentinel: {primaryName: mymaster}\n")) {
            String administrator = shop.administratorPassword();
            shop.annotate("redtier.io/rotate-passwords", "now");
            eventually().until(() -> !administrator.equals(shop.administratorPassword()));
            shop.client()
                    .secrets()
                    .inNamespace(shop.namespace())
                    .withName("legacy")
                    .delete();
            shop.awaitCondition("ConfigurationApplied", "False", "SecretMissing");
            NodeStatus crashed = primary(shop);

            shop.kill(crashed.getPod());

            eventually("both Redis nodes accept the password after the failover")
                    .ignoreExceptions()
                    .untilAsserted(() -> {
                        assertThat(primary(shop).getPod()).isNotEqualTo(crashed.getPod());
                        assertHasOnlyThePermissionsOfApps(shop, primary(shop));
                        connect(shop, crashed.getIp(), 6379, PASSWORD).close();
                    });
        }
    }

    @Test
    @Slow
    void hostNamesAreTurnedOnAndOffWithoutARestart() {
        String sharded = "mode: Cluster\nshards: 3\nconfig: {cluster-allow-reads-when-down: '\"yes\"'}\n";
        try (ClusterUnderTest shop = start("host-names", sharded)) {
            List<String> pods = AdoptionIT.podUids(shop);

            shop.apply(SPEC + sharded + "cluster: {announceHostnames: true}\n");
            awaitEndpoints(shop, "shop-\\d\\.shop-nodes\\.host-names\\.svc");
            shop.apply(SPEC + sharded);
            awaitEndpoints(shop, "[0-9.]+");

            shop.awaitApplied();
            assertThat(AdoptionIT.podUids(shop)).isEqualTo(pods);
        }
    }

    private ClusterUnderTest start(String namespace, String mode) {
        ClusterUnderTest shop = new ClusterUnderTest(kubernetes, namespace, SPEC + mode);
        shop.client().resource(SECRET.formatted(namespace, PASSWORD)).serverSideApply();
        shop.awaitHealthy();
        return shop;
    }

    private static NodeStatus primary(ClusterUnderTest shop) {
        return shop.status().getNodes().stream()
                .filter(node -> node.getPod().equals(shop.status().getCurrentPrimary()))
                .findFirst()
                .orElseThrow();
    }

    private static void assertHasOnlyThePermissionsOfApps(ClusterUnderTest shop, NodeStatus primary) {
        for (String password : List.of(PASSWORD, shop.binding().get("password"))) {
            try (Jedis redis = connect(shop, primary.getIp(), 6379, password);
                    Jedis sentinel = connect(shop, shop.address("shop-sentinel"), 26379, password)) {
                assertThat(redis.set("key", "value")).isEqualTo("OK");
                assertThat(sentinel.sentinelGetMasterAddrByName("mymaster")).startsWith(primary.getIp());
                assertThatThrownBy(() -> redis.configGet("*")).isInstanceOf(JedisAccessControlException.class);
                assertThatThrownBy(() -> sentinel.sentinelReset("*")).isInstanceOf(JedisAccessControlException.class);
                assertThatThrownBy(() -> redis.auth("redtier-admin", password)).hasMessageContaining("WRONGPASS");
                redis.auth("redtier-admin", shop.administratorPassword());
                assertThat(redis.configGet("maxmemory")).isNotEmpty();
            }
        }
        try (Jedis anonymous = connect(shop, primary.getIp(), 6379, null)) {
            assertThatThrownBy(anonymous::ping).hasMessageContaining("NOAUTH");
        }
    }

    private static void awaitDisconnection(ClusterUnderTest shop, NodeStatus node, boolean subscribes) {
        try (Jedis client = eventually()
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> connect(shop, node.getIp(), 6379, PASSWORD), Jedis::isConnected)) {
            if (subscribes) {
                client.sendCommand(Command.SUBSCRIBE, "news");
            }
            eventually("the former primary disconnects the client")
                    .untilAsserted(() -> assertThatThrownBy(() -> client.sendCommand(Command.PING))
                            .isInstanceOf(JedisConnectionException.class));
        }
    }

    private static void awaitEndpoints(ClusterUnderTest shop, String pattern) {
        eventually("every Redis node announces " + pattern)
                .untilAsserted(
                        () -> assertThat(shop.status().getNodes()).hasSize(3).allSatisfy(node -> {
                            try (Jedis client = connect(shop, node.getIp(), 6379, PASSWORD)) {
                                assertThat(client.clusterShards())
                                        .flatExtracting(shard -> shard.getNodes())
                                        .hasSize(3)
                                        .allSatisfy(peer ->
                                                assertThat(peer.getEndpoint()).matches(pattern));
                            }
                        }));
    }

    private static Jedis connect(ClusterUnderTest shop, String host, int port, String password) {
        return new Jedis(
                new HostAndPort(host, port),
                shop.configuration().password(password).build());
    }
}
