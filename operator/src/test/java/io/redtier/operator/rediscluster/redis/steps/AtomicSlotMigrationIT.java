package io.redtier.operator.rediscluster.redis.steps;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.redis.LocalShards;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import io.redtier.testredis.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.util.JedisClusterCRC16;

/** Servers that offer atomic slot migration move slots by themselves. */
@NeedsServers(ServerLine.VALKEY_9_1)
class AtomicSlotMigrationIT {

    private static final int KEYS = 3000;

    @TempDir
    Path directory;

    private LocalShards shards;

    @AfterEach
    void stop() {
        if (shards != null) {
            shards.close();
        }
    }

    static Stream<Boolean> passwords() {
        return Tier.allOrFirst(true, false);
    }

    @ParameterizedTest
    @MethodSource("passwords")
    void slotsMoveWhileClientsWriteAndNothingIsLost(boolean passwords) throws IOException {
        form(1, passwords);
        AtomicBoolean enough = new AtomicBoolean();
        AtomicInteger acknowledged = new AtomicInteger();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(
                () -> {
                    try (RedisClusterClient client = shards.client()) {
                        while (!enough.get()) {
                            int next = acknowledged.get();
                            client.set("written-" + next, "value-" + next);
                            acknowledged.incrementAndGet();
                        }
                    }
                },
                Thread.ofPlatform().daemon()::start);

        shards.pods.start("shop-6");
        shards.pods.start("shop-7");
        shards.cluster.getSpec().setShards(4);
        shards.untilHealthy();
        enough.set(true);
        writer.join();

        assertThat(shards.view().nodes().stream()
                        .filter(node -> node.primaryId().isEmpty())
                        .map(node -> node.slots().count()))
                .containsExactly(4096, 4096, 4096, 4096);
        assertEveryKeyIsThere();
        assertThat(missing("written-", acknowledged.get())).isEmpty();
        assertThat(shards.view().nodes().stream()
                        .filter(node -> node.primaryId().isEmpty())
                        .flatMap(node -> migrations(node).stream())
                        .filter(migration -> "EXPORT".equals(migration.get("operation"))))
                .as("all slots were moved by the servers")
                .isNotEmpty()
                .allSatisfy(migration -> assertThat(migration).containsEntry("state", "success"));
    }

    @Test
    void whatAnotherOperatorHasBegunIsFoundAndALargeKeyMovesToo() throws IOException {
        form(0, true);
        ShardNode source = shards.owner("{large}");
        ShardNode target = otherThan(source);
        Slots slots = source.slots().lowest(100).and(slotOf("{large}"));
        MoveSlots move = new MoveSlots(source, target, slots, List.of(), 1000, "test");
        try (Jedis from = shards.open(source.pod())) {
            String key = from.configGet("masterauth").get("masterauth");
            // The migration waits for the end of it.
            from.configSet("rdb-key-save-delay", "1000000");
            from.bgsave();

            shards.execute(move);
            assertThat(migrations(source)).singleElement().satisfies(one -> assertThat(one)
                    .containsEntry("state", "waiting-to-snapshot"));
            assertThat(from.configGet("masterauth")).containsEntry("masterauth", key);
            shards.execute(move);

            from.configSet("rdb-key-save-delay", "0");
            from.sendCommand(Command.BGSAVE, "CANCEL");
            shards.execute(move);
            // A migration can end between a plan and its execution.
            shards.execute(move);
        }
        assertThat(migrations(source)).singleElement().satisfies(one -> assertThat(one)
                .containsEntry("state", "success"));
        assertThat(shards.owner("{large}").pod()).isEqualTo(target.pod());
        assertThat(slots.without(shards.node(target.pod()).slots()).isEmpty()).isTrue();
        assertEveryKeyIsThere();
    }

