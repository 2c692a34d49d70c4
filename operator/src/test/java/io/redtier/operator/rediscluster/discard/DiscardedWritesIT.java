package io.redtier.operator.rediscluster.discard;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.operator.rediscluster.redis.Info;
import io.redtier.operator.rediscluster.redis.LocalPods;
import io.redtier.operator.status.Brief;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Detects discarded writes from what real Redis nodes report. */
class DiscardedWritesIT {

    private final List<Discard> discards = new ArrayList<>();
    private Histories histories = Histories.NONE;
    private LocalPods pods;
    private Jedis old;
    private Jedis successor;

    private Instant now = Instant.parse("2026-01-01T12:00:00Z");

    @BeforeEach
    void replicate(@TempDir Path directory) throws IOException {
        RedisCluster cluster = Specs.sentinel();
        // Without sentinels, a primary that has lost its replica would fence itself during a slow run.
        cluster.getSpec().getSentinel().setFenceIsolatedPrimary(false);
        pods = new LocalPods(directory, cluster);
        List.of("shop-0", "shop-1").forEach(pods::start);
        old = connect("shop-0");
        successor = connect("shop-1");
        old.replicaofNoOne();
        follow(successor, "shop-0");
        observe(true);
        write(old, 7);
        eventually()
                .until(() -> successor.dbSize() == 7
                        && data(successor).offset() == data(old).offset());
        observe(true);
    }

    @AfterEach
    void stop() {
        old.close();
        successor.close();
        pods.close();
    }

    @Test
    void countsTheWritesOfAReplacedPrimary() {
        successor.replicaofNoOne();
        observe(false);
        write(old, 40);
        old.replicaof(pods.freeAddress(), 6379);
        observe(true);

        overwrite();

        assertThat(discards).singleElement().satisfies(discard -> assertThat(discard.message())
                .contains("shop-0", ". 40 writes were discarded", "bytes ahead"));
    }

    @Test
    void givesThePeriodInsteadOfALowerBoundIfASnapshotHasResetTheCounter() {
        observe(true);
        successor.replicaofNoOne();
        write(old, 40);
        observe(true);
        write(old, 5);
        old.save();

        overwrite();

        assertThat(discards).singleElement().satisfies(discard -> assertThat(Brief.of(discard.message()))
                .contains("between 2026-01-01T12:01:57Z and 2026-01-01T12:04:01Z", "An unknown number of writes")
                .doesNotContain("40 writes"));
    }

    @Test
    void givesARangeIfThePrimaryWasOverwrittenBeforeItWasObserved() {
        successor.replicaofNoOne();
        observe(false);
        write(old, 40);
        write(successor, 2);

        overwrite();

        assertThat(discards).singleElement().satisfies(discard -> assertThat(discard.message())
                .contains("Between 38 and 40 writes"));
    }

    @Test
    void saysThatTheAmountIsUnknownIfTheCutOffPrimaryHasRestarted() {
        successor.replicaofNoOne();
        observe(false);
        write(old, 40);
        old.close();
        pods.kill("shop-0");
        pods.start("shop-0");
        old = connect("shop-0");

        overwrite();

        assertThat(discards).singleElement().satisfies(discard -> assertThat(discard.message())
                .contains("An unknown number of writes"));
    }

    @Test
    void ignoresHelloMessagesAndWritesThatWereReplicated() {
        write(old, 3);
        eventually().until(() -> successor.dbSize(), seen -> seen == 10);
        observe(false);
        successor.replicaofNoOne();
        write(successor, 20);
        old.publish("__sentinel__:hello", "replicated like a write");
        observe(true);

        overwrite();

        assertThat(data(old).previousReplicationId())
                .as("after a full resynchronization")
                .isEmpty();
        assertThat(discards).isEmpty();
    }

    @Test
    void ignoresASwitchover() {
        write(old, 3);
        eventually().until(() -> successor.dbSize(), seen -> seen == 10);
        successor.replicaofNoOne();
        write(successor, 20);

        overwrite();

        assertThat(discards).isEmpty();
    }

