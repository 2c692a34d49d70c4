package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import io.redtier.testredis.Slow;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.JedisClusterCRC16;

/** Changes the number of shards on Redis 8.8 under load, and kills the operator, the source or the target meanwhile. */
@ExtendWith(Arena.Provider.class)
@NeedsServers(ServerLine.REDIS_8_8)
@Slow
class AtomicReshardingChaosIT {
    private static final Logger LOG = Logger.getLogger(AtomicReshardingChaosIT.class);

    /** The slot is in the upper half of the first shard, which moves to a new shard. */
    private static final String LARGE_KEY = "{b}large";

    /** With a node timeout of 5 s, MIGRATE may move 50 MB. */
    private static final int LARGE_KILOBYTES = 54_000;

    private final Arena arena;

    AtomicReshardingChaosIT(Arena arena) {
        this.arena = arena;
    }

    @Test
    void scalingOutAndInFailsNoCallDespiteAKilledOperator(@TempDir Path binding) throws Exception {
        try (ClusterUnderTest shop = arena.shop("atomic-scaled", Mode.Cluster, spec(3))) {
            shop.awaitHealthy();
            FillerKeys.write(shop);
            writeLargeKey(shop);
            try (LibraryLoad load = new LibraryLoad(shop, binding)) {
                for (int shards : new int[] {6, 3}) {
                    String largeOwner = owner(shop, LARGE_KEY);
                    String queueOwner = owner(shop, LibraryLoad.QUEUE_KEY);
                    try (SlotMigrations migrations = new SlotMigrations(shop)) {
                        migrations.slowDown();
                        shop.apply(spec(shards));
                        migrations.awaitSnapshot();
                        arena.operator().kill();
                    }
                    awaitShards(shop, shards);
                    load.awaitCalls();
                    assertThat(owner(shop, LARGE_KEY))
                            .as("owner of the large key")
                            .isNotEqualTo(largeOwner);
                    assertThat(owner(shop, LibraryLoad.QUEUE_KEY))
                            .as("owner of the queue")
                            .isNotEqualTo(queueOwner);
                }
                load.assertNothingFailedOrLost();
            }
            try (RedisClusterClient client = FillerKeys.client(shop)) {
                assertThat(client.llen(LARGE_KEY)).isEqualTo(LARGE_KILOBYTES);
            }
            assertKeysAreIntact(shop);
        }
    }

    @Test
    void aKilledSourceOrTargetLosesNoReplicatedKey() {
        try (ClusterUnderTest shop = arena.shop("atomic-killed", Mode.Cluster, spec(3))) {
            shop.awaitHealthy();
            FillerKeys.write(shop);
            scaleAndKill(shop, 4, true, migrations -> migrations.awaitSnapshot().target());
            scaleAndKill(shop, 3, true, migrations -> migrations.awaitSnapshot().source());
            scaleAndKill(shop, 4, false, migrations -> migrations.awaitHandoff().source());
            scaleAndKill(shop, 3, false, migrations -> migrations.awaitHandoff().target());
        }
    }

    private static void scaleAndKill(
            ClusterUnderTest shop, int shards, boolean slowly, Function<SlotMigrations, String> victim) {
        awaitReplication(shop);
        try (SlotMigrations migrations = new SlotMigrations(shop)) {
            if (slowly) {
                migrations.slowDown();
            }
            shop.apply(spec(shards));
            String pod = victim.apply(migrations);
            shop.kill(pod);
            LOG.infof("killed %s while scaling to %d shards", pod, shards);
        }
        awaitShards(shop, shards);
        assertKeysAreIntact(shop);
    }

    /** The shard with the large key is about two thirds full. */
    private static String spec(int shards) {
        return Mode.Cluster.onDisk()
                .replace("size: 100Mi", "size: 1Gi")
                .replace(Mode.SERVER.spec(), ServerLine.REDIS_8_8.spec())
                .replace("64Mi", "100Mi")
                .replace("shards: 3", "shards: " + shards);
    }

    private static void writeLargeKey(ClusterUnderTest shop) {
        String[] megabyte = new String[1000];
        Arrays.fill(megabyte, "x".repeat(1000));
        try (RedisClusterClient client = FillerKeys.client(shop)) {
            for (int written = 0; written < LARGE_KILOBYTES; written += megabyte.length) {
                client.rpush(LARGE_KEY, megabyte);
            }
        }
    }

    private static String owner(ClusterUnderTest shop, String key) {
        Slots slot = Slots.of(List.of(JedisClusterCRC16.getSlot(key)));
        return SlotMigrations.owners(shop).stream()
                .filter(node -> slots(node).intersects(slot))
                .findFirst()
                .orElseThrow()
                .getPod();
    }

    private static Slots slots(NodeStatus node) {
        return Slots.parseAll(node.getSlots());
    }

    private static void awaitShards(ClusterUnderTest shop, int shards) {
        eventually(shards + " shards own equal shares").untilAsserted(() -> {
            assertThat(shop.status().getPhase())
                    .as("%s", shop.status().getConditions())
                    .hasToString("Ready");
            assertThat(SlotMigrations.owners(shop))
                    .hasSize(shards)
                    .allMatch(node -> slots(node).count() >= Slots.COUNT / shards);
            assertThat(shop.pods("redis")).hasSize(2 * shards);
        });
        LOG.infof("%s has %d shards", shop.namespace(), shards);
    }

    private static void awaitReplication(ClusterUnderTest shop) {
        eventually("each key is on a primary and on a replica")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .untilAsserted(() ->
                        assertThat(countOnAllNodes(shop, FillerKeys.PREFIX)).isEqualTo(2L * FillerKeys.COUNT));
    }

    private static void assertKeysAreIntact(ClusterUnderTest shop) {
        FillerKeys.assertPresent(shop);
        assertThat(countOnAllNodes(shop, "redtier-conflict:"))
                .as("conflicting keys")
                .isZero();
    }

    private static long countOnAllNodes(ClusterUnderTest shop, String prefix) {
        long count = 0;
        for (NodeStatus node : shop.status().getNodes()) {
            try (Jedis redis = shop.connectTo(node)) {
                count += redis.keys(prefix + "*").size();
            }
        }
        return count;
    }
}
