package io.redtier.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.relay.api.RelayConfig.Login;
import io.redtier.relay.api.RelayConfig.Shard;
import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.relay.api.RelayStatus.State;
import io.redtier.testredis.RedisNode;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Sources that cannot be copied, and links that break. */
@Slow
class RelayFaultsIT extends RelayFixture {

    private RedisNode filled(String... configuration) throws IOException {
        RedisNode primary = redis(configuration);
        primary.run("DEBUG POPULATE 1000");
        source = standalone(primary, null);
        return primary;
    }

    @Test
    void reportsThatPsyncIsDisabledOrDenied() throws IOException {
        filled("rename-command PSYNC \"\"");
        startRelay();
        RedisNode follower = follower(PORT);
        assertThat(awaitProblem(0, Reason.ReplicationDenied).message()).contains("PSYNC", "spec.restoreFrom");

        RedisNode restricted = filled("user copy on >secret +psync +info");
        source = standalone(restricted, new Login("copy", "secret"));
        applyConfig();
        await().until(() -> status(0).problem().message(), value -> value.contains("REPLCONF"));
        restricted.run("ACL SETUSER copy +replconf");
        awaitInSync(0, restricted, follower);
    }

    @Test
    void continuesWithoutASnapshotAfterItsOwnRestart() throws IOException {
        RedisNode primary = filled("repl-diskless-sync no");
        startRelay();
        RedisNode follower = follower(PORT);
        awaitInSync(0, primary, follower);

        stopRelay();
        primary.run("SET meanwhile 1");
        startRelay();

        awaitInSync(0, primary, follower);
        assertThat(primary.info("sync_full")).isEqualTo("1");
    }

    @Test
    void protectsACopyOfWhichItHasNoMemo() throws IOException {
        RedisNode primary = filled();
        startRelay();
        RedisNode follower = follower(PORT);
        primary.run("SET later 1");
        awaitInSync(0, primary, follower);
        primary.run("SET even-later 1");
        awaitInSync(0, primary, follower);

        stopRelay();
        primary.close();
        primary.start();
        startRelay();

        awaitProblem(0, Reason.ResyncNeedsApproval);
        assertThat(follower.keys()).isEqualTo(1002);
    }

    @Test
    void protectsAFirstCopyWhoseSourceRestartsWhileTheNodeLoadsIt() throws IOException {
        RedisNode primary = filled();
        RedisNode follower = follower("redis-server", PORT, "key-load-delay 3000");
        startRelay();
        await().until(() -> status(0).links().stream().anyMatch(link -> link.state() == State.Loading));

        primary.close();
        primary.start();

        awaitProblem(0, Reason.ResyncNeedsApproval);
        assertThat(follower.keys()).isEqualTo(1000);
    }

    @Test
    void followsASourceThatRestartsWithItsData() throws IOException {
        RedisNode primary = filled("appendonly yes");
        primary.run("BGREWRITEAOF");
        await().until(() -> primary.info("aof_rewrite_in_progress"), "0"::equals);
        startRelay();
        RedisNode follower = follower(PORT);
        awaitInSync(0, primary, follower);

        primary.close();
        awaitProblem(0, Reason.SourceUnreachable);
        long lag = status(0).lagMillis();
        await().until(() -> status(0).lagMillis(), value -> value > lag);
        primary.start();
        primary.run("SET later 1");

        awaitInSync(0, primary, follower);
        assertThat(follower.keys()).isEqualTo(1001);
    }

    @Test
    void keepsTheCopyOfASourceThatLosesItsAppendOnlyFileAndIsRefilled() throws IOException {
        RedisNode primary = redis("appendonly yes");
        source = standalone(primary, null);
        pushJobs(primary, "old");
        startRelay();
        RedisNode follower = follower(PORT);
        awaitInSync(0, primary, follower);
        shards = List.of(new Shard(PORT, null, status(0).memo()));
        stopRelay();

        primary.close();
        primary.start("--appenddirname", "other");
        pushJobs(primary, "new");
        startRelay();

        assertThat(awaitProblem(0, Reason.ResyncNeedsApproval).message()).contains("unrelated history");
        assertThat(follower.<String>ask(jedis -> jedis.lindex("queue", 0))).isEqualTo("old1");
    }

