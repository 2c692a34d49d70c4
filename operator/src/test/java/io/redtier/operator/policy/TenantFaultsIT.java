package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.connection.ConnectionDeniedException;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.connection.Requester;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.leaderelection.Fence;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.redis.EndpointBackoff;
import io.redtier.operator.policy.redis.RedisDocumentSync;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.usage.ClusterSampler;
import io.redtier.operator.usage.ClusterUsage;
import io.redtier.operator.usage.KeyOwners;
import io.redtier.operator.usage.Owner;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Waits;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** What one tenant does to a real Redis must not stop the operator's work for the others. */
class TenantFaultsIT {

    private static final String PASSWORD = "secret";
    private static final NodeConnector CONNECTOR = new NodeConnector(Waits.LIMIT, Waits.LIMIT, Fence.open());

    private static RedisProcess server;

    @BeforeAll
    static void start(@TempDir Path directory) {
        server = RedisProcess.withPassword(directory, PASSWORD);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void samplingContinuesAfterAKeyWithAHugeName() {
        Owner a = new Owner(new Owner.PolicyName("CachePolicy", "a", "cache"), Owner.Part.Cache, "items");
        Owner b = new Owner(new Owner.PolicyName("CachePolicy", "b", "cache"), Owner.Part.Cache, "items");
        try (Jedis redis = server.connect()) {
            redis.incr("a:" + "x".repeat(17_000_000));
            for (int length = 65_535; length <= 65_545; length++) {
                redis.incr("a:" + "$9\r\n".repeat(length).substring(0, length - 2));
            }
            for (int i = 0; i < 100; i++) {
                redis.set("b:" + i, "value");
            }
        }

        ClusterUsage usage = new ClusterSampler(CONNECTOR, Clock.systemUTC())
                .round(
                        new ClusterSampler.Primaries(List.of(server.host() + ":6379"), null, PASSWORD, Transport.PLAIN),
                        KeyOwners.of(Map.of("a:", a, "b:", b)),
                        Integer.MAX_VALUE,
                        Runnable::run)
                .join();

        assertThat(usage.of(b).keys()).isEqualTo(100);
        assertThat(usage.of(a).keys()).isEqualTo(12);
        assertThat(usage.of(a).bytes()).isBetween(17_000_000L, 18_000_000L);
        assertThat(usage.longNames()).isEqualTo(10);
    }

    @Test
    void aRejectedUserNeitherDelaysAnotherWorkloadNorAppearsInItsStatus() {
        EndpointBackoff backoff = new EndpointBackoff(Clock.systemUTC(), Duration.ofHours(1), Duration.ofHours(1));

        assertThat(define("a", "~a:*", "+marker-of-a", backoff).values())
                .singleElement()
                .asString()
                .contains("marker-of-a");
        assertThat(define("b", "~b:*", "+get", backoff)).isEmpty();
        assertThat(define("a", "~a:*", "+get", backoff)).as("its own backoff").isNotEmpty();
    }

    private static Map<ClusterId, String> define(String tenant, String keys, String command, EndpointBackoff backoff) {
        ClusterId shared = new ClusterId("platform", "shared");
        Map<ClusterId, String> problems = new HashMap<>();
        new RedisDocumentSync(tenant, new RedisDocuments(CONNECTOR), backoff, Clock.systemUTC(), Duration.ofSeconds(20))
                .allow(
                        Map.of(
                                shared,
                                new ClusterEndpoint(List.of(server.host()), List.of(), PASSWORD, Transport.PLAIN)),
                        Map.of(shared, AclUser.withPassword(tenant, PASSWORD, List.of(keys, command))),
                        problems);
        return problems;
    }

    @Test
    void theAddressRuleAppliesBeforeConnectingAndNotToPods() {
        Settings settings = Settings.with(Map.of("redtier.egress", "!" + server.host()));
        NodeConnector restricted = new NodeConnector(settings.operator(), Fence.open());
        HostAndPort node = new HostAndPort(server.host(), 6379);
        Transport named = Transport.PLAIN.onBehalfOf(new Requester("a", null));
        try (Jedis redis = server.connect()) {
            redis.configResetStat();

            assertThatThrownBy(() -> restricted.open(node, null, PASSWORD, named))
                    .isInstanceOf(ConnectionDeniedException.class)
                    .hasMessageContaining(server.host() + " is not an allowed address");
            assertThat(redis.info("stats")).contains("total_connections_received:0");
        }
        restricted.open(node, null, PASSWORD, Transport.PLAIN).close();
        CONNECTOR.open(node, null, PASSWORD, named).close();
    }
}
