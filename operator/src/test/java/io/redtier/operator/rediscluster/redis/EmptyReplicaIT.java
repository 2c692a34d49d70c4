package io.redtier.operator.rediscluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.chaos.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Real sentinels and a replica that has restarted without its data. */
@EnabledIfSystemProperty(named = Tier.PROPERTY, matches = Tier.FULL, disabledReason = Tier.WHY)
class EmptyReplicaIT {

    @Test
    void isNotPromotedUntilItHasCopiedThePrimary(@TempDir Path directory) throws IOException {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().setReplicas(1);
        cluster.getSpec().getSentinel().setDownAfter("8s");
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setLastPrimary("shop-0");
        try (LocalSentinels redis = new LocalSentinels(directory, cluster)) {
            assertThat(redis.untilHealthy()).isEqualTo("shop-0");
            try (Jedis primary = redis.open("shop-0")) {
                primary.set("order", "42");
                assertThat(primary.waitReplicas(1, 10_000)).isOne();
            }

            redis.pods.kill("shop-1");
            redis.pods.signal("shop-0", "STOP");
            redis.pods.restartContainer("shop-1");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> logs(redis).contains("-failover-abort-no-good-slave")
                            || logs(redis).contains("+promoted-slave"));
            assertThat(logs(redis)).doesNotContain("+promoted-slave");
            redis.pods.signal("shop-0", "CONT");

            assertThat(redis.untilHealthy()).isEqualTo("shop-0");
            try (Jedis replica = redis.open("shop-1")) {
                assertThat(replica.get("order")).isEqualTo("42");
                await().until(() -> replica.configGet("replica-priority").containsValue("100"));
            }
        }
    }

    private static String logs(LocalSentinels redis) {
        return LocalSentinels.SENTINELS.stream().map(redis.pods::log).collect(Collectors.joining());
    }
}
