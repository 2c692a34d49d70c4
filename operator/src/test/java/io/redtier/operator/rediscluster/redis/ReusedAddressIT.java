package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.ShardStep.Attach;
import io.redtier.operator.rediscluster.sharding.ShardStep.Meet;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Where a primary was, another node answers that serves replicas. The operator does nothing about it, and with two of three
 * primaries gone nobody is elected, so the replicas go on asking at that address.
 */
class ReusedAddressIT {

    private static final String NEWCOMER = "shop-6";
    private static final String WHY = "the test asks for it";

    @TempDir
    Path directory;

    @ParameterizedTest(name = "with passwords: {0}")
    @ValueSource(booleans = {true, false})
    @Slow
    void aReplicaCopiesNobodyButNodesOfItsOwnShard(boolean passwords) throws IOException {
        try (LocalShards shop = new LocalShards(subdirectory("shop"), cluster("c1", 3, 1, passwords));
                LocalShards other = new LocalShards(subdirectory("other"), cluster("c2", 1, 0, passwords))) {
            asAnEarlierVersionLeavesThem(shop, passwords);
            shop.untilHealthy();
            try (Jedis jedis = other.open("shop-0")) {
                jedis.set("another's", "value");
            }
            for (int i = 0; i < 20; i++) {
                try (Jedis owner = shop.open(shop.owner("key-" + i).pod())) {
                    owner.set("key-" + i, "value");
                }
            }
            List<ShardNode> primaries = shop.view().nodes().stream()
                    .filter(node -> !node.slots().isEmpty())
                    .sorted(Comparator.comparing(node -> node.slots().first()))
                    .toList();
            Replica first = replicaOf(primaries.get(0), shop);
            Replica second = replicaOf(primaries.get(1), shop);
            Replica third = replicaOf(primaries.get(2), shop);
            primaries.forEach(primary -> shop.pods.kill(primary.pod()));

            // One that has a place in another shard comes back there.
            String returned = primaries.get(1).pod();
            shop.pods.startAt(returned, primaries.get(0).ip());
            until("it is back", () -> !shop.node(returned).slots().isEmpty());
            first.assertNotErased();
            until(
                    "its own replica has found it",
                    () -> shop.node(second.pod()).node().data().linkUp());

            // A new one is there, and is given a place in another shard.
            shop.pods.startAt(NEWCOMER, primaries.get(2).ip());
            until(NEWCOMER + " answers", () -> shop.node(NEWCOMER).isUp());
            shop.execute(new Meet(shop.node(returned), shop.node(NEWCOMER), WHY));
            until(
                    "they know each other",
                    () -> shop.node(NEWCOMER).knowsAddressOf(shop.node(returned))
                            && shop.node(returned).knowsAddressOf(shop.node(NEWCOMER)));
            shop.execute(new Attach(shop.node(NEWCOMER), shop.node(returned), WHY));
            until(
                    NEWCOMER + " is in sync",
                    () -> shop.node(NEWCOMER).node().data().linkUp());
            third.assertNotErased();

            // A node of another RedisCluster is there.
            shop.pods.kill(returned);
            other.pods.kill("shop-0");
            other.pods.startAt("shop-0", primaries.get(0).ip());
            until("it is back", () -> !other.node("shop-0").slots().isEmpty());
            first.assertNotErased();
            second.assertNotErased();
        }
    }

    /** One key for all shards, or none. */
    private static void asAnEarlierVersionLeavesThem(LocalShards shop, boolean passwords) {
        for (ShardNode node : shop.view().nodes()) {
            try (Jedis jedis = shop.open(node.pod())) {
                if (passwords) {
                    ReplicationKey.set(jedis, LocalPods.USERS.internal().of(Owner.REPLICATION));
                } else {
                    jedis.aclDelUser(Owner.REPLICATION.user());
                    jedis.configSet(Map.of("masteruser", "", "masterauth", ""));
                }
            }
        }
    }

