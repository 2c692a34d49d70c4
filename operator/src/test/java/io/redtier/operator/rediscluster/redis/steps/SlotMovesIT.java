package io.redtier.operator.rediscluster.redis.steps;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.redis.LocalPods;
import io.redtier.operator.rediscluster.redis.LocalShards;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.ShardStep.Erase;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.ShardsHealth;
import io.redtier.operator.rediscluster.sharding.ShardsPlanner;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.runtime.protocol.InfoReply;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.ClusterPipeline;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import redis.clients.jedis.params.MigrateParams;
import redis.clients.jedis.util.JedisClusterCRC16;

/** The planner and its executor move slots between real nodes, and finish what somebody else has begun. */
class SlotMovesIT {

    private static final int KEYS = 3000;

    @TempDir
    Path directory;

    private LocalShards shards;

    @BeforeEach
    void form() throws IOException {
        shards = new LocalShards(directory, "c1");
        try (RedisClusterClient client = shards.client()) {
            try (ClusterPipeline pipeline = client.pipelined()) {
                List<Response<String>> replies = IntStream.range(0, KEYS)
                        .mapToObj(i -> pipeline.set("key-" + i, "value-" + i))
                        .toList();
                pipeline.sync();
                assertThat(replies).extracting(Response::get).containsOnly("OK");
            }
            client.rpush(
                    "{large}",
                    IntStream.range(0, 5000).mapToObj(i -> "element-" + i).toArray(String[]::new));
        }
    }

    @AfterEach
    void stop() {
        shards.close();
    }

    @Test
    @Slow
    void slotsAndKeysFollowTheNumberOfShardsThereAndBack() {
        for (int i = 0; i < 3; i++) {
            try (Jedis primary = shards.open("shop-" + i)) {
                primary.functionLoad(
                        "#!lua name=shop\nredis.register_function('hello', function() return 'hello' end)");
            }
        }
        shards.pods.start("shop-3");
        eventually("its volume has previous functions")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(
                        () -> {
                            try (Jedis added = shards.open("shop-3")) {
                                return added.functionLoadReplace("#!lua name=older\n"
                                        + "redis.register_function('hello', function() return 'of before' end)");
                            }
                        },
                        "older"::equals);
        shards.cluster.getSpec().setShards(4);
        shards.untilHealthy();
        try (Jedis added = shards.open("shop-3")) {
            assertThat(added.fcall("hello", List.of(), List.of())).isEqualTo("hello");
        }
        assertThat(slotCounts()).containsExactlyInAnyOrder(4096, 4096, 4096, 4096);
        assertEveryKeyIsThere();

        shards.cluster.getSpec().setShards(3);
        eventually("the last pod has nothing any more")
                .until(() -> shards.reconcile() && ShardsPlanner.podsNeeded(shards.view(), shards.spec(), 4) == 3);
        assertThat(shards.node("shop-3").slots().isEmpty()).isTrue();
        assertEveryKeyIsThere();
    }

    @Test
    void aHalfMovedSlotIsFinishedWhoeverOfTheTwoKnowsOfIt() {
        for (boolean sourceKnows : new boolean[] {true, false}) {
            for (boolean targetKnows : new boolean[] {true, false}) {
                if (sourceKnows || targetKnows) {
                    ShardNode source = shards.owner("key-1");
                    ShardNode target = otherThan(source);
                    leaveHalfMoved("key-1", source, target, sourceKnows, targetKnows);
                    Plan plan = shards.plan();
                    assertThat(plan.steps()).isNotEmpty();
                    assertThat(ShardsHealth.shortcomings(shards.view(), shards.spec()))
                            .isNotEmpty();
                    shards.untilHealthy();
                    assertEveryKeyIsThere();
                }
            }
        }
    }

    @Test
    void anOwnerThatOnlyTheTargetKnowsOfIsToldToTheSource() {
        ShardNode source = shards.owner("key-1");
        ShardNode target = otherThan(source);
        leaveHalfMoved("key-1", source, target, true, true);
        String slot = String.valueOf(JedisClusterCRC16.getSlot("key-1"));
        try (Jedis to = shards.open(target.pod())) {
            to.clusterSetSlotNode(Integer.parseInt(slot), target.id());
        }

        shards.untilHealthy();

        assertEveryKeyIsThere();
    }

