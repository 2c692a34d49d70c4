package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.exceptions.JedisException;

/** Clients outside Kubernetes that know nothing but what the Secret for them says, and follow what servers tell them. */
@Slow
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class ExternalAccessIT {

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void followARedisClusterThroughPortsOfTheNodesWithTls() {
        String spec = """
                mode: Cluster
                shards: 3
                replicas: 1
                version: "7.0"
                memory: {maxMemory: 64Mi}
                tls: {enabled: true}
                externalAccess: {type: NodePort, replicas: 1}
                """;
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "node-ports", spec)) {
            Map<String, String> binding = reachable(shop);
            assertThat(shop.status().getEndpoints().getExternal())
                    .isEqualTo(binding.get("host") + ":" + binding.get("port"));
            JedisClientConfig config = new TlsClient(binding).byAddress();

            try (RedisClusterClient client = RedisClusterClient.builder()
                    .nodes(Set.of(address(binding)))
                    .clientConfig(config)
                    .build()) {
                IntStream.range(0, 100).forEach(i -> client.set("key-" + i, "value-" + i));
                assertThat(client.getClusterNodes().keySet())
                        .as("the nodes that the client has found")
                        .hasSizeGreaterThanOrEqualTo(3) // some may not know a replica yet
                        .allMatch(node -> node.startsWith("127.0.0.1:3"));

                String killed = primary(shop);
                shop.kill(killed);
                eventually("another pod takes the place of " + killed)
                        .until(() -> shop.role(killed), Labels.REPLICA::equals);
                eventually("the client finds all keys again")
                        .ignoreExceptionsInstanceOf(JedisException.class)
                        .until(() ->
                                IntStream.range(0, 100).allMatch(i -> ("value-" + i).equals(client.get("key-" + i))));
            }
        }
    }

    @Test
    void followSentinelsThroughALoadBalancer() {
        String spec = """
                mode: Sentinel
                replicas: 1
                version: "7.0"
                memory: {maxMemory: 64Mi}
                tls: {enabled: false}
                externalAccess: {type: LoadBalancer}
                """;
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "load-balancer", spec)) {
            Map<String, String> binding = reachable(shop);
            assertThat(binding).containsEntry("host", shop.address("shop-external"));
            JedisClientConfig config = new TlsClient(binding).withoutTls();

            try (RedisClient client = RedisClient.builder()
                    .hostAndPort(address(binding))
                    .clientConfig(config)
                    .build()) {
                assertThat(client.set("some", "value")).isEqualTo("OK");
            }
            HostAndPort sentinels = HostAndPort.from(binding.get("sentinel-host") + ":" + binding.get("sentinel-port"));
            try (Jedis reads =
                            new Jedis(HostAndPort.from(binding.get("host") + ":" + binding.get("read-port")), config);
                    RedisSentinelClient client = RedisSentinelClient.builder()
                            .masterName(binding.get("primary-name"))
                            .sentinels(Set.of(sentinels))
                            .sentinelClientConfig(config)
                            .clientConfig(config)
                            .build()) {
                eventually("the replica has it").until(() -> reads.get("some"), "value"::equals);
                assertThat(client.getCurrentMaster())
                        .isEqualTo(new HostAndPort(binding.get("host"), 7000 + ordinal(primary(shop))));

                String killed = primary(shop);
                shop.kill(killed);
                eventually("the client follows to another pod")
                        .ignoreExceptionsInstanceOf(JedisException.class)
                        .until(() -> "OK".equals(client.set("some", "other"))
                                && client.getCurrentMaster().getPort() != 7000 + ordinal(killed));
            }
        }
    }

    private static Map<String, String> reachable(ClusterUnderTest shop) {
        shop.awaitHealthy();
        shop.awaitCondition("ExternallyReachable", "True", "Reachable");
        return shop.externalBinding();
    }

    private static HostAndPort address(Map<String, String> binding) {
        return HostAndPort.from(binding.get("host") + ":" + binding.get("port"));
    }

    private static String primary(ClusterUnderTest shop) {
        return shop.status().getNodes().stream()
                .filter(node -> node.getRole() == NodeRole.Primary)
                .map(NodeStatus::getPod)
                .findFirst()
                .orElseThrow();
    }

    private static int ordinal(String pod) {
        return Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
    }
}
