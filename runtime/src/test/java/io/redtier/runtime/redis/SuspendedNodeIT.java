package io.redtier.runtime.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.redis.cluster.ClusterNodes;
import io.redtier.runtime.redis.health.CallFailedException;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.NodeHealth;
import io.redtier.runtime.redis.reconnect.OutageLog;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Builder;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.params.ClientKillParams;

/** A Redis Cluster node that has failed is used again, for all calls, once it answers. */
@Timeout(300)
class SuspendedNodeIT {
    private static final Duration PATIENT = Duration.ofSeconds(10);

    private static RedisServers servers;
    private static RedisServers.Server node;

    private final ClusterNodes nodes = new ClusterNodes();
    private final NodeHealth breaker = nodes.health(node.address());

    @BeforeAll
    static void start() {
        servers = new RedisServers();
        node = servers.clusterNode();
        try (Jedis redis = node.connect()) {
            // A node without peers announces no address. The client would then discard the breaker under test.
            redis.configSet("cluster-announce-ip", "127.0.0.1");
        }
        RedisClusters.run(node, "ADDSLOTSRANGE", "0", "16383");
        eventually("the node serves its slots")
                .until(() -> RedisClusters.run(node, "INFO"), actual -> actual.contains("cluster_state:ok"));
    }

    @AfterAll
    static void stop() throws IOException {
        servers.close();
    }

    @Test
    void aNewClientDetectsARecoveredNodeWithoutTraffic() {
        openBreaker();
        try (UnifiedJedis client = client(PATIENT)) {
            awaitFullRecovery(client);
        }
    }

    @Test
    void aNodeThatPausedServesAllCallsAgain() {
        try (UnifiedJedis client = client(Duration.ofMillis(300))) {
            node.suspend();
            try {
                eventually("calls to the node are suspended")
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> {
                            assertThatThrownBy(() -> client.get("7")).satisfies(SuspendedNodeIT::isOfShard);
                            return !breaker.isClosed();
                        });
            } finally {
                node.resume();
            }
            awaitFullRecovery(client);
        }
    }

    @Test
    void anErrorOfACallerDoesNotKeepANodeSuspended() {
        CommandObject<Object> broken =
                new CommandObject<>(new CommandArguments(Protocol.Command.GET).key("7"), new Builder<>() {
                    @Override
                    public Object build(Object reply) {
                        throw new StackOverflowError("of the application");
                    }
                });
        try (UnifiedJedis client = client(PATIENT)) {
            openBreaker();
            eventually("a call that fails in the application is one of the probes")
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> {
                        try {
                            client.executeCommand(broken);
                            return false;
                        } catch (CallFailedException e) {
                            isOfShard(e);
                            return false;
                        } catch (StackOverflowError e) {
                            return true;
                        }
                    });
            awaitFullRecovery(client);
        }
    }

    @Test
    void callsAfterAClosedConnectionGetNewConnections() {
        try (UnifiedJedis client = client(PATIENT);
                Jedis redis = node.connect()) {
            callConcurrently(client, redis, 8);
            redis.clientKill(ClientKillParams.clientKillParams().type(ClientType.NORMAL));

            assertThatThrownBy(() -> client.get("7")).satisfies(SuspendedNodeIT::isOfShard);
            // The pool replaces the failed connection, so only concurrent calls would reach the other closed ones.
            callConcurrently(client, redis, 8);
        }
    }

    /** Each blocking call occupies one connection, which is idle afterwards. */
    private static void callConcurrently(UnifiedJedis client, Jedis redis, int connections) {
        Executor threads = task -> new Thread(task).start();
        List<CompletableFuture<List<String>>> calls = Stream.generate(
                        () -> CompletableFuture.supplyAsync(() -> client.blpop(60, "list"), threads))
                .limit(connections)
                .toList();
        eventually("all calls block")
                .until(() -> redis.info("clients"), actual -> actual.contains("blocked_clients:" + connections));
        calls.forEach(call -> redis.rpush("list", "element"));
        calls.forEach(CompletableFuture::join);
    }

    private UnifiedJedis client(Duration timeout) {
        return Clients.create(
                        Documents.cluster(List.of(node.address())),
                        new ConnectionSettings(Path.of("none"), timeout, 16, true),
                        nodes,
                        new OutageLog("shop", System::nanoTime))
                .jedis();
    }

    private static void isOfShard(Throwable error) {
        assertThat(Failure.of((RuntimeException) error).ofShard()).isTrue();
    }

    private void openBreaker() {
        while (breaker.permits(false)) {
            breaker.failed(Failure.of(new JedisConnectionException("no answer")), System.nanoTime(), true);
        }
    }

    private void awaitFullRecovery(UnifiedJedis client) {
        await("the breaker closes").atMost(15, TimeUnit.SECONDS).until(breaker::isClosed);
        assertThat(nodes.health(node.address())).isSameAs(breaker);
        assertThat(nodes.allHealthy()).isTrue();
        // More calls than a half-open breaker permits.
        for (int i = 0; i < 20; i++) {
            assertThat(client.get("7")).isNull();
        }
    }
}
