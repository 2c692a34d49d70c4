package io.redtier.operator.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.crds.conditions.MigrationConditions.Promoted;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.Promotion;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.externalredis.ExternalNodes;
import io.redtier.operator.externalredis.Obstacle;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.runtime.protocol.InfoReply;
import io.redtier.testredis.RedisProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/** Cut-overs from real servers while clients write. */
class CutOverIT extends MigrationFixture {

    private static final String REPLICAS = "min-replicas-to-write";
    private static final String ALL_RULES = COPY_RULES + " " + Compatibility.CUT_OVER_RULES + " " + FENCE_RULES;

    private CutOver stopWrites() {
        return new CutOver(FENCE, true, clock);
    }

    @Test
    void aStandaloneSourceLosesNoWriteAndIsWatchedAfterwards() {
        RedisProcess source = primary();
        Copies target = new Copies(copyOf(source));
        ExternalNodes external = external(Mode.Standalone, source.host(), user(ALL_RULES, source));
        on(source, jedis -> jedis.configSet("min-replicas-max-lag", "0"));
        Writer writer = new Writer(source, "a");

        CutOverProgress done = advanceTo("CutOverComplete", stopWrites(), external, target);

        writer.assertNothingLostOn(target.nodes.get(0));
        assertThat(RedisConf.ofSourceFence(on(source, jedis -> jedis.configGet("*"))))
                .as("what the operator of a Redtier source leaves alone")
                .contains(REPLICAS, "min-replicas-max-lag");
        assertThat(RedisConf.ofSourceFence(Map.of(REPLICAS, "2"))).isEmpty();
        assertThat(done.pause()).isPresent();
        assertThat(done.comparedAt()).isPresent();
        SourceWatch watch = new SourceWatch(Promotion.StopWrites, target.committed);
        assertThat(watch.check(external, Duration.ZERO).reason()).isEqualTo("WritesRejected");
        assertThat(FenceRollback.cancel(external, FENCE, target::isCommitted)).isEmpty();
        assertThat(watch.check(external, Duration.ZERO).reason()).isEqualTo("WritesRejected");

        on(source, jedis -> jedis.configSet(REPLICAS, "0"));
        assertThat(watch.check(external, Duration.ZERO).reason()).isEqualTo("FenceLifted");
        on(source, jedis -> jedis.set("late", "1"));
        on(source, jedis -> jedis.configSet(REPLICAS, "1000"));
        assertThat(new SourceWatch(Promotion.StopWrites, target.committed)
                        .check(external, Duration.ZERO)
                        .reason())
                .as("after an operator restart, and with a new fence")
                .isEqualTo("SourceWritten");
    }

    @Test
    void aSentinelSourceLosesNoWriteAndStaysFencedAfterAFailover() {
        RedisProcess source = primary();
        RedisProcess replica = servers.replicaOf(source);
        awaitLink(replica);
        Copies target = new Copies(copyOf(source));
        ExternalNodes external = external(Mode.Sentinel, servers.sentinel(source));
        Writer writer = new Writer(source, "a");

        advanceTo("CutOverComplete", stopWrites(), external, target);

        writer.assertNothingLostOn(target.nodes.get(0));
        on(replica, Jedis::replicaofNoOne);
        assertThatThrownBy(() -> on(replica, jedis -> jedis.set("late", "1"))).hasMessageContaining("NOREPLICAS");
    }

    @Test
    void aRedisClusterLosesNoWriteAndIsNotCutOverWhileASlotMoves() {
        List<RedisProcess> source = servers.cluster();
        Copies target = new Copies(source.stream().map(this::copyOf).toArray(RedisProcess[]::new));
        ExternalNodes external =
                external(Mode.Cluster, source.get(1).host(), user(ALL_RULES, source.toArray(RedisProcess[]::new)));
        try (Node copy = new Node("copy", target.nodes.get(0).connect())) {
            SourceCheck check =
                    SourceCheck.run(external, Optional.of(new Compatibility.Target(Mode.Cluster, copy.info(), 1)));
            assertThat(check.condition().message()).matches("the source can be copied: [^;]*");
            assertThat(check.slots()).containsExactly("0-5460", "5461-10922", "10923-16383");
            target.slots = check.slots();
        }
        List<Writer> writers =
                List.of(new Writer(source.get(0), "b"), new Writer(source.get(1), "c"), new Writer(source.get(2), "a"));
        CutOver cutOver = stopWrites();
        advanceTo("Comparing", cutOver, external, target);

        String other = on(source.get(1), Jedis::clusterMyId);
        on(source.get(0), jedis -> jedis.clusterSetSlotMigrating(7, other));
        advanceTo("SlotsChanged", cutOver, external, target);
        writers.get(0).awaitMoreWrites();
        on(source.get(0), jedis -> jedis.clusterSetSlotStable(7));
        advanceTo("CutOverComplete", cutOver, external, target);

        for (int shard = 0; shard < 3; shard++) {
            writers.get(shard).assertNothingLostOn(target.nodes.get(shard));
        }
    }

