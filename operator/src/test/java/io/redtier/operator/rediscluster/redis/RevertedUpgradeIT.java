package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;

/** Redis 7.0 and Redis 8.0 in one RedisCluster, as an interrupted upgrade leaves them. */
@Slow
@NeedsServers(ServerLine.REDIS_8_0)
class RevertedUpgradeIT {

    private static final String KEY = "order";

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(names = {"AppendOnly", "Snapshot"})
    void inSentinelModeARevertedReplicaCopiesThePrimary(PersistenceMode mode) throws IOException {
        RedisCluster cluster = formed(mode);
        try (LocalSentinels shop = new LocalSentinels(directory, cluster)) {
            String primary = shop.untilHealthy();
            String replica = primary.equals("shop-2") ? "shop-1" : "shop-2";
            try (Jedis jedis = shop.open(primary)) {
                jedis.set(KEY, "open");
            }
            replace(shop.pods, replica, ServerLine.REDIS_8_0);
            shop.untilHealthy();
            writeFiles(shop.open(replica));

            replace(shop.pods, replica, ServerLine.REDIS_7_0);

            awaitCopy(shop.pods, replica);
            assertThat(shop.untilHealthy()).isEqualTo(primary);
            try (Jedis jedis = shop.open(replica)) {
                assertThat(jedis.get(KEY)).isEqualTo("open");
            }
        }
    }

    @Test
    void inClusterModeARevertedReplicaCopiesThePrimary() throws IOException {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().getPersistence().setMode(PersistenceMode.AppendOnly);
        try (LocalShards shop = new LocalShards(directory, cluster)) {
            ShardNode primary = shop.owner(KEY);
            String replica = shop.view().nodes().stream()
                    .filter(node -> node.primaryId().equals(primary.id()))
                    .findFirst()
                    .orElseThrow()
                    .pod();
            try (Jedis jedis = shop.open(primary.pod())) {
                jedis.set(KEY, "open");
            }
            replace(shop.pods, replica, ServerLine.REDIS_8_0);
            shop.untilHealthy();
            writeFiles(shop.open(replica));

            replace(shop.pods, replica, ServerLine.REDIS_7_0);

            awaitCopy(shop.pods, replica);
            shop.untilHealthy();
            assertThat(shop.node(replica).node().data().keys()).isOne();
            try (Jedis jedis = shop.open(primary.pod())) {
                assertThat(jedis.clusterNodes()).doesNotContain("shard-id");
            }
        }
    }

    @Test
    void afterAFailoverToTheLaterVersionOnlyTheWayForwardWorks() throws IOException {
        RedisCluster cluster = formed(PersistenceMode.AppendOnly);
        cluster.getSpec().getSentinel().setDownAfter("3s");
        try (LocalSentinels shop = new LocalSentinels(directory, cluster)) {
            String upgraded = shop.untilHealthy().equals("shop-2") ? "shop-1" : "shop-2";
            List<String> outdated = Stream.of("shop-0", "shop-1", "shop-2")
                    .filter(pod -> !pod.equals(upgraded))
                    .toList();
            replace(shop.pods, upgraded, ServerLine.REDIS_8_0);
            try (Jedis jedis = shop.open(shop.untilHealthy())) {
                jedis.set(KEY, "open");
                assertThat(jedis.waitReplicas(2, 10_000)).isEqualTo(2);
            }

            outdated.forEach(shop.pods::kill);
            eventually("the failover").until(() -> node(shop, upgraded).isPrimary());
            shop.pods.image(ServerLine.REDIS_7_0);
            outdated.forEach(shop.pods::restartContainer);
            eventually("both replicas fail to load the snapshot").until(() -> outdated.stream()
                    .allMatch(pod -> shop.pods.log(pod).contains("Can't handle RDB format version")));

            eventually("the operator plans their replacement").untilAsserted(() -> {
                ClusterObservation observed = ClusterObservation.of(cluster, labeled(shop.observe()), 3)
                        .with(update(upgraded), MaintenanceWindow.ALWAYS, Duration.ofMinutes(10), Instant.now());
                // The sentinels may still remember the address of the pod that was upgraded.
                observed.plan().steps().stream()
                        .filter(step -> step.describe().startsWith("Reset"))
                        .forEach(shop::execute);
                assertThat(observed.plan().steps())
                        .extracting(Step::describe)
                        .containsExactlyElementsOf(
                                outdated.stream().map(pod -> "Restart " + pod).toList());
            });
            outdated.forEach(pod -> replace(shop.pods, pod, ServerLine.REDIS_8_0));
            assertThat(shop.untilHealthy()).isEqualTo(upgraded);
            String replica = outdated.get(0);
            assertThat(node(shop, replica).data().keys()).isOne();

            writeFiles(shop.open(replica));
            replace(shop.pods, replica, ServerLine.REDIS_7_0);
            AofHoles.awaitExit(shop.pods, replica);
            assertThat(shop.pods.log(replica)).contains("was written by redis 8.0");
            assertThat(shop.pods.volume(replica).resolve("appendonlydir")).isNotEmptyDirectory();
        }
    }

    /** These pods have no labels, and the operator would set them before it replaces a pod. */
    private static ClusterView labeled(ClusterView view) {
        List<NodeView> nodes = view.nodes().stream()
                .map(node -> new NodeView(
                        node.pod(),
                        node.uid(),
                        node.ip(),
                        node.state(),
                        false,
                        node.isPrimary() ? Labels.PRIMARY : Labels.REPLICA,
                        node.data()))
                .toList();
        return new ClusterView(nodes, view.sentinels(), view.lastPrimary(), view.lastPrimaryIp());
    }

    private static RollingUpdate update(String upgraded) {
        List<RollingPod> pods = Stream.of("shop-0", "shop-1", "shop-2")
                .map(pod -> new RollingPod(
                        pod,
                        "1",
                        pod.equals(upgraded),
                        pod.equals(upgraded),
                        false,
                        Instant.now(),
                        Optional.empty(),
                        false))
                .toList();
        return new RollingUpdate(RollingSet.none(), new RollingSet("shop", 3, true, 3, "new", false, pods));
    }

    private static NodeView node(LocalSentinels shop, String pod) {
        return shop.observe().nodes().stream()
                .filter(node -> node.pod().equals(pod))
                .findFirst()
                .orElseThrow();
    }

    private static RedisCluster formed(PersistenceMode mode) {
        RedisCluster cluster = Specs.persistent();
        cluster.getSpec().getPersistence().setMode(mode);
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setLastPrimary("shop-0");
        return cluster;
    }

    private static void replace(LocalPods pods, String pod, ServerLine server) {
        pods.kill(pod);
        pods.image(server);
        pods.start(pod);
    }

    /** Makes sure that the running server has written the snapshot and the base of the append-only file. */
    private static void writeFiles(Jedis jedis) {
        try (jedis) {
            eventually("the append-only file is rewritten")
                    .until(
                            () -> jedis.info("persistence"),
                            seen -> seen.contains("aof_rewrite_in_progress:0\r\naof_rewrite_scheduled:0"));
            jedis.save();
        }
    }

    private static void awaitCopy(LocalPods pods, String pod) {
        eventually(pod + " has copied the primary")
                .until(() -> !pods.isRunning(pod) || pods.log(pod).contains("the data was copied from the primary"));
        assertThat(pods.isRunning(pod)).as(pods.log(pod)).isTrue();
    }
}
