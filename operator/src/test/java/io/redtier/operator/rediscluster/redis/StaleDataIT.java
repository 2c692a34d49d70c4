package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

/** Real sentinels, without an operator, and a Redis node whose data is outdated. */
class StaleDataIT {

    @TempDir
    Path directory;

    private LocalSentinels shop;

    private void start(RedisCluster cluster, String downAfter) throws IOException {
        start(cluster, downAfter, 1);
    }

    private void start(RedisCluster cluster, String downAfter, int replicas) throws IOException {
        cluster.getSpec().setReplicas(replicas);
        cluster.getSpec().getSentinel().setDownAfter(downAfter);
        cluster.getSpec().getSentinel().setFailoverTimeout("2s");
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setLastPrimary("shop-0");
        shop = new LocalSentinels(directory, cluster);
        assertThat(shop.untilHealthy()).isEqualTo("shop-0");
        try (Jedis primary = shop.open("shop-0")) {
            primary.set("replicated", "42");
            assertThat(primary.waitReplicas(replicas, 30_000)).isEqualTo(replicas);
        }
        awaitPriority("shop-1", "100");
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    @Test
    void aReplicaWithAnOldVolumeIsNotPromotedAndThePrimaryRestartsFromItsFiles() throws IOException {
        start(Specs.persistent(), "3s");
        eventually().until(() -> shop.pods.volumeHolds("shop-1", "replicated"));
        shop.pods.kill("shop-1");
        write("shop-0");
        try (Jedis primary = shop.open("shop-0")) {
            primary.configSet("rdb-key-save-delay", "1000000");
            shop.pods.restartContainer("shop-1");
            eventually().until(() -> primary.info("replication"), seen -> seen.contains("wait_bgsave"));
        }

        shop.pods.kill("shop-0");

        assertNoPromotion(0);
        shop.pods.restartContainer("shop-0");
        assertEverythingIsOn("shop-0", "shop-1");
    }

    @Test
    @Slow
    void anEmptyReplicaIsNotPromoted() throws IOException {
        start(Specs.sentinel(), "8s");
        write("shop-0");
        shop.pods.kill("shop-1");
        shop.pods.signal("shop-0", "STOP");

        shop.pods.restartContainer("shop-1");

        assertNoPromotion(0);
        shop.pods.signal("shop-0", "CONT");
        assertEverythingIsOn("shop-0", "shop-1");
    }

    @Test
    @Slow
    void aReplicaThatHungIsNotPromoted() throws IOException {
        start(Specs.persistent(), "3s");

        crashPrimaryWhileReplicaHangs();

        shop.pods.restartContainer("shop-0");
        assertEverythingIsOn("shop-0", "shop-1");
    }

    @Test
    @Slow
    void theOperatorPromotesAnOutdatedReplicaIfNoBetterCopyCanReturn() throws IOException {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().getAuth().setEnabled(false);
        start(cluster, "3s");

        crashPrimaryWhileReplicaHangs();

        shop.pods.restartContainer("shop-0");
        assertThat(shop.untilHealthy()).isEqualTo("shop-1");
        try (Jedis primary = shop.open("shop-1")) {
            assertThat(primary.keys("*")).containsExactly("replicated");
        }
    }

    @Test
    @Slow
    void aFormerPrimaryIsNotPromotedWhenItsSuccessorHasCrashed() throws IOException {
        start(Specs.persistent(), "3s");
        shop.pods.signal("shop-0", "STOP");
        eventually().until(() -> count("+switch-master"), seen -> seen == 3);
        write("shop-1");

        shop.pods.kill("shop-1");
        eventually().until(() -> shop.pods.log("shop-0"), seen -> seen.contains("its successor has failed"));
        shop.pods.signal("shop-0", "CONT");

        assertNoPromotion(1);
    }

    @Test
    @Slow
    void aFormerPrimaryAndAReplicaThatHungTogetherAreNotPromotedWhenTheSuccessorCrashes() throws IOException {
        start(Specs.persistent(), "3s", 2);
        shop.pods.signal("shop-0", "STOP");
        shop.pods.signal("shop-2", "STOP");
        eventually().until(() -> count("+switch-master"), seen -> seen == 3);
        write("shop-1");
        eventually()
                .during(Duration.ofSeconds(4))
                .until(() -> shop.pods.log("shop-2"), seen -> seen.contains("must not promote"));

        shop.pods.kill("shop-1");
        shop.pods.signal("shop-0", "CONT");
        shop.pods.signal("shop-2", "CONT");

        assertNoPromotion(1);
        eventually().until(() -> shop.pods.log("shop-0"), seen -> seen.contains("its successor has failed"));
        shop.pods.restartContainer("shop-1");
        // The operator has not seen the failover, so it asks which copy to keep.
        eventually().until(() -> shop.plan().toString(), seen -> seen.contains("make shop-1 (101 keys) the primary"));
    }

    @Test
    @Slow
    void aCurrentReplicaIsPromotedHoweverLongTheSentinelsWait() throws IOException {
        start(Specs.sentinel(), "25s");

        shop.pods.signal("shop-0", "STOP");

        eventually().until(() -> count("+promoted-slave"), seen -> seen == 1);
        assertThat(shop.pods.log("shop-1")).doesNotContain("must not promote");
    }

    /** A Kubernetes node that is cut off has no DNS, so its pods cannot even ask the sentinels on the same node. */
    @Test
    @Slow
    void aNodeThatWasPromotedBehindAPartitionParksItselfWhenThePrimaryHasCrashed() throws IOException {
        start(Specs.persistent(), "3s");
        LocalSentinels.SENTINELS.forEach(sentinel -> shop.pods.signal(sentinel, "STOP"));
        try (Jedis loser = shop.open("shop-1")) {
            loser.replicaofNoOne();
            eventually("the partition lasts").during(Duration.ofSeconds(20)).until(() -> isPrimary(loser));

            shop.pods.kill("shop-0");
            LocalSentinels.SENTINELS.forEach(sentinel -> shop.pods.signal(sentinel, "CONT"));

            await().atMost(Duration.ofSeconds(25)).until(() -> !isPrimary(loser));
            assertThat(loser.configGet("replica-priority")).containsValue("0");
        }
    }

    private static boolean isPrimary(Jedis node) {
        return Info.parse(node.info("replication")).reply().isPrimary();
    }

    private void crashPrimaryWhileReplicaHangs() {
        shop.pods.signal("shop-1", "STOP");
        try (Jedis primary = shop.open("shop-0")) {
            // As after repl-timeout.
            primary.clientKill(new ClientKillParams().type(ClientType.REPLICA));
        }
        write("shop-0");
        // The script dates a crash by the sentinels' last ping. Right at its limit of 10 s, the replica may still count
        // as current.
        eventually()
                .during(Duration.ofSeconds(4))
                .until(() -> shop.pods.log("shop-1"), seen -> seen.contains("must not promote"));
        shop.pods.kill("shop-0");
        shop.pods.signal("shop-1", "CONT");
        assertNoPromotion(0);
    }

    /** The first attempt may come before the sentinels have queried the replica. */
    private void assertNoPromotion(int earlier) {
        long attempts = count("-failover-abort-no-good-slave");
        eventually()
                .until(() ->
                        count("-failover-abort-no-good-slave") >= attempts + 2 || count("+promoted-slave") > earlier);
        assertThat(count("+promoted-slave")).as("promotions").isEqualTo(earlier);
    }

    private void assertEverythingIsOn(String primary, String replica) {
        assertThat(shop.untilHealthy()).isEqualTo(primary);
        try (Jedis copy = shop.open(replica)) {
            assertThat(copy.dbSize()).isEqualTo(101);
        }
        awaitPriority(replica, "100");
    }

    private void write(String pod) {
        try (Jedis primary = shop.open(pod)) {
            IntStream.range(0, 100).forEach(i -> primary.set("order-" + i, "42"));
        }
    }

    private void awaitPriority(String pod, String priority) {
        try (Jedis jedis = shop.open(pod)) {
            eventually().until(() -> jedis.configGet("replica-priority"), seen -> seen.containsValue(priority));
        }
    }

    private long count(String event) {
        return LocalSentinels.SENTINELS.stream()
                .map(shop.pods::log)
                .collect(Collectors.joining())
                .lines()
                .filter(line -> line.contains(event))
                .count();
    }
}