    @Test
    void aCopyThatStallsIsNotPromotedAndTheFenceIsLifted() throws Obstacle {
        RedisProcess source = primary();
        RedisProcess copy = copyOf(source);
        on(source, jedis -> jedis.configSet(Map.of(REPLICAS, "1", "min-replicas-max-lag", "0")));
        ExternalNodes external = external(Mode.Standalone, source.host());
        Copies target = new Copies(copy);

        try (SourceNodes nodes = SourceNodes.connect(external, true);
                Handover handover = new Handover(external, nodes, target, FENCE)) {
            awaitCopied(source, copy);
            handover.connect();
            on(copy, jedis -> jedis.clientPause(600_000, ClientPauseMode.WRITE));
            on(source, jedis -> jedis.set("last", "write"));

            assertThatThrownBy(handover::withFence).hasMessageContaining("bytes behind");
            assertThat(Long.parseLong(setting(source, REPLICAS))).isGreaterThan(1000);
        }
        advanceTo("CopyBehind", stopWrites(), external, target);

        assertThat(target.isCommitted()).isFalse();
        assertThat(setting(source, REPLICAS)).isEqualTo("1");
        assertThat(setting(source, "min-replicas-max-lag")).isEqualTo("0");
    }

    private static void awaitCopied(RedisProcess source, RedisProcess copy) {
        long offset = InfoReply.parse(on(source, Jedis::info)).offset();
        until(() -> InfoReply.parse(on(copy, Jedis::info)).offset(), reached -> reached >= offset);
    }

    @Test
    void aRejectedRecordLiftsTheFenceAndAnUncertainOneKeepsIt() {
        RedisProcess source = primary();
        RedisProcess copy = copyOf(source);
        ExternalNodes external = external(Mode.Standalone, source.host());
        Writer writer = new Writer(source, "a");
        Copies rejecting = new Copies(copy) {
            @Override
            public void commit(String writeCounters) throws Obstacle {
                throw new Obstacle(Promoted.PROMOTION_NOT_RECORDED, "403");
            }
        };
        Copies crashing = new Copies(copy) {
            @Override
            public void commit(String writeCounters) {
                throw new IllegalStateException("no answer");
            }
        };
        CutOver cutOver = stopWrites();

        advanceTo("PromotionNotRecorded", cutOver, external, rejecting);
        writer.awaitMoreWrites();
        assertThat(cutOver.advance(external, crashing).condition().reason())
                .as("writes are not paused again before the delay has passed")
                .isEqualTo("PromotionNotRecorded");

        assertThatThrownBy(() -> advanceTo("CutOverComplete", cutOver, external, crashing))
                .hasMessage("no answer");
        assertThat(FenceRollback.cancel(external, SourceFence.of("another"), () -> false))
                .isEmpty();
        assertThat(setting(source, REPLICAS)).isNotEqualTo("0");
        assertThat(FenceRollback.cancel(external, FENCE, () -> false)).isEmpty();
        writer.awaitMoreWrites();

        assertThatThrownBy(() -> advanceTo("CutOverComplete", cutOver, external, crashing))
                .hasMessage("no answer");
        CutOverProgress resumed = advanceTo("CutOverComplete", stopWrites(), external, new Copies(copy));
        assertThat(resumed.condition().message()).startsWith("promoted with every write");
        writer.assertNothingLostOn(copy);

        Copies promoted = new Copies(copy);
        promoted.committed = "";
        advanceTo("CopyNotFollowing", stopWrites(), external, promoted);
        assertThat(setting(source, REPLICAS))
                .as("a reconciliation with a stale status")
                .isNotEqualTo("0");
    }

    @Test
    void withoutThePermissionToFenceTheUserMustStopTheWriters() {
        RedisProcess source = primary();
        Copies target = new Copies(copyOf(source));
        ExternalNodes external =
                external(Mode.Standalone, source.host(), user(COPY_RULES + " " + Compatibility.CUT_OVER_RULES, source));
        Writer writer = new Writer(source, "a");

        assertThat(advanceTo("FenceDenied", stopWrites(), external, target)
                        .condition()
                        .message())
                .contains("+config|set", "promote: WritesStopped");

        CutOver cutOver = new CutOver(FENCE, false, clock);
        advanceTo("CheckingForWrites", cutOver, external, target);
        writer.awaitMoreWrites();
        assertThat(advanceTo("SourceStillWritten", cutOver, external, target)
                        .condition()
                        .message())
                .contains("incr");
        writer.stop();
        advanceTo("CutOverComplete", cutOver, external, target);

        String counter = on(source, jedis -> jedis.get("{a}:counter"));
        String copied = on(target.nodes.get(0), jedis -> jedis.get("{a}:counter"));
        assertThat(copied).isEqualTo(counter);
        assertThat(setting(source, REPLICAS)).isEqualTo("0");
        SourceWatch watch = new SourceWatch(Promotion.WritesStopped, target.committed);
        on(source, jedis -> jedis.publish("not", "a write"));
        assertThat(watch.check(external, Duration.ZERO).reason()).isEqualTo("NotFenced");
        on(source, jedis -> jedis.eval("return redis.call('set', 'late', 1)"));
        assertThat(watch.check(external, Duration.ZERO).reason()).isEqualTo("SourceWritten");
    }

