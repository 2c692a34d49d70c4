package io.redtier.operator.rediscluster.redis.steps;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.execution.PlanExecution;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.redis.LocalShards;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.ShardsPlanner;
import io.redtier.operator.rediscluster.sharding.ShardsView;
import io.redtier.operator.rediscluster.sharding.ShardsView.BlockedSlots;
import io.redtier.operator.rediscluster.sharding.Slots;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.util.JedisClusterCRC16;

/** A scale-in whose data fits on average, but not with the one large hash tag of the shard that is removed. */
class UnevenScaleInIT {

    private static final String VALUE = "x".repeat(20_000);
    private static final int KEYS = 1200;
    private static final int JOBS = 700;

    @TempDir
    Path directory;

    /** Advances the operator's clock, which otherwise stands still. */
    private Duration elapsed = Duration.ZERO;

    private final InstantSource time = () -> Instant.EPOCH.plus(elapsed);

    @Test
    void stopsBeforeATargetIsFullAndResumesWithMoreMemory() throws IOException {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().setShards(4);
        cluster.getSpec().setReplicas(0);
        try (LocalShards shards = new LocalShards(directory, cluster, System.getenv("PATH"));
                RedisClusterClient client = shards.client()) {
            setLimit(shards, "24mb");
            Slots leaving = shards.node("shop-3").slots();
            String tag = IntStream.range(0, 100)
                    .mapToObj(i -> "{" + i + "}")
                    .filter(key -> leaving.contains(JedisClusterCRC16.getSlot(key)))
                    .findFirst()
                    .orElseThrow();
            IntStream.range(0, KEYS).forEach(i -> client.set("key" + i, VALUE));
            IntStream.range(0, JOBS).forEach(i -> client.set(tag + i, VALUE));

            // Slot migrations need neither Kubernetes nor a switchover.
            PlanExecution execution =
                    new PlanExecution(new ClusterMemory(), null, shards.executor, null, time.withZone(ZoneOffset.UTC));
            cluster.getSpec().setShards(3);
            moveAll(shards, execution);

            int slot = JedisClusterCRC16.getSlot(tag);
            assertThat(shards.node("shop-3").slots().stream()).containsExactly(slot);
            assertThat(execution.blockedSlots(shards.credentials.clusterUid()).reasons())
                    .singleElement()
                    .asString()
                    .contains("slot " + slot + " stays on shop-3: its keys need 13 MiB");
            IntStream.range(0, 50).forEach(i -> client.set("new" + i, VALUE));

            setLimit(shards, "48mb");
            moveAll(shards, execution);
            assertThat(shards.node("shop-3").slots().stream())
                    .as("during the pause")
                    .containsExactly(slot);

            elapsed = Duration.ofMinutes(1);
            moveAll(shards, execution);

            assertThat(shards.view().pods())
                    .extracting(node -> node.data().keys())
                    .endsWith(0L);
            assertThat(shards.view().pods().stream()
                            .mapToLong(node -> node.data().keys())
                            .sum())
                    .isEqualTo(KEYS + JOBS + 50);
        }
    }

    /** Executes slot migrations until the planner has none left. */
    private static void moveAll(LocalShards shards, PlanExecution execution) {
        eventually("no more slots move").pollInSameThread().until(() -> {
            BlockedSlots blocked = execution.blockedSlots(shards.credentials.clusterUid());
            Plan plan = ShardsPlanner.plan(new ShardsView(shards.view().nodes(), blocked), shards.spec());
            List<Step> moves =
                    plan.steps().stream().filter(MoveSlots.class::isInstance).toList();
            PlanExecution.Outcome outcome = execution.execute(
                    new Plan(plan.primary(), moves, plan.problems()), "shop", shards.credentials, List.of());
            assertThat(outcome.failure()).isEmpty();
            return shards.node("shop-3").slots().without(blocked.slots()).isEmpty();
        });
    }

    private static void setLimit(LocalShards shards, String limit) {
        for (NodeView node : shards.view().pods()) {
            try (Jedis jedis = shards.open(node.pod())) {
                jedis.configSet(Map.of("maxmemory", limit, "maxmemory-policy", "noeviction"));
            }
        }
    }
}
