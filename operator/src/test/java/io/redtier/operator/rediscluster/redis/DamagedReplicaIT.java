package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** A Redis node whose append-only file does not load, while another Redis node has the data or does not. */
@Slow
class DamagedReplicaIT {

    private static final String KEY = "key";

    @TempDir
    Path directory;

    @Test
    void inSentinelModeAFormerPrimaryCopiesTheDataFromItsSuccessor() throws Exception {
        RedisCluster cluster = Specs.persistent();
        cluster.getSpec().getSentinel().setDownAfter("5s");
        try (LocalSentinels shop = new LocalSentinels(directory, cluster)) {
            String pod = shop.untilHealthy();
            try (Jedis jedis = shop.open(pod)) {
                AofHoles.make(shop.pods, pod, jedis, KEY, () -> {});
                assertThat(jedis.waitReplicas(2, 10_000)).isEqualTo(2);
            }
            shop.pods.kill(pod);
            shop.pods.restartContainer(pod);

            assertThat(shop.untilHealthy()).isNotEqualTo(pod);
            try (Jedis jedis = shop.open(pod)) {
                assertThat(jedis.exists(KEY)).isTrue();
            }
            awaitDamagedFilesDeleted(shop.pods, pod);
        }
    }

    @Test
    void inClusterModeAFormerPrimaryCopiesTheDataFromItsSuccessor() throws Exception {
        try (LocalShards shop = new LocalShards(directory, sharded(1))) {
            String pod = shop.owner(KEY).pod();
            try (Jedis jedis = shop.open(pod)) {
                AofHoles.make(shop.pods, pod, jedis, KEY, () -> {});
                assertThat(jedis.waitReplicas(1, 10_000)).isOne();
            }
            shop.pods.kill(pod);
            shop.pods.restartContainer(pod);

            shop.untilHealthy();
            assertThat(shop.owner(KEY).pod()).isNotEqualTo(pod);
            assertThat(shop.node(pod).node().data().keys()).isOne();
            awaitDamagedFilesDeleted(shop.pods, pod);

            shop.pods.kill(pod);
            Files.writeString(AofHoles.commandFiles(shop.pods, pod).get(0), "\0\0\0*1\r\n$4\r\nPING\r\n");
            shop.pods.restartContainer(pod);
            shop.untilHealthy();
            assertThat(shop.node(pod).node().data().keys()).as("as a replica").isOne();
        }
    }

    @Test
    void inClusterModeThePrimariesOfOtherShardsAreNoCopy() throws Exception {
        try (LocalShards shop = new LocalShards(directory, sharded(0))) {
            String pod = shop.owner(KEY).pod();
            try (Jedis jedis = shop.open(pod)) {
                AofHoles.make(shop.pods, pod, jedis, KEY, () -> {});
            }
            shop.pods.kill(pod);
            shop.pods.restartContainer(pod);

            AofHoles.awaitExit(shop.pods, pod);
            assertThat(shop.pods.log(pod)).contains("redtier.io/approve=");
            assertThat(AofHoles.existIn(shop.pods, pod)).isTrue();
        }
    }

    private static RedisCluster sharded(int replicas) {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().setReplicas(replicas);
        cluster.getSpec().getCluster().setNodeTimeout("5s");
        cluster.getSpec().getPersistence().setMode(PersistenceMode.AppendOnly);
        return cluster;
    }

    private static void awaitDamagedFilesDeleted(LocalPods pods, String pod) throws IOException {
        eventually("the damaged files are deleted")
                .until(() -> pods.log(pod), seen -> seen.contains("the damaged files are deleted"));
        try (Stream<Path> files = Files.list(pods.volume(pod))) {
            assertThat(files).noneMatch(file -> file.getFileName().toString().startsWith("damaged-"));
        }
    }
}