    /** Under Sentinel all nodes of a RedisCluster have the same data, and only those of others must not be copied. */
    @Test
    void underSentinelAReplicaCopiesNobodyOfAnotherRedisClusterThoughNeitherHasPasswords() throws IOException {
        try (LocalPods shop = new LocalPods(subdirectory("shop"), underSentinel("c1"));
                LocalPods other = new LocalPods(subdirectory("other"), underSentinel("c2"))) {
            List.of("shop-0", "shop-1").forEach(shop::start);
            lead(shop, "shop-0", "ours");
            until("the replica copies its primary", () -> {
                try (Jedis replica = new Jedis(shop.ip("shop-1"), 6379, (int) Waits.LIMIT.toMillis())) {
                    replica.replicaof(shop.ip("shop-0"), 6379);
                    return replica.exists("ours");
                }
            });

            shop.kill("shop-0");
            other.startAt("shop-0", shop.ip("shop-0"));
            lead(other, "shop-0", "theirs");

            int before = refusals(shop, "shop-1");
            try (Jedis replica = new Jedis(shop.ip("shop-1"), 6379, (int) Waits.LIMIT.toMillis())) {
                until(
                        "the replica was refused, or is erased",
                        () -> refusals(shop, "shop-1") > before + 1 || !replica.exists("ours"));
                assertThat(replica.keys("*")).containsExactly("ours");
            }
        }
    }

    private static RedisCluster underSentinel(String uid) {
        RedisCluster cluster = Specs.sentinel();
        cluster.getMetadata().setUid(uid);
        cluster.getSpec().getAuth().setEnabled(false);
        return cluster;
    }

    private static void lead(LocalPods pods, String pod, String key) {
        until(pod + " takes writes", () -> {
            try (Jedis jedis = new Jedis(pods.ip(pod), 6379, (int) Waits.LIMIT.toMillis())) {
                jedis.replicaofNoOne();
                return "OK".equals(jedis.set(key, "value"));
            }
        });
    }

    private static int refusals(LocalPods pods, String pod) {
        return pods.log(pod).split("Unable to AUTH to MASTER", -1).length;
    }

    private Path subdirectory(String name) throws IOException {
        return Files.createDirectory(directory.resolve(name));
    }

    private static RedisCluster cluster(String uid, int shards, int replicas, boolean passwords) {
        RedisCluster cluster = Specs.sharded();
        cluster.getMetadata().setUid(uid);
        cluster.getSpec().setShards(shards);
        cluster.getSpec().setReplicas(replicas);
        cluster.getSpec().getPersistence().setMode(PersistenceMode.AppendOnly);
        cluster.getSpec().getAuth().setEnabled(passwords);
        return cluster;
    }

    /** A replica with the keys that it had when its primary was there. */
    private record Replica(LocalShards shards, String pod, Set<String> keys) {

        void assertNotErased() {
            int before = refusals(shards.pods, pod);
            until(
                    pod + " was refused, or is erased",
                    () -> refusals(shards.pods, pod) > before + 1 || !keys.equals(keysNow()));
            assertThat(keysNow()).as("keys of %s", pod).isEqualTo(keys);
        }

        private Set<String> keysNow() {
            try (Jedis jedis = shards.open(pod)) {
                return jedis.keys("*");
            }
        }
    }

    private static Replica replicaOf(ShardNode primary, LocalShards shards) {
        String pod = shards.view().nodes().stream()
                .filter(node -> node.primaryId().equals(primary.id()))
                .findFirst()
                .orElseThrow()
                .pod();
        try (Jedis jedis = shards.open(primary.pod())) {
            Set<String> keys = jedis.keys("*");
            assertThat(keys).isNotEmpty();
            Replica replica = new Replica(shards, pod, keys);
            until(pod + " has everything", () -> replica.keysNow().equals(keys));
            return replica;
        }
    }

    private static void until(String what, BooleanSupplier holds) {
        eventually(what)
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(holds::getAsBoolean);
    }
}
