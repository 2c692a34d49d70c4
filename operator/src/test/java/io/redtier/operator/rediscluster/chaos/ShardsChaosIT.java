package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Slots with many keys move while clients write; the operator is killed meanwhile, and the next one finishes what it
 * began.
 */
@ExtendWith(Arena.Provider.class)
@Slow
class ShardsChaosIT {

    private static final Logger LOG = Logger.getLogger(ShardsChaosIT.class);

    private static final Duration MOVE = LIMIT.multipliedBy(3);
    private static final String THREE = Mode.Cluster.inMemory();
    private static final String FOUR = THREE.replace("shards: 3", "shards: 4");

    private final Arena arena;

    ShardsChaosIT(Arena arena) {
        this.arena = arena;
    }

    @Test
    void threeShardsBecomeSixAndThreeAgain() {
        try (ClusterUnderTest shop = arena.shop("shards-scaled", Mode.Cluster, THREE)) {
            shop.awaitHealthy();
            FillerKeys.write(shop);
            Trial.run(shop, Mode.Cluster, Fault.ShardsScaled, () -> {
                shop.apply(THREE.replace("shards: 3", "shards: 6"));
                awaitSizes(shop, sizes -> isEven(sizes, 6));
                shop.awaitHealthy(MOVE);
                shop.awaitEvents("SlotMigrationStarted", "SlotsMoved");
                shop.apply(THREE);
                awaitSizes(shop, sizes -> isEven(sizes, 3));
            });
            FillerKeys.assertPresent(shop);
        }
    }

    /** After a restart, every replica has the config epoch 0. The random node IDs decide whether several keep it. */
    @Test
    void restartedReplicasBecomeNewShards() {
        try (ClusterUnderTest shop = arena.shop("shards-restarted", Mode.Cluster, Mode.Cluster.onDisk(1))) {
            shop.awaitHealthy();
            FillerKeys.write(shop);
            for (NodeStatus node : shop.status().getNodes()) {
                if (node.getRole() == NodeRole.Replica) {
                    shop.kill(node.getPod());
                } else {
                    // A primary with the epoch 0 would make the replicas take other epochs.
                    try (Jedis primary = shop.connectTo(node)) {
                        primary.clusterBumpEpoch();
                    }
                }
            }
            shop.apply(Mode.Cluster.onDisk(-1).replace("shards: 3", "shards: 9"));
            awaitSizes(shop, sizes -> isEven(sizes, 9));
            shop.awaitHealthy(MOVE);
            FillerKeys.assertPresent(shop);
        }
    }

    @Test
    @Slow
    void operatorKilledWhileAShardIsAdded() {
        try (ClusterUnderTest shop = arena.shop("shards-out-killed", Mode.Cluster, THREE)) {
            killedInAMove(shop, FOUR, 4, Fault.OperatorKilledWhileAShardIsAdded);
        }
    }

    @Test
    @Slow
    void operatorKilledWhileAShardIsGivenUp() {
        try (ClusterUnderTest shop = arena.shop("shards-in-killed", Mode.Cluster, FOUR)) {
            killedInAMove(shop, THREE, 3, Fault.OperatorKilledWhileAShardIsGivenUp);
        }
    }

    private void killedInAMove(ClusterUnderTest shop, String spec, int shards, Fault fault) {
        shop.awaitHealthy();
        FillerKeys.write(shop);
        Trial.run(shop, Mode.Cluster, fault, () -> {
            shop.apply(spec);
            // Of four owners one has begun to get, or to give away, its share and is far from having done so.
            awaitSizes(shop, sizes -> sizes.size() == 4 && sizes.get(0) > 100 && sizes.get(0) < 3500);
            arena.operator().kill();
            List<Integer> left = sizes(shop);
            LOG.infof("killed while the shards owned %s slots", left);
            assertThat(isEven(left, shards))
                    .as("there is a move to be finished: %s", left)
                    .isFalse();
            awaitSizes(shop, sizes -> isEven(sizes, shards));
        });
        FillerKeys.assertPresent(shop);
    }

    private static boolean isEven(List<Integer> sizes, int shards) {
        return sizes.size() == shards && sizes.get(shards - 1) - sizes.get(0) <= 1;
    }

    private static void awaitSizes(ClusterUnderTest shop, Predicate<List<Integer>> wanted) {
        eventually("slots of " + shop.namespace() + " move")
                .atMost(MOVE)
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> sizes(shop), wanted);
    }

    /** How many slots each owner has by the word of one node, in order. */
    private static List<Integer> sizes(ClusterUnderTest shop) {
        try (Jedis jedis = shop.connectTo(shop.status().getNodes().get(0))) {
            return jedis.clusterNodes()
                    .lines()
                    .map(line -> Arrays.stream(line.split(" "))
                            .skip(8)
                            .filter(word -> !word.startsWith("["))
                            .map(Slots::parse)
                            .mapToInt(Slots::count)
                            .sum())
                    .filter(count -> count > 0)
                    .sorted()
                    .toList();
        }
    }
}
