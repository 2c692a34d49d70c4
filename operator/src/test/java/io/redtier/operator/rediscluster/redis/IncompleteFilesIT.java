package io.redtier.operator.rediscluster.redis;

import static io.redtier.operator.rediscluster.redis.FullSyncs.KEY;
import static io.redtier.operator.rediscluster.redis.FullSyncs.files;
import static io.redtier.operator.rediscluster.redis.FullSyncs.until;
import static io.redtier.operator.rediscluster.redis.LocalPair.PRIMARY;
import static io.redtier.operator.rediscluster.redis.LocalPair.REPLICA;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.sentinel.Planner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Restarts of real servers whose append-only file lacks data, with the real scripts and the planner. */
class IncompleteFilesIT {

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
    void aPrimaryThatCrashesInItsFirstRewriteDoesNotOverwriteTheSourceOfItsSync() {
        pair.stopInFirstRewrite();
        pair.on(PRIMARY, jedis -> jedis.set(KEY, "after the sync"));
        pair.on(REPLICA, Jedis::replicaofNoOne);

        assertThat(pair.crash(PRIMARY)).isEqualTo("after the sync");
        for (int restarts = 0; restarts < 2; restarts++) {
            pair.crash(REPLICA);
            assertThat(pair.isReady(REPLICA)).isFalse();
            assertThat(plan(REPLICA).primary().map(NodeView::pod)).contains(PRIMARY);
        }

        pair.on(PRIMARY, Jedis::replicaofNoOne);
        pair.attach();
        assertThat(pair.node(REPLICA).hasCurrentFiles()).isTrue();
        assertThat(pair.isReady(REPLICA)).isTrue();
        assertThat(files(pair.pods.volume(REPLICA))).isSubsetOf("appendonlydir", "dump.rdb");
    }

    @Test
    void theOnlyCopyLoadsItsSnapshotAndKeepsTheOtherFiles() throws IOException {
        pair.stopInFirstRewrite();
        pair.on(REPLICA, Jedis::replicaofNoOne);
        pair.on(REPLICA, jedis -> jedis.set(KEY, "during the rewrite"));
        pair.pods.kill(PRIMARY);

        assertThat(pair.crash(REPLICA)).isEqualTo("in the snapshot");
        assertThat(plan(REPLICA).primary())
                .as("while the other volume is unseen")
                .isEmpty();

        Files.move(pair.pods.volume(PRIMARY), directory.resolve("lost"));
        assertThat(pair.crash(PRIMARY)).isNull();
        assertThat(plan(REPLICA).primary().map(NodeView::pod)).contains(REPLICA);

        pair.on(REPLICA, Jedis::replicaofNoOne);
        assertThat(pair.isReady(REPLICA)).isTrue();
        assertThat(files(pair.pods.volume(REPLICA))).allMatch(name -> name.matches("(earlier-[0-9]+-)?appendonlydir"));
        assertThat(List.of("before the sync", "during the rewrite"))
                .allMatch(text -> pair.pods.volumeHolds(REPLICA, text));
    }

    @Test
    void aFailedFirstRewriteIsRememberedAlthoughRedisDeletesItsTemporaryFile() throws Exception {
        pair.stopInFirstRewrite();
        until("Redis postpones its next attempt", () -> {
            pair.pods.killForks(REPLICA);
            return pair.pods.log(REPLICA).contains("triggered the limit");
        });
        assertThat(pair.node(REPLICA).data().unsaved()).isTrue();
        assertThat(pair.isReady(REPLICA)).isFalse();

        assertThat(pair.crash(REPLICA)).isEqualTo("in the snapshot");
        assertThat(pair.node(REPLICA).hasLoadedIncompleteFiles()).isTrue();
    }