    @Test
    void theComparisonIgnoresEncodingsAndFindsEveryKindOfDifference() {
        RedisProcess source = primary();
        RedisProcess copy = copyOf(
                source,
                "--replica-read-only",
                "no",
                "--hash-max-listpack-entries",
                "0",
                "--zset-max-listpack-entries",
                "0",
                "--set-max-intset-entries",
                "0",
                "--hll-sparse-max-bytes",
                "0");
        ExternalNodes external = external(Mode.Standalone, source.host());
        Copies target = new Copies(copy);
        String fill = """
                redis.call('flushall')
                for i = 1, 20 do
                  redis.call('hset', 'hash', 'f' .. i, i); redis.call('sadd', 'set', i); redis.call('rpush', 'list', i)
                  redis.call('zadd', 'zset', i / 10, i); redis.call('xadd', 'stream', i .. '-0', 'f', i)
                  redis.call('pfadd', 'hll', i)
                end
                redis.call('set', 'string\\n\\255', 'a', 'ex', 6000); redis.call('setrange', 'large', 1000000, 'x')
                redis.call('select', 3); redis.call('set', 'other', 'a')
                """;
        Map<String, String> changes = Map.of(
                "\"hash\"", "redis.call('hset', 'hash', 'f1', 2)",
                "\"set\"", "redis.call('srem', 'set', 1); redis.call('sadd', 'set', 21)",
                "\"list\"", "redis.call('rpoplpush', 'list', 'list')",
                "\"zset\"", "redis.call('zincrby', 'zset', 0.01, 1)",
                "\"stream\"", "redis.call('del', 'stream')",
                "\"string\\x0a\\xff\"", "redis.call('expire', 'string\\n\\255', 7000)",
                "\"large\"", "redis.call('append', 'large', 'x')",
                "\"extra\"", "redis.call('set', 'extra', 'x')",
                "\"other\" in database 3", "redis.call('select', 3); redis.call('set', 'other', 'b')");
        changes.forEach((key, change) -> {
            on(source, jedis -> jedis.eval(fill));
            awaitCopied(source, copy);
            on(copy, jedis -> jedis.eval(change));
            assertThat(advanceTo("DataDiffers", stopWrites(), external, target)
                            .condition()
                            .message())
                    .startsWith("key " + key);
        });
        assertThat(setting(source, REPLICAS)).isEqualTo("0");

        on(source, jedis -> jedis.eval(fill));
        assertThat(advanceTo("CutOverComplete", stopWrites(), external, target)
                        .condition()
                        .message())
                .contains("after comparing all 9 keys");
    }

    @Test
    void aForcedPromotionNeedsACopyAndStatesWhatMayBeLost() throws Obstacle {
        RedisProcess source = primary();
        on(source, jedis -> jedis.set("kept", "1"));
        Copies target = new Copies(copyOf(source));
        ExternalNodes external = external(Mode.Standalone, source.host());
        on(source, jedis -> jedis.configSet("requirepass", "changed"));
        SourceStatus status = new SourceStatus();

        advanceTo("WrongPassword", stopWrites(), external, target);
        assertThatThrownBy(() -> ForcedPromotion.run(status, target)).hasMessageContaining("not complete");
        assertThat(target.isCommitted()).isFalse();

        status.setCopiedAt("2027-01-01T00:00:00Z");
        status.setLastInSyncAt("2027-01-02T03:04:05Z");
        StatusCondition promoted = ForcedPromotion.run(status, target);

        assertThat(promoted.message()).contains("1 keys", "after 2027-01-02T03:04:05Z may be lost");
        String reply = on(target.nodes.get(0), jedis -> jedis.set("new", "1"));
        assertThat(reply).isEqualTo("OK");
        assertThat(new SourceWatch(Promotion.Force, target.committed)
                        .check(external, Duration.ZERO)
                        .reason())
                .isEqualTo("SourceUnreachable");

        Copies restarted = new Copies(servers.redis("--replicaof", source.host(), "6379"));
        assertThat(ForcedPromotion.run(status, restarted).message()).contains("copy-0 lost the whole copy");

        on(target.nodes.get(0), Jedis::save);
        Copies reloaded = new Copies(servers.redis("--replicaof", source.host(), "6379", "--dbfilename", "copy-0.rdb"));
        assertThat(ForcedPromotion.run(status, reloaded).message()).contains("copy-0 lost any unsaved data");
    }
}
