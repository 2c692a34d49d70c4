package io.redtier.runtime;

import static io.redtier.runtime.document.UnusableNode.AUTHENTICATION_FAILED;
import static io.redtier.runtime.document.UnusableNode.UNREACHABLE;
import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.WORKLOAD;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.UnusableNode;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.RedisServers.Server;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.ClientKillParams;

/** An instance names the Redis nodes that it cannot use in its health and its report, until they have recovered. */
class UnusableNodesIT {
    private final RedisServers servers = new RedisServers();

    @TempDir
    Path binding;

    private Redtier redtier;

    @AfterEach
    void stop() throws IOException {
        try (servers) {
            if (redtier != null) {
                redtier.close();
            }
        }
    }

    @Test
    void aClusterNodeThatRejectsThePasswordIsReportedAndTheOthersStayInUse() throws IOException {
        RedisClusters cluster = RedisClusters.start(servers, false);
        int reportShard = RedisClusters.shardOf(KeySchema.reportsKey(WORKLOAD));
        int failingShard = (reportShard + 1) % 3;
        Server failing = cluster.primaries().get(failingShard);
        Server reports = cluster.primaries().get(reportShard);
        start(Documents.document(Documents.cluster(cluster.endpoints())), cluster.nodes());
        UnusableNode expected = new UnusableNode(CLUSTER, failing.address(), AUTHENTICATION_FAILED);

        setPassword(failing, "other");
        awaitHealth(() -> read(keyOf(failingShard)), false, expected);
        awaitReport(reports, expected);
        eventually().ignoreException(RedisUnavailableException.class).untilAsserted(() -> redtier.lock("payment")
                .acquire(keyOf(reportShard))
                .close());

        setPassword(failing, "secret");
        awaitHealth(() -> {}, true);
        awaitReport(reports);
    }

    @Test
    void aStandaloneServerIsReportedUntilItHasRestarted() throws IOException {
        Server server = servers.primary();
        start(Documents.document(Documents.standalone(server.address())), List.of());

        server.kill();
        read("7");
        awaitHealth(() -> {}, false, new UnusableNode(CLUSTER, server.address(), UNREACHABLE));

        servers.restart(server);
        awaitHealth(() -> {}, true);
    }

    @Test
    @Slow
    void anIdleInstanceNoticesAClusterNodeThatHangs() throws IOException {
        RedisClusters cluster = RedisClusters.start(servers, false);
        Server failing = cluster.primaries().get((RedisClusters.shardOf(KeySchema.reportsKey(WORKLOAD)) + 1) % 3);
        start(Documents.document(Documents.cluster(cluster.endpoints())), List.of());

        failing.suspend();
        awaitHealth(() -> {}, false, new UnusableNode(CLUSTER, failing.address(), UNREACHABLE));

        failing.resume();
        awaitHealth(() -> {}, true);
    }

    @Test
    @Slow
    void sentinelModeNamesTheReplicaOrThePrimaryThatFails() throws IOException {
        Server primary = servers.primary();
        Server replica = servers.replicaOf(primary);
        List<String> sentinels = servers.sentinels("shop", primary, 1).stream()
                .map(Server::address)
                .toList();
        start(Documents.fromReplicas(Documents.document(Documents.sentinel(sentinels))), List.of(primary, replica));

        setPassword(replica, "other");
        awaitHealth(() -> read("7"), true, new UnusableNode(CLUSTER, replica.address(), AUTHENTICATION_FAILED));
        setPassword(replica, "secret");
        awaitHealth(() -> {}, true);

        setPassword(primary, "other");
        awaitHealth(() -> {}, false, new UnusableNode(CLUSTER, primary.address(), AUTHENTICATION_FAILED));
    }

    /** @param withUser the servers on which the instance needs a password */
    private void start(PolicyDocument document, List<Server> withUser) throws IOException {
        if (!withUser.isEmpty()) {
            Files.writeString(binding.resolve("shop.shop.username"), "app");
            Files.writeString(binding.resolve("shop.shop.password"), "secret");
            withUser.forEach(server -> setPassword(server, "secret"));
        }
        redtier = Redtier.builder().bindingDirectory(binding).document(document).build();
        Instances.awaitConnected(redtier);
    }

    private static void setPassword(Server server, String password) {
        try (Jedis redis = server.connect()) {
            redis.aclSetUser("app", "on", "resetpass", ">" + password, "~*", "&*", "+@all");
            redis.clientKill(ClientKillParams.clientKillParams().user("app"));
        }
    }

    private static String keyOf(int shard) {
        return IntStream.range(0, 100)
                .mapToObj(Integer::toString)
                .filter(key -> RedisClusters.shardOf(key) == shard)
                .findFirst()
                .orElseThrow();
    }

    private Lookup<String> read(String key) {
        return redtier.cache("products", String.class).get(key, id -> "value");
    }

    private void awaitHealth(Runnable traffic, boolean primariesUsable, UnusableNode... expected) {
        // An unused replica is also forgotten after a minute.
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            traffic.run();
            Health health = redtier.health();
            assertThat(health.unusableNodes()).containsExactly(expected);
            assertThat(health.clusters()).containsEntry(CLUSTER, primariesUsable);
        });
    }

    private static void awaitReport(Server server, UnusableNode... expected) {
        eventually().untilAsserted(() -> {
            try (Jedis redis = server.connect()) {
                // An announcement makes the instance report immediately.
                redis.publish(KeySchema.policyChannel(WORKLOAD), "1");
                assertThat(redis.hvals(KeySchema.reportsKey(WORKLOAD)))
                        .map(json -> InstanceReport.read(json).orElseThrow().unusableNodes())
                        .containsExactly(List.of(expected));
            }
        });
    }
}