    @Test
    void aKeyThatIsTooLargeIsNamed() {
        int slot = JedisClusterCRC16.getSlot("{large}");
        ShardNode source = shards.owner("{large}");
        ShardNode target = otherThan(source);
        Slots others = source.slots().without(Slots.range(slot, slot)).lowest(1);
        String other = keyOf(others);
        try (RedisClusterClient client = shards.client()) {
            client.set(other, "x".repeat(2000));
        }
        MoveSlots move = new MoveSlots(source, target, Slots.of(List.of(slot)).and(others), List.of(), 1000, "test");

        assertThatThrownBy(() -> shards.execute(move))
                .isInstanceOfSatisfying(MigrationRefusedException.class, refusal -> assertThat(refusal.slots())
                        .isEqualTo(move.slots()))
                .hasMessageContaining("the key {large} in slot " + slot)
                .hasMessageContaining("the key " + other + " in slot " + others)
                .hasMessageContaining("nodeTimeout");
        assertThat(shards.plan().steps()).as("nothing is on its way").isEmpty();
        assertEveryKeyIsThere();
    }

    @Test
    void aSlotWithAKeyThatIsTooLargeHoldsUpNoOther() {
        int slot = JedisClusterCRC16.getSlot("{large}");
        ShardNode source = shards.owner("{large}");
        ShardNode target = otherThan(source);
        Slots slots = Slots.range(slot, slot)
                .and(source.slots().lowest(20))
                .and(source.slots().highest(20));
        Slots moved = slots.without(Slots.range(slot, slot));

        eventually("all other slots are moved, which is done piece by piece").untilAsserted(() -> {
            Slots left = slots.without(shards.node(target.pod()).slots());
            MoveSlots move = new MoveSlots(source, target, left, List.of(), 10_000, "test");
            assertThatThrownBy(() -> shards.execute(move)).isInstanceOf(MigrationRefusedException.class);
            assertThat(moved.without(shards.node(target.pod()).slots()).isEmpty())
                    .isTrue();
        });

        assertThat(shards.owner("{large}").pod()).isEqualTo(source.pod());
        assertEveryKeyIsThere();
    }

    @Test
    void aMarkedSlotWithAKeyThatIsTooLargeIsMarkedNoMoreUnlessOtherKeysWentAhead() {
        int slot = JedisClusterCRC16.getSlot("{large}");
        ShardNode source = shards.owner("{large}");
        ShardNode target = otherThan(source);
        MoveSlots move = new MoveSlots(source, target, Slots.of(List.of(slot)), List.of(), 1000, "test");
        try (Jedis from = shards.open(source.pod());
                Jedis to = shards.open(target.pod())) {
            to.clusterSetSlotImporting(slot, source.id());
            from.clusterSetSlotMigrating(slot, target.id());
            assertThatThrownBy(() -> shards.execute(move)).isInstanceOf(MigrationRefusedException.class);
            assertThat(shards.plan().steps()).as("nothing is on its way").isEmpty();

            from.set("{large}-2", "small");
        }
        // As after a failover of the source: its successor knows nothing of the key that went ahead.
        leaveHalfMoved("{large}-2", source, target, false, true);
        eventually("the migration is reversed").untilAsserted(() -> assertThatThrownBy(() -> shards.execute(move))
                .isInstanceOf(MigrationRefusedException.class));
        try (RedisClusterClient client = shards.client()) {
            assertThat(client.get("{large}-2")).isEqualTo("small");
        }
        assertEveryKeyIsThere();
    }

    @Test
    void aTargetThatCanNotBeReachedIsNoReasonToDeleteAKey() {
        ShardNode source = shards.owner("{large}");
        try (Jedis from = shards.open(source.pod())) {
            KeyTransfer keys = new KeyTransfer(
                    from, source.pod(), "nobody", "127.1.1.1", List.of(), 1 << 30, (key, transfer) -> transfer.run());

            assertThatThrownBy(() -> keys.move(Slots.of(List.of(JedisClusterCRC16.getSlot("{large}"))), () -> false))
                    .isInstanceOf(JedisDataException.class)
                    .isNotInstanceOf(MigrationRefusedException.class)
                    .hasMessageStartingWith("IOERR");
        }
        assertEveryKeyIsThere();
    }

