package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.runtime.tls.NodeSocketFactory;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Tier;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** RedisClusters with TLS, by clients that verify what they connect to. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class TlsIT {

    private static final Map<String, String> SPECS = Map.of(
            "Standalone", "mode: Standalone\nmemory: {maxMemory: 64Mi}\npersistence: {mode: AppendOnly, size: 1Gi}\n",
            "Sentinel", "mode: Sentinel\nreplicas: 2\nmemory: {maxMemory: 64Mi}\n",
            "Cluster", "mode: Cluster\nshards: 3\nreplicas: 1\nmemory: {maxMemory: 64Mi}\n");

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    static Stream<String> encryptedModes() {
        return Tier.isFull() ? Stream.of("Standalone", "Sentinel", "Cluster") : Stream.of("Sentinel");
    }

    @ParameterizedTest
    @MethodSource("encryptedModes")
    void oneLineOfSpecEncryptsAllConnections(String mode) {
        String spec = SPECS.get(mode) + "version: \"7.0\"\ntls: {enabled: true}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "tls-" + mode.toLowerCase(Locale.ROOT), spec)) {
            shop.awaitHealthy();
            Map<String, String> binding = shop.binding();

            assertThat(binding).containsEntry("tls", "true").containsEntry("mode", mode);
            assertThat(binding.get("uri")).startsWith("rediss://");
            assertThat(shop.status().getTls().getEnabled()).isTrue();
            try (UnifiedJedis client = TlsClient.connect(shop, binding)) {
                assertThat(client.set("some", "value")).isEqualTo("OK");
            }
            if (!mode.equals("Standalone")) {
                survivesItsPrimary(shop, binding);
            }
            shop.pods(Labels.REDIS).forEach(pod -> assertThatThrownBy(
                            () -> ping(pod.getStatus().getPodIP()))
                    .as("%s takes no connection without TLS", pod.getMetadata().getName())
                    .isInstanceOf(JedisConnectionException.class));
        }
    }

    /** Replicas, sentinels and nodes of a Redis Cluster find each other by TLS. */
    private static void survivesItsPrimary(ClusterUnderTest shop, Map<String, String> binding) {
        String killed = shop.status().getNodes().stream()
                .filter(node -> node.getRole() == NodeRole.Primary)
                .map(NodeStatus::getPod)
                .findFirst()
                .orElseThrow();
        shop.kill(killed);
        eventually("another pod takes the place of " + killed).until(() -> shop.role(killed), Labels.REPLICA::equals);
        shop.awaitHealthy();
        try (UnifiedJedis client = TlsClient.connect(shop, binding)) {
            assertThat(client.get("some")).isEqualTo("value");
        }
    }

    @Test
    @Slow
    void aRunningOneMovesToTlsAndBackWhileClientsWrite() {
        moves("Standalone");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Sentinel", "Cluster"})
    @Slow
    void soDoesOneOfEachOtherMode(String mode) {
        moves(mode);
    }

    private void moves(String mode) {
        String spec = SPECS.get(mode).replace("replicas: 2", "replicas: 1") + "version: \"7.0\"\n";
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, "moving-" + mode.toLowerCase(Locale.ROOT), spec)) {
            shop.awaitHealthy();
            try (WritingApp writer = WritingApp.startFollowingBinding(shop, false)) {
                shop.apply(spec + "tls: {enabled: true}\n");
                awaitTls(shop, true);
                shop.awaitHealthy();
                writer.awaitProgress();
                assertThatThrownBy(() ->
                                ping(shop.pods(Labels.REDIS).get(0).getStatus().getPodIP()))
                        .isInstanceOf(JedisConnectionException.class);

                shop.apply(spec);
                awaitTls(shop, false);
                // The RedisCluster is healthy for a moment before the pods are replaced once more.
                eventually("no pod mounts a certificate")
                        .until(() -> !shop.pods(Labels.REDIS).isEmpty()
                                && shop.pods(Labels.REDIS).stream()
                                        .flatMap(pod -> pod.getSpec().getVolumes().stream())
                                        .noneMatch(volume -> volume.getName().equals("tls")));
                shop.awaitHealthy();
                writer.awaitProgress();
                if (mode.equals("Standalone")) {
                    // Nothing serves while the only pod restarts, and the restart takes longer under CPU load.
                    writer.assertNothingLost();
                } else {
                    writer.assertNoErrors();
                    writer.assertNothingLost();
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Standalone", "Sentinel"})
    @Slow
    void aNewAuthorityAndAllCertificatesOfItComeWhileClientsWrite(String mode) {
        String spec = SPECS.get(mode) + "version: \"7.0\"\ntls: {enabled: true}\n";
        String namespace = "renewed-" + mode.toLowerCase(Locale.ROOT);
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, namespace, spec)) {
            shop.awaitHealthy();
            shop.awaitCondition("CertificatesValid", "True", "Valid");
            String before = shop.binding().get("ca.crt");
            try (WritingApp writer = WritingApp.startFollowingBinding(shop, false)) {
                shop.annotate("redtier.io/renew-authority", "2026");
                eventually("the new authority signs")
                        .until(() -> !shop.binding().get("ca.crt").startsWith(before));
                shop.awaitCondition("CertificatesValid", "True", "Valid");
                shop.awaitHealthy();

                String first = shop.binding().get("ca.crt").replaceFirst("(?s)(-----END CERTIFICATE-----\n).*", "$1");
                // The condition may still tell of the former certificates.
                eventually("all nodes have certificates of the new authority")
                        .ignoreExceptions()
                        .untilAsserted(() -> shop.status().getNodes().forEach(node -> {
                            try (Jedis jedis = new Jedis(
                                    new HostAndPort(node.getIp(), 6379),
                                    new TlsClient(Map.of(
                                                    "ca.crt",
                                                    first,
                                                    "username",
                                                    shop.binding().get("username"),
                                                    "password",
                                                    shop.binding().get("password")))
                                            .byAddress())) {
                                assertThat(jedis.ping())
                                        .as("%s by the new authority alone", node.getPod())
                                        .isEqualTo("PONG");
                            }
                        }));
                writer.assertNoErrors();
                writer.assertNothingLost();
            }
        }
    }

    @Test
    @Slow
    void clientsWithoutACertificateAreRefusedWhereOneIsRequired() {
        String spec = SPECS.get("Sentinel") + "version: \"7.0\"\ntls: {clientCertificates: Required}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "client-certificates", spec)) {
            shop.awaitHealthy();
            Map<String, String> binding = shop.binding();
            String identity = binding.get("tls.crt") + binding.get("tls.key");

            eventually("nobody gets in without one").until(() -> !isServed(shop, binding, ""));
            assertThat(isServed(shop, binding, identity)).isTrue();
            shop.awaitHealthy();
            String killed = shop.status().getCurrentPrimary();
            shop.kill(killed);
            eventually("replicas, sentinels and the operator have theirs")
                    .until(() -> shop.role(killed), Labels.REPLICA::equals);
            shop.awaitHealthy();

            shop.apply(SPECS.get("Sentinel") + "version: \"7.0\"\ntls: {clientCertificates: None}\n");
            eventually("everybody gets in again").until(() -> isServed(shop, binding, ""));
        }
    }

    private static boolean isServed(ClusterUnderTest shop, Map<String, String> binding, String identity) {
        NodeSocketFactory sockets =
                new NodeSocketFactory(() -> binding.get("ca.crt"), () -> identity, binding.get("host"));
        try (Jedis jedis = new Jedis(new HostAndPort(shop.address("shop"), 6379), new TlsClient(binding).by(sockets))) {
            return jedis.ping().equals("PONG");
        } catch (JedisConnectionException e) {
            return false;
        }
    }

    private static void awaitTls(ClusterUnderTest shop, boolean enabled) {
        eventually("nodes speak " + (enabled ? "TLS" : "without TLS"))
                .until(() -> enabled == "true".equals(shop.binding().get("tls")));
    }

    private static String ping(String address) {
        try (Jedis jedis = new Jedis(address, 6379, 5_000)) {
            return jedis.ping();
        }
    }
}
