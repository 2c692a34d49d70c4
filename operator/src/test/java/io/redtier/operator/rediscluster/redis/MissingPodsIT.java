package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.sharding.ShardsView;
import io.redtier.operator.rediscluster.sharding.SlotOwnership;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisDataException;

/** Real Redis nodes without volumes serve all slots while a pod is missing, and keep their data when it returns. */
class MissingPodsIT {

    /** One key in each third of the slots. */
    private static final List<String> KEYS = List.of("a", "b", "c");

    @TempDir
    Path directory;

    @Test
    void fiveOfSixReplacedPodsServeAllSlots() throws IOException {
        try (LocalShards shards = formed(1)) {
            for (int i = 0; i < 6; i++) {
                shards.pods.kill("shop-" + i);
                Files.move(directory.resolve("data-shop-" + i), directory.resolve("deleted-" + i));
            }
            IntStream.range(1, 6).forEach(i -> shards.pods.start("shop-" + i));
            reconcileUntil(shards, view -> view.up().size() == 5);
            writeAfterGracePeriod(shards);
            assertThat(SlotOwnership.of(shards.view()).shards()).hasSize(3);

            shards.pods.start("shop-0");
            shards.untilHealthy();

            assertKeysExist(shards);
        }
    }

    @Test
    @Slow
    void aContainerThatRestartsAfterTheGracePeriodGivesUpItsFormerSlots() throws IOException {
        try (LocalShards shards = formed(0)) {
            shards.pods.kill("shop-1");
            writeAfterGracePeriod(shards);

            shards.pods.restartContainer("shop-1");
            eventually()
                    .until(
                            () -> shards.node("shop-1"),
                            node -> node.isUp() && node.slots().isEmpty());

            assertKeysExist(shards);
        }
    }

    private LocalShards formed(int replicas) throws IOException {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().setReplicas(replicas);
        cluster.getSpec().getPersistence().setMode(PersistenceMode.None);
        return new LocalShards(directory, cluster);
    }

    private static void writeAfterGracePeriod(LocalShards shards) {
        reconcileUntil(shards, view -> shards.plan().problems().stream()
                .anyMatch(problem -> problem.message().contains("grace period")));
        shards.skipGracePeriod();
        reconcileUntil(shards, view -> {
            SlotOwnership ownership = SlotOwnership.of(view);
            return ownership.served() == Slots.COUNT
                    && ownership.shards().stream()
                            .allMatch(shard -> shard.primary().vitals().stateOk());
        });
        for (String key : KEYS) {
            try (Jedis owner = shards.open(shards.owner(key).pod())) {
                owner.set(key, "kept");
            }
        }
    }

    private static void assertKeysExist(LocalShards shards) {
        try (RedisClusterClient client = shards.client()) {
            assertThat(KEYS).map(client::get).containsOnly("kept");
        }
    }

    private static void reconcileUntil(LocalShards shards, Predicate<ShardsView> reached) {
        eventually()
                .ignoreException(JedisDataException.class)
                .until(() -> shards.reconcile() && reached.test(shards.view()));
    }
}
