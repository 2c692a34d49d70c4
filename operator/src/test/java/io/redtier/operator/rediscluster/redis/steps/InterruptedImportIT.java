package io.redtier.operator.rediscluster.redis.steps;

import static io.redtier.operator.rediscluster.redis.steps.ImportingShards.KEYS;
import static io.redtier.operator.rediscluster.redis.steps.ImportingShards.SLOT;
import static io.redtier.operator.rediscluster.redis.steps.ImportingShards.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.redis.LocalShards;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.ShardStep.CancelImport;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.ShardsPlanner;
import io.redtier.operator.rediscluster.sharding.SlotOwnership;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import io.redtier.testredis.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;
import redis.clients.jedis.exceptions.JedisDataException;

/** Faults and changes of the spec during an atomic slot migration of Redis 8.8. */
@NeedsServers(ServerLine.REDIS_8_8)
class InterruptedImportIT {

    @TempDir
    Path directory;

    private ImportingShards redis;
    private LocalShards shards;

    private void form(ServerLine server, int replicas) throws IOException {
        redis = new ImportingShards(directory, server, replicas);
        shards = redis.shards;
    }

    @AfterEach
    void stop() {
        if (redis != null) {
            redis.close();
        }
    }

    static Stream<String> faults() {
        return Tier.allOrFirst("kill source", "kill target", "terminate source", "terminate target");
    }

    @ParameterizedTest
    @MethodSource("faults")
    void aFailoverLosesNoKeyAndLeavesNoImport(String fault) throws IOException {
        form(ServerLine.REDIS_8_8, 1);
        ShardNode victim = fault.endsWith("source") ? redis.source : redis.target;
        ShardNode successor = redis.replicasOf(victim).get(0);
        eventually().until(() -> {
            SlotOwnership ownership = SlotOwnership.of(shards.view());
            return ownership
                    .shardOf(victim)
                    .flatMap(shard -> ownership.failoverCandidate(shard, node -> true))
                    .isPresent();
        });
        redis.startSlowImport(redis.target);

        if (fault.startsWith("terminate")) {
            assertThat(shards.pods.run(victim.pod(), "hand-over.sh")).isZero();
        }
        shards.pods.kill(victim.pod());
        if (fault.equals("kill source")) {
            assertThat(shards.plan().steps()).anyMatch(CancelImport.class::isInstance);
        }
        shards.pods.start(victim.pod());
        shards.untilHealthy();

        assertThat(shards.node(successor.pod()).primaryId()).isEmpty();
        assertThat(redis.keysOnPrimaries()).isEqualTo(KEYS);
        assertThat(redis.movedKeyByKey()).isFalse();
        redis.assertNothingIsLost();
    }

    @Test
    void noImportContinuesOrStartsWhileTheReplicaOfTheTargetIsBehind() throws IOException {
        form(ServerLine.REDIS_8_8, 1);
        ShardNode replica = redis.replicasOf(redis.target).get(0);
        eventually().until(() -> shards.node(replica.pod()).isLinkedWith(shards.node(redis.target.pod())));
        redis.startSlowImport(redis.target);
        // A paused replica stays connected, but applies nothing.
        redis.on(replica, jedis -> jedis.clientPause(120_000, ClientPauseMode.WRITE));

        for (String message : List.of("canceled: a replica of the target has fallen behind", "is not in sync")) {
            // The lag must be noticed long before the pause ends.
            eventually().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertThatThrownBy(
                            () -> shards.execute(redis.move()))
                    .hasMessageContaining(message));
        }
        assertThat(redis.states(redis.target)).containsOnly("canceled");
        assertThat(redis.states(redis.source)).containsOnly("canceled");

        redis.on(redis.source, from -> from.configSet("rdb-key-save-delay", "0"));
        redis.on(replica, Jedis::clientUnpause);
        redis.moveUntilDone();

        assertThat(redis.movedKeyByKey()).isFalse();
        redis.assertNothingIsLost();
    }

    @Test
    void theFirstImportOfANewShardContinuesUntilTheScaleOutIsReverted() throws IOException {
        form(ServerLine.REDIS_8_8, 0);
        shards.pods.start("shop-3");
        shards.cluster.getSpec().setShards(4);
        eventually().ignoreException(JedisDataException.class).until(() -> {
            List<Step> steps = shards.plan().steps();
            steps.stream().filter(step -> !(step instanceof MoveSlots)).forEach(shards::execute);
            return steps.stream().anyMatch(MoveSlots.class::isInstance);
        });
        ShardNode added = shards.node("shop-3");
        redis.startSlowImport(added);

        assertThat(shards.plan().problems()).isEmpty();
        assertThat(shards.plan().steps())
                .extracting(Step::describe)
                .contains("MoveSlots " + SLOT + " (1) from " + redis.source.pod() + " to shop-3");
        shards.reconcile();
        assertThat(redis.states(added)).startsWith("accumulate-buffer");

        shards.cluster.getSpec().setShards(3);
        assertThat(ShardsPlanner.podsNeeded(shards.view(), shards.spec(), 4)).isEqualTo(4);
        shards.untilHealthy();

        assertThat(redis.states(added)).containsOnly("canceled");
        assertThat(redis.states(redis.source)).containsOnly("canceled");
        assertThat(ShardsPlanner.podsNeeded(shards.view(), shards.spec(), 4)).isEqualTo(3);
        redis.assertNothingIsLost();
    }

    @Test
    void repeatedFailuresAreReportedAndMoveNoKey() throws IOException {
        form(ServerLine.REDIS_8_8, 0);
        // A source rejects imports while it marks any slot.
        redis.on(
                redis.source,
                from -> from.clusterSetSlotMigrating(redis.source.slots().first(), redis.target.id()));

        for (String message : List.of("must be STABLE", "keep failing")) {
            eventually().untilAsserted(() -> assertThatThrownBy(() -> shards.execute(redis.move()))
                    .hasMessageContaining(message));
        }

        assertThat(redis.states(redis.target)).containsExactly("canceled", "canceled", "canceled");
        assertThat(redis.movedKeyByKey()).isFalse();
        redis.assertNothingIsLost();
    }
}
