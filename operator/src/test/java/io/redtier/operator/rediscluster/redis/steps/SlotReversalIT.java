package io.redtier.operator.rediscluster.redis.steps;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.redis.LocalPods;
import io.redtier.operator.rediscluster.redis.LocalShards;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.Slots;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisClusterOperationException;
import redis.clients.jedis.params.MigrateParams;
import redis.clients.jedis.util.JedisClusterCRC16;

/** A slot moves as a whole or ends up whole on its source. Each test uses another slot of the same real servers. */
class SlotReversalIT {

    private static final int LARGEST_KEY = 50_000;
    private static final String LARGE = "x".repeat(2 * LARGEST_KEY);
    private static final AtomicInteger TAGS = new AtomicInteger();

    private static LocalShards shards;

    private final String tag = "{" + TAGS.incrementAndGet() + "}";
    private final int slot = JedisClusterCRC16.getSlot(tag);
    private ShardNode source;
    private ShardNode target;
    private Jedis from;
    private Jedis to;

    @BeforeAll
    static void form(@TempDir Path directory) throws IOException {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().setReplicas(1);
        cluster.getSpec().getCluster().setNodeTimeout("10s");
        shards = new LocalShards(directory, cluster, System.getenv("PATH"));
    }

    @AfterAll
    static void stop() {
        shards.close();
    }

    @BeforeEach
    void connect() {
        source = shards.owner(tag);
        target = shards.view().nodes().stream()
                .filter(node -> !node.slots().isEmpty() && !node.pod().equals(source.pod()))
                .findFirst()
                .orElseThrow();
        from = shards.open(source.pod());
        to = shards.open(target.pod());
    }

    @AfterEach
    void disconnect() {
        to.configSet("maxmemory", "64mb");
        from.close();
        to.close();
    }

    @Test
    void findsALargeKeyAmongManyBeforeAnyKeyMoves() {
        fill(12_000);
        String last = from.clusterGetKeysInSlot(slot, 12_000).get(11_999);
        from.set(last, LARGE);
        to.configResetStat();

        assertThat(moveUntilRefused()).hasMessageContaining("the key " + last);
        assertThat(to.info("commandstats")).doesNotContain("restore");
        assertWholeOnSource(12_000);

        from.del(last);
        eventually().until(() -> {
            shards.execute(move());
            return shards.node(target.pod()).slots().contains(slot);
        });
        assertThat(to.clusterCountKeysInSlot(slot)).isEqualTo(11_999);
    }

    @Test
    void movesKeysBackWhileAClientWritesAndDeletes() {
        fill(12_000);
        from.set(tag, LARGE);
        moveAhead(1000, false);
        AtomicBoolean stop = new AtomicBoolean();
        AtomicInteger writes = new AtomicInteger();
        String[] expected = new String[2000];
        Arrays.fill(expected, "first");
        CompletableFuture<Void> writer = CompletableFuture.runAsync(
                () -> write(expected, writes, stop), Thread.ofPlatform().daemon()::start);
        try {
            eventually().until(writes::get, seen -> seen > 0);
            assertThat(moveUntilRefused()).hasMessageContaining("nodeTimeout");
            finish();
        } finally {
            stop.set(true);
            writer.join();
        }

        assertThat(from.mget(keys(2000))).containsExactly(expected);
        assertWholeOnSource(
                10_001 + Stream.of(expected).filter(value -> value != null).count());
    }

    @Test
    void movesKeysBackFromAFullTargetAndKeepsOnlyCopiesThatDiffer() {
        fill(12_000);
        moveAhead(20, true);
        moveAhead(10, false);
        from.set(tag + 15, "newer");
        to.configSet(Map.of("maxmemory-policy", "noeviction", "maxmemory", "1"));

        assertThat(moveUntilRefused()).hasMessageContaining("OOM");
        finish();

        assertWholeOnSource(12_001);
        assertThat(from.get(tag + 15)).isEqualTo("newer");
        assertThat(keptValues(tag + 15)).containsExactly("first");
    }

    @Test
    void resumesAfterTheSourceHasReleasedTheSlot() {
        fill(50);
        from.set(tag, LARGE);
        moveAhead(10, false);
        from.clusterSetSlotStable(slot);
        from.clusterDelSlots(slot);
        from.clusterSetSlotImporting(slot, target.id());
        from.clusterSetSlotNode(slot, target.id());

        assertThat(shards.plan().problems()).isEmpty();
        finish();

        assertWholeOnSource(51);
    }

    @Test
    void doesNotTurnBackWhileAKeyOnTheTargetIsTooLargeAsWell() {
        fill(50);
        from.mset(tag, LARGE, tag + 0, LARGE);
        moveAhead(10, false);

        assertThatThrownBy(this::moveUntilRefused).hasMessageContaining("cannot move back: the key " + tag + 0);
        assertThat(shards.owner(tag).pod()).isEqualTo(source.pod());

        to.asking();
        to.del(tag + 0);
        finish();
        assertWholeOnSource(50);
    }

