package io.redtier.operator.rediscluster.execution;

import static io.redtier.operator.rediscluster.plan.DownAfterStep.LOWERED_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.rediscluster.ObservedNodes;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.plan.DownAfterStep.Lower;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.Connections;
import io.redtier.operator.rediscluster.redis.LocalPods;
import io.redtier.operator.rediscluster.redis.ObservedNodeConfig;
import io.redtier.operator.rediscluster.redis.TopologyObserver;
import io.redtier.operator.rediscluster.redis.steps.StepExecutor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** A promotion ends the lowered downAfter of real sentinels, without a reconciliation or an API server. */
class PromotionLabelsIT {

    private static final String LOST = "shop-sentinel-0";
    private static final String LIVE = "shop-sentinel-1";

    private final ClusterMemory memory = new ClusterMemory();
    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));
    private final TopologyObserver observer = new TopologyObserver(memory, connections, Clock.systemUTC());
    private final PlanExecution execution =
            new PlanExecution(memory, null, new StepExecutor(connections), null, Clock.systemUTC());
    private final PromotionLabels promotions = new PromotionLabels(observer, execution);
    private final RedisCluster cluster = Specs.sentinel();
    private final ClusterCredentials credentials = new ClusterCredentials(
            "shop",
            cluster.getMetadata().getUid(),
            "shop",
            Optional.of(LocalPods.PASSWORD),
            Optional.of(LocalPods.USERS.internal()));

    @AfterEach
    void stop() {
        observer.stop();
    }

    @Test
    void restoresDownAfterAlsoIfAnotherSentinelIsLost(@TempDir Path directory) throws IOException {
        // With this value, the pods do not restore the setting themselves.
        cluster.getSpec().getSentinel().setDownAfter("1s");
        try (LocalPods pods = new LocalPods(directory, cluster)) {
            List.of(LOST, LIVE).forEach(pods::start);
            String crashed = pods.freeAddress();
            String promoted = pods.freeAddress();
            for (SentinelView sentinel : observe(pods)) {
                try (Jedis jedis = connections.sentinel(sentinel.ip(), credentials)) {
                    jedis.sentinelMonitor("shop", crashed, RedisPorts.REDIS, 2);
                    jedis.sentinelSet("shop", Map.of("down-after-milliseconds", "7000"));
                }
            }
            Lower lower = new Lower(observe(pods), crashed, "test");
            execution.executeUrgent(new Plan(Optional.empty(), List.of(lower), List.of()), "shop", credentials);
            pods.kill(LOST);
            List<NodeView> nodes = List.of(ObservedNodes.stopped(0));

            promotions.apply("shop", credentials, nodes, crashed);
            assertThat(downAfter(pods))
                    .as("after a late message of an earlier failover")
                    .isEqualTo(LOWERED_MILLIS);

            promotions.apply("shop", credentials, List.of(), promoted);
            assertThat(downAfter(pods)).as("while paused").isEqualTo(LOWERED_MILLIS);

            promotions.apply("shop", credentials, nodes, promoted);
            assertThat(downAfter(pods)).isEqualTo(7000);
        }
    }

    private long downAfter(LocalPods pods) {
        try (Jedis jedis = connections.sentinel(pods.ip(LIVE), credentials)) {
            return Long.parseLong(jedis.sentinelMaster("shop").get("down-after-milliseconds"));
        }
    }

    private List<SentinelView> observe(LocalPods pods) {
        ObservedNodeConfig readings = new ObservedNodeConfig(List.of(), false, false);
        return await("the sentinels answer")
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> observer.observe(credentials, List.of(), pods.refs(true), "", "", readings)
                                .sentinels(),
                        sentinels -> sentinels.stream().allMatch(SentinelView::reachable));
    }
}
