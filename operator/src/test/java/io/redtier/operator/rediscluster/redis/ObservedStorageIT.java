package io.redtier.operator.rediscluster.redis;

import static io.redtier.operator.rediscluster.redis.FullSyncs.KEY;
import static io.redtier.operator.rediscluster.redis.FullSyncs.until;
import static io.redtier.operator.rediscluster.redis.LocalPair.PRIMARY;
import static io.redtier.operator.rediscluster.redis.LocalPair.REPLICA;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.model.RewriteRoom;
import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.plan.Transfer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** What the operator learns from real servers about their rewrites and syncs, and what it repairs. */
class ObservedStorageIT {

    private static final long PLENTY = 1L << 30;

    @TempDir
    Path directory;

    private LocalPair pair;

    @BeforeEach
    void start() throws IOException {
        pair = new LocalPair(directory);
    }

    @AfterEach
    void stop() {
        pair.close();
    }

    @Test
    void onlyTheRewriteAfterASyncMakesAReplicaUnfit() {
        pair.on(PRIMARY, jedis -> jedis.set(KEY, "value"));
        try (Jedis replica = pair.open(REPLICA)) {
            until("the replica has the key", () -> replica.exists(KEY));
            assertThat(pair.node(REPLICA).hasCurrentFiles()).isTrue();
            FullSyncs.stallForks(replica);
            replica.bgrewriteaof();
            pair.on(PRIMARY, jedis -> jedis.del(KEY));
            until("the replica has deleted the key", () -> !replica.exists(KEY));
            assertThat(pair.node(REPLICA).hasCurrentFiles()).isTrue();
            assertThat(pair.isReady(REPLICA)).isTrue();
            FullSyncs.finishRewrite(replica);
        }

        pair.stopInFirstRewrite();
        assertThat(pair.node(REPLICA).isWritingFiles()).isTrue();
        pair.clock.advance(Duration.ofSeconds(10));
        assertThat(transfer().description().orElseThrow()).matches("has written [0-9]+% of its append-only file");
        assertThat(transfer().advancing()).isTrue();
        pair.clock.advance(Duration.ofMinutes(5));
        assertThat(transfer().advancing()).isFalse();
    }

    @Test
    void aFileThatWasTurnedOffIsReportedAndRestoredWhereItHasRoom() {
        pair.on(PRIMARY, jedis -> jedis.configSet("appendonly", "no"));
        pair.on(PRIMARY, jedis -> jedis.mset(KEY, "written meanwhile", "large", "x".repeat(1 << 20)));

        pair.startDueRewrites(new RewriteRoom(1 << 20, PLENTY));
        pair.startDueRewrites(new RewriteRoom(PLENTY, 1 << 20));
        assertThat(pair.node(PRIMARY).issue().map(NodeIssue::reason)).contains(Degraded.APPEND_ONLY_DISABLED);
        assertThat(pair.node(PRIMARY).data().unsaved()).isTrue();

        pair.startDueRewrites(new RewriteRoom(PLENTY, PLENTY));
        until("the file is written", () -> pair.node(PRIMARY).hasCurrentFiles());
        assertThat(pair.node(PRIMARY).issue()).isEmpty();
        assertThat(pair.crash(PRIMARY)).isEqualTo("written meanwhile");
    }

    @Test
    void aFileThatWasTurnedOffAndOnBetweenTwoObservationsIsNotReliedOn() {
        try (Jedis primary = pair.open(PRIMARY)) {
            primary.set(KEY, "value");
            FullSyncs.stallForks(primary);
            assertThat(pair.node(PRIMARY).hasCurrentFiles()).isTrue();
            for (int toggles = 0; toggles < 2; toggles++) {
                primary.configSet("appendonly", "no");
                primary.configSet("appendonly", "yes");
                assertThat(pair.node(PRIMARY).isWritingFiles()).isTrue();
            }
        }
    }

    @Test
    void aFailedRewriteIsReportedWhileWritesSucceedAndIsRetried() {
        try (Jedis primary = pair.open(PRIMARY)) {
            primary.set(KEY, "value");
            until("the fork of the sync has exited", () -> primary.info().contains("rdb_bgsave_in_progress:0"));
            FullSyncs.stallForks(primary);
            primary.bgrewriteaof();
            pair.pods.killForks(PRIMARY);
            until("the rewrite has failed", () -> !FullSyncs.isRewriting(primary));
            assertThat(primary.set(KEY, "accepted")).isEqualTo("OK");
            primary.configSet("rdb-key-save-delay", "0");
        }
        assertThat(pair.node(PRIMARY).issue().map(NodeIssue::reason)).contains(Degraded.AOF_REWRITE_FAILING);
        assertThat(pair.node(PRIMARY).data().unsaved()).isFalse();

        pair.startDueRewrites(new RewriteRoom(PLENTY, PLENTY));
        until("the issue is gone", () -> pair.node(PRIMARY).issue().isEmpty());
    }

    @Test
    void aReplicaThatOverflowsItsOutputBufferInEverySyncIsInALoop() {
        try (Jedis primary = pair.open(PRIMARY)) {
            for (int i = 0; i < 300; i++) {
                primary.set("key-" + i, "x".repeat(20_000));
            }
            primary.configSet(Map.of("rdbcompression", "no", "rdb-key-save-delay", "50000"));
            FullSyncs.force(primary);
            primary.configSet("client-output-buffer-limit", "replica 64kb 0 0");
            until("the first sync runs", () -> pair.node(REPLICA).data().link().copying());
            assertThat(transfer().looping()).isFalse();

            until("the loop is recognized", () -> {
                long received = pair.on(REPLICA, NodeIdentity::info).number("master_sync_read_bytes");
                boolean looping = transfer().looping();
                if (received > 200_000) {
                    primary.set("padding", "x".repeat(100_000));
                }
                return looping;
            });
            assertThat(transfer().description().orElseThrow()).contains("client-output-buffer-limit");

            primary.configSet("rdb-key-save-delay", "0");
            pair.pods.killForks(PRIMARY);
            until("the replica is in sync", () -> pair.node(REPLICA).data().linkUp());
            assertThat(transfer().looping()).isFalse();
        }
    }

    private Transfer transfer() {
        return pair.node(REPLICA).data().storage().transfer();
    }
}