    @Test
    void keepsTheCopyOfASourceThatRestartsFromAnOlderSnapshot() throws IOException {
        RedisNode primary = filled();
        startRelay();
        RedisNode follower = follower(PORT);
        awaitInSync(0, primary, follower);
        primary.run("SAVE");
        primary.run("SET after-the-snapshot 1");
        awaitInSync(0, primary, follower);

        primary.close();
        primary.start();

        assertThat(awaitProblem(0, Reason.ResyncNeedsApproval).message()).contains("snapshot");
        assertThat(follower.keys()).isEqualTo(1001);
    }

    private static void pushJobs(RedisNode primary, String prefix) {
        primary.run(jedis -> {
            jedis.eval("for i = 1, 60000 do redis.call('RPUSH', 'queue', ARGV[1] .. i) end", 0, prefix);
        });
    }

    @Test
    void keepsTheCopyWhenATransferIsTruncatedOrTooNew() throws IOException {
        RedisNode primary = filled("rdbcompression no");
        startRelay();
        RedisNode follower = follower(PORT);
        awaitInSync(0, primary, follower);
        stopRelay();
        primary.run("DEBUG POPULATE 2000 more 1000");
        primary.run("CONFIG SET rdb-key-save-delay 50000 repl-backlog-size 16384");
        for (int i = 0; i < 3; i++) {
            primary.run(jedis -> jedis.set("overflows-the-backlog", "x".repeat(100_000)));
        }

        startRelay();
        await().until(() -> status(0).links().stream().anyMatch(link -> link.state() == State.Copying));
        target = target(null, 9, 0);
        primary.run("CONFIG SET rdb-key-save-delay 0");
        primary.run("CLIENT KILL TYPE replica");
        awaitProblem(0, Reason.TransferFailed);
        applyConfig();
        assertThat(follower.keys()).isEqualTo(1000);

        assertThat(awaitProblem(0, Reason.RdbVersionTooNew).message()).contains("RDB version");
        assertThat(follower.keys()).isEqualTo(1000);

        target = target(null, 99, 0);
        applyConfig();
        awaitInSync(0, primary, follower);
    }

    @Test
    void stopsWhileTheSourceIsLargerThanTheTarget() throws IOException {
        RedisNode primary = filled();
        target = target(null, 0, 4 << 20);
        startRelay();
        RedisNode follower = follower(PORT);
        awaitInSync(0, primary, follower);

        primary.run("DEBUG POPULATE 100 large 100000");
        assertThat(awaitProblem(0, Reason.SourceTooLarge).message()).contains("can hold 4Mi");
        await().until(() -> status(0).links().isEmpty());
        assertThat(follower.keys()).isEqualTo(1000);
    }

    @Test
    void leavesWhatAStalledNodeDoesNotReadAtTheSource() throws IOException {
        RedisNode primary = filled("client-output-buffer-limit replica 0 0 0");
        startRelay();
        RedisNode follower = follower(PORT);
        awaitInSync(0, primary, follower);

        follower.signal("STOP");
        String megabyte = "x".repeat(1 << 20);
        primary.run(jedis -> {
            for (int i = 0; i < 128; i++) {
                jedis.set("large", megabyte);
            }
        });
        await().until(() -> status(0).links().get(0).lagMillis(), value -> value > 2000);

        assertThat(status(0).links().get(0).lagBytes()).isGreaterThan(100L << 20);
        assertThat(Long.parseLong(primary.info("mem_total_replication_buffers")))
                .isGreaterThan(48L << 20);
        follower.signal("CONT");
        awaitInSync(0, primary, follower);
    }

    @Test
    void doesNotSatisfyAWaitInPlaceOfTheSourcesReplica() throws IOException {
        RedisNode primary = filled();
        RedisNode replica = redis("replicaof " + primary.host + " " + RedisNode.PORT);
        await().until(() -> primary.info("slave0"), value -> value.contains("state=online"));
        startRelay();
        RedisNode follower = follower(PORT);
        awaitInSync(0, primary, follower);

        replica.signal("STOP");
        try (Jedis client = new Jedis(primary.host, RedisNode.PORT, 60_000)) {
            client.set("lock", "held");
            awaitInSync(0, primary, follower);
            assertThat(client.waitReplicas(1, 1500)).isZero();
            replica.signal("CONT");
            assertThat(client.waitReplicas(1, 50_000)).isPositive();
        }
    }
}