    @Test
    void keepsBothValuesOfAKeyThatWasRecreatedAfterTheOwnerLostItsMark() {
        fill(50);
        from.set(tag, LARGE);
        moveAhead(10, false);
        assertThat(moveUntilRefused().isReversed()).isTrue();
        to.clusterSetSlotStable(slot);
        to.mset(tag, "recreated", tag + 20, "first");

        finish();

        assertThat(keptValues(tag)).containsExactly(LARGE);
        assertThat(from.get(tag)).isEqualTo("recreated");
        assertThat(shards.kept)
                .anyMatch(kept -> kept.count() == 1 && kept.reason().contains(tag + " in slot"));
        assertWholeOnSource(52);
    }

    @Test
    void thePreStopHookMarksTheSlotOnTheSuccessorBeforeClientsWrite() {
        fill(50);
        moveAhead(10, false);
        eventually().until(() -> from.info("replication"), seen -> seen.contains("state=online"));
        ShardNode replica = shards.view().nodes().stream()
                .filter(node -> node.primaryId().equals(source.id()))
                .findFirst()
                .orElseThrow();

        var hook = CompletableFuture.supplyAsync(
                () -> shards.pods.run(source.pod(), "hand-over.sh"),
                Thread.ofPlatform().daemon()::start);
        try (Jedis successor = shards.open(replica.pod())) {
            successor.getConnection().setSoTimeout(30_000);
            eventually().pollInterval(Duration.ofMillis(2)).until(() -> {
                assertThatThrownBy(() -> successor.append(tag + 0, "lost")).hasMessageMatching("(MOVED|ASK) .*");
                return hook.isDone();
            });
            assertThatThrownBy(() -> successor.get(tag + 0)).hasMessageStartingWith("ASK");
        }
        assertThat(hook.join()).isZero();
        // Redis 7.0 forgets the owner of an importing slot when it learns of the demotion.
        eventually().until(() -> to.clusterNodes(), seen -> seen.contains("slave " + replica.id()));
        finish();
        assertThat(to.clusterCountKeysInSlot(slot)).isEqualTo(50);
    }

    private List<String> keptValues(String key) {
        return from.keys("redtier-conflict:*:" + key).stream().map(from::get).toList();
    }

    /** Each command also checks the previous value, so that a key that is hidden for a moment fails the test. */
    private void write(String[] expected, AtomicInteger writes, AtomicBoolean stop) {
        try (RedisClusterClient client = shards.client()) {
            while (!stop.get()) {
                int count = writes.incrementAndGet();
                int key = count * 7 % expected.length;
                String value = count % 3 == 0 ? null : "value-" + count;
                try {
                    assertThat(value == null ? client.getDel(tag + key) : client.setGet(tag + key, value))
                            .isEqualTo(expected[key]);
                    expected[key] = value;
                } catch (JedisClusterOperationException redirectedTooOften) {
                    // Both Redis nodes redirect while the owner changes. The command was not executed.
                }
            }
        }
    }

    private String[] keys(int count) {
        return IntStream.range(0, count).mapToObj(i -> tag + i).toArray(String[]::new);
    }

    private void fill(int count) {
        from.mset(Stream.of(keys(count)).flatMap(key -> Stream.of(key, "first")).toArray(String[]::new));
    }

    /** @param copy whether the source keeps the keys too, as after a MIGRATE that timed out */
    private void moveAhead(int count, boolean copy) {
        to.clusterSetSlotImporting(slot, source.id());
        from.clusterSetSlotMigrating(slot, target.id());
        MigrateParams options = MigrateParams.migrateParams().replace().auth(LocalPods.PASSWORD);
        from.migrate(target.ip(), 6379, 20_000, copy ? options.copy() : options, keys(count));
    }

    private MoveSlots move() {
        return new MoveSlots(
                shards.node(source.pod()),
                shards.node(target.pod()),
                Slots.range(slot, slot),
                List.of(),
                LARGEST_KEY,
                "test");
    }

    private MigrationRefusedException moveUntilRefused() {
        return eventually()
                .pollInSameThread()
                .until(() -> refusalOf(move()), Optional::isPresent)
                .orElseThrow();
    }

    private static Optional<MigrationRefusedException> refusalOf(MoveSlots step) {
        try {
            shards.execute(step);
            return Optional.empty();
        } catch (MigrationRefusedException e) {
            return Optional.of(e);
        }
    }

    /** Executes the planner's steps for unfinished migrations, with the test's limit for keys. */
    private void finish() {
        eventually().until(() -> {
            for (var step : shards.plan().steps()) {
                if (step instanceof MoveSlots move && move.isBegun()) {
                    refusalOf(new MoveSlots(move.from(), move.to(), move.slots(), List.of(), LARGEST_KEY, "test"));
                }
            }
            return !(from.clusterNodes() + to.clusterNodes()).contains("[" + slot + "-");
        });
    }

    private void assertWholeOnSource(long keys) {
        assertThat(shards.owner(tag).pod()).isEqualTo(source.pod());
        assertThat(from.clusterCountKeysInSlot(slot)).isEqualTo(keys);
        assertThat(to.clusterCountKeysInSlot(slot)).isZero();
        ShardNode replica = shards.view().nodes().stream()
                .filter(node -> node.primaryId().equals(source.id()))
                .findFirst()
                .orElseThrow();
        try (Jedis copy = shards.open(replica.pod())) {
            eventually().until(() -> copy.clusterCountKeysInSlot(slot), seen -> seen == keys);
        }
    }
}