    @Test
    void aTargetWithoutMemoryStopsTheMoveAndKeepsNothingOnItsWay() {
        ShardNode source = shards.owner("{large}");
        ShardNode target = otherThan(source);
        try (Jedis to = shards.open(target.pod())) {
            to.configSet("maxmemory", "1mb");
            MoveSlots move = new MoveSlots(source, target, source.slots().lowest(200), List.of(), 1 << 30, "test");

            assertThatThrownBy(() -> shards.execute(move))
                    .isInstanceOfSatisfying(MigrationRefusedException.class, refusal -> {
                        assertThat(refusal.targets()).containsExactly(target.pod());
                        assertThat(refusal.slots().isEmpty()).isTrue();
                    })
                    .hasMessageContaining(target.pod() + " rejects keys from " + source.pod())
                    .hasMessageContaining("OOM");
            assertThat(shards.plan().steps()).as("nothing is on its way").isEmpty();
            to.configSet("maxmemory", "64mb");
        }
        assertEveryKeyIsThere();
    }

    @Test
    @Slow
    void aShardWhoseKeyWasNotPutBackGetsANewOne() {
        ShardNode node = shards.owner("key-1");
        try (Jedis jedis = shards.open(node.pod())) {
            // As an operator leaves it that is killed while an atomic slot migration logs in.
            jedis.configSet(Map.of("masteruser", "redtier-operator", "masterauth", "of-the-operator"));

            shards.untilHealthy();

            assertThat(jedis.configGet("masteruser")).containsValue("redtier-replication");
            assertThat(jedis.configGet("masterauth")).doesNotContainValue("of-the-operator");
        }
    }

    @Test
    @Slow
    void aNodeThatIsErasedBeginsAnewAndGetsAPlace() {
        ShardNode node = shards.owner("key-1");

        shards.execute(new Erase(node, "test"));

        try (Jedis erased = shards.open(node.pod())) {
            eventually("the keys are freed in the background")
                    .until(() -> InfoReply.parse(erased.info("memory")).number("lazyfreed_objects"), seen -> seen > 0);
        }
        assertThat(shards.node(node.pod()).isBlank()).isTrue();
        assertThat(shards.node(node.pod()).id()).isNotEqualTo(node.id());
        shards.untilHealthy();
    }

    /** A key that is not one of those that are there already. */
    private static String keyOf(Slots slots) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "other-" + i)
                .filter(key -> slots.contains(JedisClusterCRC16.getSlot(key)))
                .findFirst()
                .orElseThrow();
    }

    private ShardNode otherThan(ShardNode source) {
        return shards.view().nodes().stream()
                .filter(node -> !node.pod().equals(source.pod()))
                .findFirst()
                .orElseThrow();
    }

    /** One of the keys has gone ahead, as when an operator is killed. */
    private void leaveHalfMoved(
            String key, ShardNode source, ShardNode target, boolean sourceKnows, boolean targetKnows) {
        int slot = JedisClusterCRC16.getSlot(key);
        try (Jedis from = shards.open(source.pod());
                Jedis to = shards.open(target.pod())) {
            to.clusterSetSlotImporting(slot, source.id());
            from.clusterSetSlotMigrating(slot, target.id());
            from.migrate(target.ip(), 6379, 5000, MigrateParams.migrateParams().auth(LocalPods.PASSWORD), key);
            if (!sourceKnows) {
                from.clusterSetSlotStable(slot);
            }
            if (!targetKnows) {
                to.clusterSetSlotStable(slot);
            }
        }
    }

    private void assertEveryKeyIsThere() {
        try (RedisClusterClient client = shards.client();
                ClusterPipeline pipeline = client.pipelined()) {
            List<Response<String>> replies = IntStream.range(0, KEYS)
                    .mapToObj(i -> pipeline.get("key-" + i))
                    .toList();
            pipeline.sync();
            for (int i = 0; i < KEYS; i++) {
                String value;
                try {
                    value = replies.get(i).get();
                } catch (JedisRedirectionException e) {
                    // A pipeline does not follow redirections.
                    value = client.get("key-" + i);
                }
                assertThat(value).isEqualTo("value-" + i);
            }
            assertThat(client.llen("{large}")).isEqualTo(5000);
        }
    }

    private List<Integer> slotCounts() {
        return shards.view().nodes().stream().map(node -> node.slots().count()).toList();
    }
}
