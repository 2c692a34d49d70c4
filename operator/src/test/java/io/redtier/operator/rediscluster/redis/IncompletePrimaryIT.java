package io.redtier.operator.rediscluster.redis;

import static io.redtier.operator.rediscluster.redis.FullSyncs.KEY;
import static io.redtier.operator.rediscluster.redis.FullSyncs.until;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.sharding.Shard;
import io.redtier.operator.rediscluster.sharding.SlotOwnership;
import io.redtier.operator.rediscluster.status.PluginApprovals;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** In Cluster mode, the preStop hook promotes a replica during its first rewrite, and that replica then crashes. */
class IncompletePrimaryIT {

    @TempDir
    Path directory;

    private LocalShards shards;
    private String former;
    private String promoted;

    @BeforeEach
    void crashAfterASwitchover() throws IOException {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().setReplicas(1);
        cluster.getSpec().getPersistence().setMode(PersistenceMode.AppendOnly);
        shards = new LocalShards(directory, cluster);
        former = shards.owner(KEY).pod();
        promoted = shard().replicas().get(0).pod();
        until("the replica can be elected", this::hasCandidate);
        try (Jedis primary = shards.open(former);
                Jedis replica = shards.open(promoted)) {
            FullSyncs.stopInFirstRewrite(primary, replica);
            primary.set(KEY, "after the sync");
            until("the replica has caught up", () -> FullSyncs.offset(replica) >= FullSyncs.offset(primary));
        }
        assertThat(hasCandidate()).as("the operator would switch over").isFalse();
        until(
                "the hook has promoted the replica",
                () -> shards.pods.run(former, "hand-over.sh") == 0
                        && !shards.node(former).node().isPrimary());
        shards.pods.kill(former);
        shards.pods.kill(promoted);
    }

    @AfterEach
    void stop() {
        shards.close();
    }

    @Test
    void theFormerPrimaryTakesOverAgainWithoutAnOperator() {
        shards.pods.restartContainer(promoted);
        shards.pods.restartContainer(former);

        until(
                "both Redis nodes run",
                () -> shards.node(promoted).isUp() && shards.node(former).isUp());

        assertThat(value()).isEqualTo("after the sync");
    }

    @Test
    @Slow
    void theOnlyCopyStartsWithItsSnapshot() throws IOException {
        Files.move(shards.pods.volume(former), directory.resolve("lost"));
        shards.pods.start(former);
        shards.pods.restartContainer(promoted);

        assertThat(value()).isEqualTo("in the snapshot");
    }

    @Test
    @Slow
    void whileTheOtherCopyIsMissingOnlyAnApprovalStartsIt() throws IOException {
        shards.pods.restartContainer(promoted);
        eventually("the container exits").until(() -> !shards.pods.isRunning(promoted));
        String log = shards.pods.log(promoted).strip();
        PluginApprovals.approveScript(directory, ApprovalKind.StartWithIncompleteFiles, shards.cluster, promoted, log);

        shards.pods.restartContainer(promoted);

        until("the Redis node serves its snapshot", () -> {
            try (Jedis jedis = shards.open(promoted)) {
                return "in the snapshot".equals(jedis.get(KEY));
            }
        });
    }

    private boolean hasCandidate() {
        return SlotOwnership.of(shards.view())
                .failoverCandidate(shard(), any -> true)
                .isPresent();
    }

    private Shard shard() {
        return SlotOwnership.of(shards.view()).shardOf(shards.owner(KEY)).orElseThrow();
    }

    private String value() {
        shards.untilHealthy();
        try (Jedis jedis = shards.open(shards.owner(KEY).pod())) {
            return jedis.get(KEY);
        }
    }
}
