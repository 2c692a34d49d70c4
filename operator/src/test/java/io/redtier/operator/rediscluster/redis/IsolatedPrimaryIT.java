package io.redtier.operator.rediscluster.redis;

import static io.redtier.operator.rediscluster.redis.LocalSentinels.SENTINELS;
import static io.redtier.testredis.Waits.eventually;
import static io.redtier.testredis.Waits.throughout;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;

/** The fence of an isolated primary, with the real scripts, Redis nodes and sentinels. Frozen pods are unreachable. */
class IsolatedPrimaryIT {

    /** Longer than the fence takes. */
    private static final Duration LONG = Duration.ofSeconds(14);

    /** The usual downAfter of these tests, within which the fence must close. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final List<String> MAJORITY = SENTINELS.subList(0, 2);

    private final RedisCluster cluster = Specs.sentinel();

    @TempDir
    Path directory;

    private LocalSentinels shop;
    private String primary;
    private String replica;
    private Jedis client;

    private void start() throws IOException {
        start("30s");
    }

    private void start(String downAfter) throws IOException {
        cluster.getSpec().setReplicas(1);
        cluster.getSpec().getSentinel().setDownAfter(downAfter);
        shop = new LocalSentinels(directory, cluster);
        primary = shop.untilHealthy();
        replica = primary.equals("shop-0") ? "shop-1" : "shop-0";
        client = shop.open(primary);
    }

    @AfterEach
    void stop() {
        client.close();
        shop.close();
    }

    @Test
    void anIsolatedPrimaryStopsAcceptingWrites() throws IOException {
        start();
        mustAcceptWrites();

        signal(List.of(replica), "STOP");
        signal(MAJORITY, "STOP");

        await("the fence").atMost(PATIENCE).until(() -> !acceptsWrites());
        assertThat(client.get("key")).as("reads continue").isEqualTo("value");
    }

    @Test
    @Slow
    void onlyTheLossOfReplicasSentinelsAndOperatorStopsWritesAndTheSentinelsResumeThem() throws IOException {
        start();
        Map<String, String> ownSettings = Map.of(RedisConf.REPLICAS_TO_WRITE, "2", RedisConf.REPLICAS_MAX_LAG, "0");
        client.configSet(ownSettings);
        signal(List.of(replica, SENTINELS.get(0)), "STOP");
        await("without replica and operator").during(LONG).atMost(PATIENCE).until(this::mustAcceptWrites);

        signal(MAJORITY, "STOP");
        await("the fence").atMost(LONG).until(() -> !acceptsWrites());
        assertThat(client.get("key")).as("reads continue").isEqualTo("value");

        signal(List.of(replica), "CONT");
        await("a replica alone proves nothing")
                .during(Duration.ofSeconds(6))
                .atMost(PATIENCE)
                .until(this::mustRejectWrites);

        signal(MAJORITY, "CONT");
        eventually("the sentinels confirm the primary").until(this::acceptsWrites);
        assertThat(client.configGet("min-replicas-*")).isEqualTo(ownSettings);
    }

    @Test
    @Slow
    void theOperatorKeepsAPrimaryWritableAlsoWithoutPasswordsAndWhenTheFenceIsTurnedOnLater() throws IOException {
        cluster.getSpec().getAuth().setEnabled(false);
        cluster.getSpec().getSentinel().setFenceIsolatedPrimary(false);
        start();
        cluster.getSpec().getSentinel().setFenceIsolatedPrimary(true);
        shop.pods.tellAddresses();
        assertThat(shop.pods.probe(primary, "ready", "redis")).isZero();

        shop.pods.kill(replica);
        MAJORITY.forEach(shop.pods::kill);
        await("the fence").atMost(LONG).until(() -> !acceptsWrites());
        shop.synchronize(RedisConf.REPLICAS_TO_WRITE, "0");
        await("with the operator")
                .during(Duration.ofSeconds(8))
                .atMost(PATIENCE)
                .until(() -> shop.observe().up().size() == 1 && mustAcceptWrites());
        await("without the operator").atMost(LONG).until(() -> !acceptsWrites());

        cluster.getSpec().getSentinel().setFenceIsolatedPrimary(false);
        shop.pods.tellAddresses();
        eventually("turned off").until(this::acceptsWrites);
    }

    @Test
    @Slow
    void theSentinelsKeepAPrimaryWritableAlsoWithoutPasswords() throws IOException {
        cluster.getSpec().getAuth().setEnabled(false);
        start();

        shop.pods.kill(replica);

        await("without replica and operator").during(LONG).atMost(PATIENCE).until(this::mustAcceptWrites);

        MAJORITY.forEach(shop.pods::kill);
        await("the fence").atMost(PATIENCE).until(() -> !acceptsWrites());
    }

    @Test
    @Slow
    void aReplacedPrimaryStaysFencedUntilItIsAReplicaAndAcceptsWritesAfterItsNextPromotion() throws IOException {
        start();
        signal(List.of(replica), "STOP");
        signal(SENTINELS, "STOP");
        await("the fence").atMost(LONG.plusSeconds(4)).until(() -> !acceptsWrites());

        // The new sentinels know only the new primary, so nothing demotes the old one.
        signal(List.of(replica), "CONT");
        try (Jedis successor = shop.open(replica)) {
            successor.replicaofNoOne();
        }
        SENTINELS.forEach(shop.pods::kill);
        SENTINELS.forEach(shop.pods::start);
        SENTINELS.forEach(sentinel -> shop.monitor(sentinel, replica));
        await("the sentinels are back, and name another primary")
                .during(Duration.ofSeconds(8))
                .atMost(PATIENCE)
                .until(this::mustRejectWrites);

        client.replicaof(shop.pods.ip(replica), 6379);
        eventually("the fence is lifted")
                .until(() -> client.configGet(RedisConf.REPLICAS_TO_WRITE), seen -> seen.containsValue("0"));
        client.replicaofNoOne();
        assertThat(acceptsWrites()).isTrue();
    }

    @Test
    @Slow
    void aSentinelThatMissedTheFailoverCannotMakeTheSuccessorCopyTheFencedPrimary() throws IOException {
        start();
        mustAcceptWrites();
        signal(List.of(replica), "STOP");
        MAJORITY.forEach(shop.pods::kill);
        await("the fence").atMost(PATIENCE).until(() -> !acceptsWrites());
        signal(List.of(replica), "CONT");
        await("its own replica is no successor")
                .during(Duration.ofSeconds(4))
                .atMost(PATIENCE)
                .until(this::mustRejectWrites);

        try (Jedis successor = shop.open(replica)) {
            successor.replicaofNoOne();
            successor.set("key", "after the failover");
        }

        assertSuccessorKeepsItsWrites(PATIENCE);
        MAJORITY.forEach(shop.pods::start);
        assertThat(shop.untilHealthy()).isEqualTo(replica);
    }

    @Test
    void aSentinelThatLastSawTheSuccessorAsAPrimaryDoesNotDemoteItWhenThePartitionEnds() throws IOException {
        start("5s");
        try (Jedis sentinel = shop.openSentinel(SENTINELS.get(2));
                Jedis successor = shop.open(replica)) {
            sentinel.sendCommand(Protocol.Command.SENTINEL, "DEBUG", "INFO-PERIOD", "1000");
            successor.replicaofNoOne();
            successor.set("key", "after the failover");
            eventually("the sentinel sees a second primary").until(() -> seesSecondPrimary(sentinel));
        }
        signal(List.of(replica), "STOP");
        MAJORITY.forEach(shop.pods::kill);
        await("the fence").atMost(PATIENCE).until(() -> !acceptsWrites());
        await("the sentinel's waiting time").during(LONG).atMost(PATIENCE).until(this::mustRejectWrites);

        signal(List.of(replica), "CONT");

        assertSuccessorKeepsItsWrites(Duration.ofSeconds(4));
    }

    private void assertSuccessorKeepsItsWrites(Duration window) {
        throughout(window, () -> shop.helloMessages(primary), () -> {
            try (Jedis successor = shop.open(replica)) {
                assertThat(successor.get("key")).isEqualTo("after the failover");
            }
        });
    }

    private static boolean seesSecondPrimary(Jedis sentinel) {
        return sentinel.sentinelReplicas("shop").stream().anyMatch(node -> "master".equals(node.get("role-reported")));
    }

    private void signal(List<String> pods, String signal) {
        pods.forEach(pod -> shop.pods.signal(pod, signal));
    }

    private boolean mustAcceptWrites() {
        assertThat(acceptsWrites()).as(shop.pods.log(primary)).isTrue();
        return true;
    }

    private boolean mustRejectWrites() {
        assertThat(acceptsWrites()).as(shop.pods.log(primary)).isFalse();
        return true;
    }

    private boolean acceptsWrites() {
        try {
            return "OK".equals(client.set("key", "value"));
        } catch (JedisDataException e) {
            assertThat(e).hasMessageStartingWith("NOREPLICAS");
            return false;
        }
    }
}
