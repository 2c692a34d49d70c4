package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** What the operator and the preStop hook wait for while writes are paused. */
class SwitchoverPauseIT {

    private LocalSentinels cluster;
    private Switchover step;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        RedisCluster spec = Specs.sentinel();
        spec.getSpec().getSentinel().setFenceIsolatedPrimary(false);
        spec.getSpec().getSentinel().setDownAfter("20s");
        cluster = new LocalSentinels(directory, spec, "enable-debug-command yes");
        plan();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void theOperatorDoesNotWaitForAcknowledgements() {
        writeWithoutAcknowledgements();
        cluster.switchOver(step);
        assertSuccessorHasTheWrite();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPausedWriteOfAWorkloadIsRejectedAndOtherClientsAreDisconnected(boolean hook) {
        send(step.primary(), "ACL", "SETUSER", "redtier-app.shop.deployment.catalog", "on", ">secret", "~*", "+@all");
        try (Jedis workload = open(step.primary().ip());
                Jedis other = open(step.primary().ip())) {
            workload.auth("redtier-app.shop.deployment.catalog", "secret");
            CompletableFuture<JedisException> ofWorkload = writeUntilFailure(workload);
            CompletableFuture<JedisException> ofOther = writeUntilFailure(other);

            if (hook) {
                runHook();
            } else {
                cluster.switchOver(step);
            }

            assertThat(ofWorkload.join()).hasMessageStartingWith("READONLY");
            assertThat(ofOther.join()).isInstanceOf(JedisConnectionException.class);
            assertThatThrownBy(workload::ping).isInstanceOf(JedisConnectionException.class);
        }
    }

    private static CompletableFuture<JedisException> writeUntilFailure(Jedis client) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        while (true) {
                            client.incr("count");
                            LockSupport.parkNanos(2_000_000);
                        }
                    } catch (JedisException e) {
                        return e;
                    }
                },
                task -> new Thread(task).start());
    }

    @Test
    void theHookDoesNotWaitForAcknowledgements() {
        writeWithoutAcknowledgements();
        runHook();
        assertSuccessorHasTheWrite();
    }

    @Test
    void aReplicaThatLacksAWritePreventsTheSwitchover() {
        send(step.replicas().get(1), "CLIENT", "PAUSE", "90000", "WRITE");
        send(step.primary(), "INCR", "count");
        assertNoSwitchover();
    }

    @Test
    void anOffsetOfAnotherReplicationHistoryDoesNotCount() {
        writeWithoutAcknowledgements();
        send(step.replicas().get(1), "DEBUG", "CHANGE-REPL-ID");
        assertNoSwitchover();
    }

    @Test
    void theHookKeepsWritesPausedIfTheSentinelsFailOverDuringTheCatchUp() {
        send(step.replicas().get(1), "CLIENT", "PAUSE", "90000", "WRITE");
        send(step.primary(), "INCR", "count");
        CompletableFuture<Void> hook =
                CompletableFuture.runAsync(this::runHook, Thread.ofPlatform().daemon()::start);
        try (Jedis primary = open(step.primary().ip())) {
            eventually().until(() -> primary.info("commandstats"), seen -> seen.contains("client|pause"));
        }
        cluster.failOver(step.sentinel().pod());
        hook.join();

        try (Jedis replaced = open(step.primary().ip())) {
            replaced.getConnection().setSoTimeout(500);
            assertThatThrownBy(() -> replaced.incr("count")).isInstanceOf(JedisException.class);
        }
    }

    @Test
    @Slow
    void repeatedSwitchoversOfTheOperatorLoseNoAcknowledgedWrite() {
        assertNoLostWrites(() -> cluster.switchOver(step));
    }

    @Test
    @Slow
    void repeatedSwitchoversOfTheHookLoseNoAcknowledgedWrite() {
        assertNoLostWrites(() -> {
            runHook();
            // In a pod, Redis would now restart.
            send(step.primary(), "CLIENT", "UNPAUSE");
        });
    }

    private void assertNoLostWrites(Runnable switchover) {
        for (int i = 0; i < 5; i++) {
            plan();
            CompletableFuture<Void> writer = CompletableFuture.runAsync(
                    this::writeUntilASuccessorAcknowledges, Thread.ofPlatform().daemon()::start);
            // Varies the phase of the servers' timers.
            LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(200_000_000, 1_200_000_000));
            switchover.run();
            writer.join();
        }
    }

    /** Increments a counter on the primary that a sentinel names, and fails if the counter ever falls back. */
    private void writeUntilASuccessorAcknowledges() {
        long last = System.nanoTime();
        long acknowledged = 0;
        while (System.nanoTime() - last < LIMIT.toNanos()) {
            String address = cluster.namedPrimary("shop-sentinel-2");
            try (Jedis jedis = open(address)) {
                while (true) {
                    long count = jedis.incr("count");
                    assertThat(count).as("no acknowledged write is lost").isGreaterThan(acknowledged);
                    if (!address.equals(step.primary().ip())) {
                        return;
                    }
                    acknowledged = count;
                    last = System.nanoTime();
                    LockSupport.parkNanos(2_000_000);
                }
            } catch (JedisException e) {
                LockSupport.parkNanos(10_000_000);
            }
        }
        throw new AssertionError("no successor has acknowledged a write");
    }

    private void plan() {
        String primary = cluster.untilHealthy();
        ClusterView view = eventually("the sentinel would promote both replicas")
                .until(
                        cluster::observe,
                        seen -> seen.sentinels()
                                        .get(0)
                                        .watch()
                                        .orElseThrow()
                                        .candidates()
                                        .size()
                                == 2);
        step = new Switchover(
                view.nodes().get(NodeView.ordinalOf(primary)),
                view.nodes().stream().filter(node -> !node.isPrimary()).toList(),
                view.sentinels().get(0),
                "it is a test");
    }

    /** Replicas acknowledge their offsets from a timer. After a full sync, the primary needs one acknowledgement. */
    private void writeWithoutAcknowledgements() {
        try (Jedis primary = open(step.primary().ip())) {
            primary.set("count", "0");
            assertThat(primary.waitReplicas(2, 20_000)).isEqualTo(2);
            step.replicas().forEach(replica -> send(replica, "DEBUG", "PAUSE-CRON", "1"));
            primary.incr("count");
        }
    }

    private void assertSuccessorHasTheWrite() {
        String address = cluster.namedPrimary(step.sentinel().pod());
        assertThat(address).isNotEqualTo(step.primary().ip());
        try (Jedis successor = open(address)) {
            assertThat(successor.get("count")).isEqualTo("1");
        }
    }

    private void assertNoSwitchover() {
        CompletableFuture<Void> hook =
                CompletableFuture.runAsync(this::runHook, Thread.ofPlatform().daemon()::start);
        assertThatThrownBy(() -> cluster.switchOver(step)).hasMessageContaining("did not catch up");
        hook.join();
        assertThat(cluster.pods.log(step.primary().pod())).contains("the replicas did not catch up");
    }

    private void runHook() {
        assertThat(cluster.pods.run(step.primary().pod(), "hand-over-sentinel.sh"))
                .isZero();
    }

    private static void send(NodeView node, String command, String... arguments) {
        try (Jedis jedis = open(node.ip())) {
            jedis.sendCommand(() -> command.getBytes(UTF_8), arguments);
        }
    }

    private static Jedis open(String address) {
        Jedis jedis = new Jedis(address, 6379, 30_000);
        jedis.auth(LocalPods.PASSWORD);
        return jedis;
    }
}