    @Test
    void aPrimaryWhoseFileWasTurnedOffIsElectedOnlyWithAnApproval() {
        pair.on(PRIMARY, jedis -> jedis.set(KEY, "persisted"));
        pair.on(PRIMARY, jedis -> jedis.configSet("appendonly", "no"));
        pair.on(PRIMARY, jedis -> jedis.set(KEY, "only on the replica"));
        until("the replica has written the key", () -> pair.pods.volumeHolds(REPLICA, "only on the replica"));
        assertThat(pair.isReady(PRIMARY)).isTrue();

        assertThat(pair.crash(PRIMARY)).isEqualTo("persisted");
        pair.crash(REPLICA);

        assertThat(plan(PRIMARY).problems()).singleElement().satisfies(problem -> {
            assertThat(problem.reason()).isEqualTo(Degraded.AMBIGUOUS_PRIMARY);
            assertThat(problem.message()).endsWith("shop-0 (1 keys, from incomplete files), shop-1 (1 keys)");
            assertThat(problem.approvals()).hasSize(2);
        });
    }

    /** Version 1.1.0 left these files, and Redis has written its append-only file since. */
    @Test
    void theLeftoversOfAnEarlierCrashDoNotReplaceANewerFile() throws IOException {
        Path volume = pair.pods.volume(REPLICA);
        for (String name : List.of("appendonlydir/temp-appendonly.aof.incr", "incomplete-after-sync", "dump.rdb")) {
            Path file =
                    Files.exists(volume.resolve(name)) ? volume.resolve(name) : Files.createFile(volume.resolve(name));
            Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(5)));
        }
        pair.on(PRIMARY, jedis -> jedis.set(KEY, "current"));
        until("the replica has written the key", () -> pair.pods.volumeHolds(REPLICA, "current"));

        assertThat(pair.crash(REPLICA)).isEqualTo("current");
        assertThat(pair.node(REPLICA).hasLoadedIncompleteFiles()).isFalse();
        assertThat(volume.resolve("appendonlydir/temp-appendonly.aof.incr")).doesNotExist();
    }

    @Test
    void writesAfterAnUnobservedFailoverNeedAnApproval() throws IOException {
        pair.on(PRIMARY, jedis -> jedis.set(KEY, "before the failover"));
        pair.crash(PRIMARY);
        backdateAof(PRIMARY);
        pair.on(REPLICA, Jedis::replicaofNoOne);
        pair.on(REPLICA, jedis -> jedis.set(KEY, "after the failover"));

        Plan plan = planAfterOutage();

        assertThat(plan.primary()).isEmpty();
        assertThat(plan.problems().get(0).approvals()).hasSize(2);
    }

    @Test
    void anOutageNeedsNoApprovalAfterWritesOrAfterAnIdleSync() throws IOException {
        pair.on(PRIMARY, jedis -> jedis.set(KEY, "current"));
        until("the replica has written the key", () -> pair.pods.volumeHolds(REPLICA, "current"));
        assertThat(planAfterOutage().primary().map(NodeView::pod)).contains(PRIMARY);

        backdateAof(PRIMARY);
        pair.on(PRIMARY, Jedis::replicaofNoOne);
        pair.attach();
        pair.on(PRIMARY, jedis -> jedis.publish("__sentinel__:hello", "replicated, but not stored"));
        assertThat(planAfterOutage().primary().map(NodeView::pod)).contains(PRIMARY);
    }

    private void backdateAof(String pod) throws IOException {
        Path aof = pair.pods.volume(pod).resolve("appendonlydir");
        for (String name : files(aof)) {
            Files.setLastModifiedTime(
                    aof.resolve(name), FileTime.from(Instant.now().minusSeconds(70)));
        }
    }

    private Plan planAfterOutage() {
        pair.crash(PRIMARY);
        pair.crash(REPLICA);
        return plan(PRIMARY);
    }

    private Plan plan(String lastPrimary) {
        return Planner.plan(pair.observe(lastPrimary), ClusterSpec.topology(pair.cluster));
    }
}