    @Test
    void afterAFailureKeysAreMovedOneByOneAndWhatIsInTheWayIsNamed() throws IOException {
        form(0, true);
        ShardNode source = shards.owner("{large}");
        ShardNode target = otherThan(source);
        MoveSlots move = new MoveSlots(source, target, source.slots().lowest(200), List.of(), 1 << 30, "test");
        try (Jedis to = shards.open(target.pod())) {
            to.configSet("maxmemory", "1mb");
            eventually("the target has deleted what it had copied")
                    .untilAsserted(() -> assertThatThrownBy(() -> shards.execute(move))
                            .isInstanceOf(MigrationRefusedException.class)
                            .hasMessageContaining(target.pod() + " rejects keys from " + source.pod())
                            .hasMessageContaining("OOM"));
            assertThat(migrations(source)).singleElement().satisfies(one -> assertThat(one)
                    .containsEntry("state", "failed"));
            assertEveryKeyIsThere();

            to.configSet("maxmemory", "64mb");
            shards.execute(move);
        }
        assertThat(migrations(source)).as("it is not tried again so soon").hasSize(1);
        assertThat(move.slots().without(shards.node(target.pod()).slots()).isEmpty())
                .isTrue();
        assertEveryKeyIsThere();
    }

    /** Valkey 9.1.2 would crash. */
    @Test
    void aSlotOfWhichTheTargetHasKeysIsMovedKeyByKey() throws IOException {
        form(0, true);
        ShardNode source = shards.owner("{large}");
        ShardNode target = otherThan(source);
        int slot = JedisClusterCRC16.getSlot("{large}");
        try (Jedis to = shards.open(target.pod())) {
            to.clusterSetSlotImporting(slot, source.id());
            to.sendCommand(Command.ASKING);
            to.set("{large}-ahead", "value");
            to.clusterSetSlotStable(slot);
        }

        shards.execute(new MoveSlots(source, target, slotOf("{large}"), List.of(), 1 << 30, "test"));

        assertThat(migrations(source)).isEmpty();
        assertThat(shards.owner("{large}").pod()).isEqualTo(target.pod());
        try (RedisClusterClient client = shards.client()) {
            assertThat(client.get("{large}-ahead")).isEqualTo("value");
        }
        assertEveryKeyIsThere();
    }

    private void form(int replicas, boolean passwords) throws IOException {
        RedisCluster cluster = Specs.sharded();
        cluster.getMetadata().setUid("c1");
        cluster.getSpec().setReplicas(replicas);
        cluster.getSpec().getCluster().setNodeTimeout("10s");
        cluster.getSpec().getAuth().setEnabled(passwords);
        shards = new LocalShards(directory, cluster, ServerLine.VALKEY_9_1.path());
        try (RedisClusterClient client = shards.client()) {
            IntStream.range(0, KEYS).forEach(i -> client.set("key-" + i, "value-" + i));
            client.rpush(
                    "{large}",
                    IntStream.range(0, 5000).mapToObj(i -> "element-" + i).toArray(String[]::new));
        }
    }

    private static Slots slotOf(String key) {
        return Slots.of(List.of(JedisClusterCRC16.getSlot(key)));
    }

    private ShardNode otherThan(ShardNode source) {
        return shards.view().nodes().stream()
                .filter(node -> !node.pod().equals(source.pod()))
                .findFirst()
                .orElseThrow();
    }

    private List<Map<String, Object>> migrations(ShardNode node) {
        try (Jedis jedis = shards.open(node.pod())) {
            return ((List<?>) jedis.sendCommand(Command.CLUSTER, "GETSLOTMIGRATIONS"))
                    .stream().map(BuilderFactory.ENCODED_OBJECT_MAP::build).toList();
        }
    }

    private void assertEveryKeyIsThere() {
        assertThat(missing("key-", KEYS)).isEmpty();
        try (RedisClusterClient client = shards.client()) {
            assertThat(client.llen("{large}")).isEqualTo(5000);
        }
    }

    private List<Integer> missing(String prefix, int count) {
        try (RedisClusterClient client = shards.client()) {
            return IntStream.range(0, count)
                    .filter(i -> !("value-" + i).equals(client.get(prefix + i)))
                    .boxed()
                    .toList();
        }
    }
}
