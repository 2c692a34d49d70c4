package io.redtier.operator.rediscluster.redis;

import static io.redtier.operator.rediscluster.redis.LocalSentinels.SENTINELS;
import static io.redtier.testredis.Waits.eventually;
import static io.redtier.testredis.Waits.throughout;
import static org.assertj.core.api.Assertions.assertThat;
import static redis.clients.jedis.Protocol.Command.SENTINEL;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ClientKillParams;

/** A sentinel that is cut off from all other pods misses a failover, with the real scripts, Redis nodes and sentinels. */
class LoneSentinelIT {

    private static final List<String> MAJORITY = SENTINELS.subList(0, 2);
    private static final String LONE = SENTINELS.get(2);

    /** How long a sentinel waits before it demotes a second primary. */
    private static final long WAITING_MILLIS = 8000;

    @TempDir
    Path directory;

    @Test
    void aLoneSentinelThatLastSawTheSuccessorAsAPrimaryDoesNotUndoTheFailover() throws IOException {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().setReplicas(1);
        cluster.getSpec().getSentinel().setDownAfter("5s");
        try (LocalSentinels shop = new LocalSentinels(directory, cluster)) {
            String primary = shop.untilHealthy();
            String replica = primary.equals("shop-0") ? "shop-1" : "shop-0";
            try (Jedis lone = shop.openSentinel(LONE)) {
                cutOffAfterASecondPrimary(shop, lone, primary, replica);
                failOver(shop, primary, replica);
                eventually("the sentinel's waiting time has passed")
                        .until(() -> Long.parseLong(replicaOf(lone).getOrDefault("s-down-time", "0")) > WAITING_MILLIS
                                && lone.sentinelMaster("shop").containsKey("s-down-time"));
                assertThat(shop.pods.probe(LONE, "ready", "sentinel")).isZero();

                // The replies of both Redis nodes arrive before the first hello message of another sentinel.
                MAJORITY.forEach(pod -> shop.pods.signal(pod, "STOP"));
                shop.pods.signal(primary, "CONT");
                lone.sentinelSet(
                        "shop", Map.of("auth-pass", LocalPods.USERS.internal().of(Owner.SENTINEL)));
                eventually("the partition has ended")
                        .until(() -> lone.sentinelMaster("shop").get("flags"), "master"::equals);
                throughout(
                        Duration.ofSeconds(4),
                        () -> shop.helloMessages(primary),
                        () -> mustHoldTheWrite(shop, replica));

                MAJORITY.forEach(pod -> shop.pods.signal(pod, "CONT"));
                lone.sendCommand(
                        SENTINEL,
                        "CONFIG",
                        "SET",
                        "sentinel-pass",
                        LocalPods.USERS.internal().of(Owner.SENTINEL));
                lone.aclSetUser(Owner.SENTINEL.user(), "on");
                lone.clientKill(new ClientKillParams().user("default"));
            }
            eventually("the sentinel learns of the failover")
                    .until(() -> shop.namedPrimary(LONE), seen -> seen.equals(shop.pods.ip(replica)));
            mustHoldTheWrite(shop, replica);
        }
    }

    /** The replica is briefly a second primary, as a former primary is. Rejected credentials stand for the partition. */
    private static void cutOffAfterASecondPrimary(LocalSentinels shop, Jedis lone, String primary, String replica) {
        lone.sendCommand(SENTINEL, "DEBUG", "INFO-PERIOD", "1000");
        try (Jedis node = shop.open(replica)) {
            node.replicaofNoOne();
            eventually("the sentinel sees a second primary")
                    .until(() -> replicaOf(lone).get("role-reported"), "master"::equals);
            lone.sentinelSet("shop", Map.of("auth-pass", "cut off"));
            lone.sendCommand(SENTINEL, "CONFIG", "SET", "sentinel-pass", "cut off");
            lone.aclSetUser(Owner.SENTINEL.user(), "off");
            lone.clientKill(new ClientKillParams().user(Owner.SENTINEL.user()));
            node.replicaof(shop.pods.ip(primary), 6379);
            eventually("the replica has caught up")
                    .until(() -> node.info("replication"), seen -> seen.contains("master_link_status:up"));
        }
        eventually("another sentinel would promote the replica").until(() -> !shop.observe()
                .sentinels()
                .get(0)
                .watch()
                .orElseThrow()
                .candidates()
                .isEmpty());
    }

    private static void failOver(LocalSentinels shop, String primary, String replica) {
        shop.pods.signal(primary, "STOP");
        eventually("the other sentinels promote the replica")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> MAJORITY.stream().map(shop::namedPrimary).allMatch(shop.pods.ip(replica)::equals));
        try (Jedis successor = shop.open(replica)) {
            successor.set("key", "after the failover");
        }
    }

    private static Map<String, String> replicaOf(Jedis sentinel) {
        return sentinel.sentinelReplicas("shop").get(0);
    }

    private static void mustHoldTheWrite(LocalSentinels shop, String pod) {
        try (Jedis successor = shop.open(pod)) {
            assertThat(successor.role()).as(shop.pods.log(LONE)).startsWith("master");
            assertThat(successor.get("key")).isEqualTo("after the failover");
        } catch (JedisException e) {
            throw new AssertionError(shop.pods.log(LONE), e);
        }
    }
}
