package io.redtier.operator.rediscluster.redis.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.redis.LocalShards;
import io.redtier.operator.rediscluster.sharding.MigrationTask;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.testredis.ServerLine;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.util.JedisClusterCRC16;

/** A Redis Cluster in which the keys of one hash tag move from a source to a target. */
final class ImportingShards implements AutoCloseable {

    static final String TAG = "{moved}";
    static final int SLOT = JedisClusterCRC16.getSlot(TAG);
    static final int KEYS = 600;

    final LocalShards shards;
    final ShardNode source;
    final ShardNode target;

    ImportingShards(Path directory, ServerLine server, int replicas) throws IOException {
        RedisCluster cluster = Specs.sharded();
        cluster.getMetadata().setUid("c1");
        cluster.getSpec().setReplicas(replicas);
        cluster.getSpec().getCluster().setNodeTimeout("10s");
        shards = new LocalShards(directory, cluster, server.path());
        source = shards.owner(TAG);
        target = shards.view().nodes().stream()
                .filter(node -> !node.slots().isEmpty() && !node.pod().equals(source.pod()))
                .findFirst()
                .orElseThrow();
        try (Jedis from = shards.open(source.pod())) {
            IntStream.range(0, KEYS).forEach(i -> from.set(TAG + i, "value-" + i));
            assertThat(from.waitReplicas(replicas, 15_000)).isEqualTo(replicas);
        }
    }

    static ConditionFactory eventually() {
        return Waits.eventually().ignoreException(StalePlanException.class);
    }

    <T> T on(ShardNode node, Function<Jedis, T> commands) {
        try (Jedis jedis = shards.open(node.pod())) {
            return commands.apply(jedis);
        }
    }

    List<ShardNode> replicasOf(ShardNode primary) {
        return shards.view().nodes().stream()
                .filter(node -> node.primaryId().equals(primary.id()))
                .toList();
    }

    MoveSlots move() {
        return new MoveSlots(
                shards.node(source.pod()),
                shards.node(target.pod()),
                Slots.range(SLOT, SLOT),
                List.of(),
                replicasOf(target),
                1 << 30,
                "test");
    }

    void moveUntilDone() {
        eventually().until(() -> {
            shards.execute(move());
            return on(target, AtomicSlotMigration::ownSlots).contains(SLOT);
        });
    }

    /** Starts an import that takes ten minutes, and returns when the first keys have arrived. */
    void startSlowImport(ShardNode importer) {
        eventually().until(() -> !on(source, Jedis::info).contains("_in_progress:1"));
        on(source, from -> from.configSet("rdb-key-save-delay", "1000000"));
        String slot = String.valueOf(SLOT);
        eventually().untilAsserted(() -> {
            // The first attempts fail while the internal secret spreads, and must leave no error in the task.
            try (Jedis to = shards.open(importer.pod())) {
                MigrationTasks.cancelFailed(to);
                if (MigrationTasks.active(to).isEmpty()) {
                    to.sendCommand(Command.CLUSTER, "MIGRATION", "IMPORT", slot, slot);
                }
                assertThat(to.info("keyspace")).contains("keys=");
                assertThat(MigrationTasks.all(to).get(0).error()).isEmpty();
            }
        });
    }

    List<String> states(ShardNode node) {
        return on(node, MigrationTasks::all).stream().map(MigrationTask::state).toList();
    }

    long keysOnPrimaries() {
        return shards.view().up().stream()
                .filter(node -> node.primaryId().isEmpty())
                .mapToLong(node -> node.node().data().keys())
                .sum();
    }

    void assertNothingIsLost() {
        try (RedisClusterClient client = shards.client()) {
            assertThat(IntStream.range(0, KEYS).filter(i -> !("value-" + i).equals(client.get(TAG + i))))
                    .isEmpty();
        }
        assertThat(shards.kept).isEmpty();
    }

    boolean movedKeyByKey() {
        return shards.view().up().stream()
                .anyMatch(node -> on(node, jedis -> jedis.info("commandstats")).contains("cmdstat_migrate:"));
    }

    @Override
    public void close() {
        shards.close();
    }
}