    @Test
    void ignoresACompletedSwitchoverThatNeedsAFullResynchronization() {
        promoteAfterUnobservedWrites();
        old.publish("__sentinel__:hello", "advances the offset");
        histories = histories.afterSwitchover("shop-0", Duration.ofSeconds(1));

        overwrite();

        assertThat(data(old).previousReplicationId()).isEmpty();
        assertThat(discards).isEmpty();
    }

    @Test
    void reportsASwitchoverThatOutlastedItsPause() {
        promoteAfterUnobservedWrites();
        write(old, 1);
        histories = histories.afterSwitchover("shop-0", Duration.ofMillis(Switchover.PAUSE_MILLIS));

        overwrite();

        assertThat(discards).extracting(Discard::pod).containsExactly("shop-0");
    }

    @Test
    void reportsALossIfTheNodeIsPromotedAgainAndCutOffAfterASwitchover() {
        promoteAfterUnobservedWrites();
        old.replicaof(pods.freeAddress(), 6379);
        histories = histories.afterSwitchover("shop-0", Duration.ofSeconds(1));
        old.replicaofNoOne();
        observe(false);
        write(old, 40);

        overwrite();

        assertThat(discards).extracting(Discard::pod).containsExactly("shop-0");
    }

    @Test
    void ignoresADemotedPrimaryThatIsOnePingAhead() {
        pods.start("shop-2");
        try (Jedis other = connect("shop-2")) {
            follow(other, "shop-0");
        }
        promoteAfterUnobservedWrites();
        long offset = data(old).offset();
        old.configSet("repl-ping-replica-period", "5");
        eventually().until(() -> data(old).offset(), seen -> seen > offset);
        old.replicaof(pods.freeAddress(), 6379);
        observe(true);

        overwrite();

        assertThat(data(old).previousReplicationId()).isEmpty();
        assertThat(discards).isEmpty();
    }

    @Test
    void reportsAPrimaryThatWasOverwrittenBeforeThisOperatorCouldObserveIt() {
        successor.replicaofNoOne();
        write(old, 40);
        histories = Histories.ofUnobserved(Set.of("shop-0"));
        observe(false);

        overwrite();

        assertThat(discards).singleElement().satisfies(discard -> assertThat(discard.message())
                .contains("shop-0", "An unknown number of writes"));
    }

    @Test
    void ignoresASwitchoverWhileNoOperatorRan() {
        successor.replicaofNoOne();
        write(successor, 20);
        histories = Histories.ofUnobserved(Set.of("shop-0"));

        overwrite();

        assertThat(discards).isEmpty();
    }

    private void promoteAfterUnobservedWrites() {
        write(old, 3);
        eventually().until(() -> successor.dbSize(), seen -> seen == 10);
        successor.replicaofNoOne();
    }

    private void overwrite() {
        follow(old, "shop-1");
        observe(true);
        observe(true);
    }

    private void follow(Jedis node, String pod) {
        node.replicaof(pods.ip(pod), 6379);
        eventually().until(() -> data(node).linkUp());
    }

    private void observe(boolean oldAnswers) {
        histories = histories.after(
                List.of(
                        view(0, oldAnswers ? State.UP : State.UNREACHABLE, oldAnswers ? data(old) : Data.NONE),
                        view(1, State.UP, data(successor))),
                now);
        now = now.plusSeconds(60);
        discards.addAll(histories.discards());
    }

    private NodeView view(int ordinal, State state, Data data) {
        return new NodeView("shop-" + ordinal, "u" + ordinal, pods.ip("shop-" + ordinal), state, false, "", data);
    }

    private static Data data(Jedis node) {
        return Info.parse(node.info()).data();
    }

    private static void write(Jedis node, int count) {
        long first = node.dbSize();
        IntStream.range(0, count).forEach(i -> node.set("order-" + (first + i), "42"));
    }

    private Jedis connect(String pod) {
        return eventually()
                .ignoreExceptions()
                .until(
                        () -> {
                            Jedis jedis = new Jedis(pods.ip(pod), 6379);
                            jedis.auth(LocalPods.PASSWORD);
                            jedis.configSet("repl-diskless-sync-delay", "0");
                            jedis.configSet("repl-ping-replica-period", "3600");
                            return jedis;
                        },
                        Jedis::isConnected);
    }
}
