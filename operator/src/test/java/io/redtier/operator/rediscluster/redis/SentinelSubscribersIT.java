package io.redtier.operator.rediscluster.redis;

import static io.redtier.operator.rediscluster.redis.LocalSentinels.SENTINELS;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.plan.SentinelView.Watch;
import io.redtier.operator.rediscluster.plan.Step.Monitor;
import io.redtier.operator.rediscluster.plan.Step.Promote;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.exceptions.JedisException;

/** Jedis asks a sentinel for the primary only when it subscribes, and then relies on the sentinel's announcements. */
class SentinelSubscribersIT {

    private static final JedisClientConfig CONFIG =
            DefaultJedisClientConfig.builder().password(LocalPods.PASSWORD).build();

    @TempDir
    Path directory;

    @Test
    void aClientFollowsAnElectionByTheOperator() throws IOException {
        try (LocalSentinels shop = start()) {
            String crashed = shop.untilHealthy();
            String replica = otherThan(crashed);
            try (RedisSentinelClient client = subscribedClient(shop)) {
                // The remaining sentinel has no quorum, so the operator elects the replica.
                SENTINELS.stream().skip(1).forEach(shop.pods::kill);
                client.set("before", "1");
                awaitKey(shop, replica, "before");
                shop.pods.kill(crashed);
                shop.pods.start(crashed);
                eventually("the operator elects the replica").until(() -> {
                    shop.reconcile();
                    return shop.namedPrimary(SENTINELS.get(0)).equals(shop.pods.ip(replica));
                });

                assertWritesTo(shop, replica, client);
            }
        }
    }

    @Test
    void aClientFollowsASentinelThatIsCorrectedWithinItsEpoch() throws IOException {
        try (LocalSentinels shop = start()) {
            String successor = otherThan(shop.untilHealthy());
            try (RedisSentinelClient client = subscribedClient(shop)) {
                ClusterView view = shop.observe();
                NodeView node = view.nodeAt(shop.pods.ip(successor)).orElseThrow();
                shop.execute(new Promote(node, "test"));
                for (SentinelView sentinel : view.sentinels()) {
                    Watch watch = sentinel.watch().orElseThrow();
                    shop.execute(new Monitor(sentinel, node, watch.settings(), watch.configEpoch(), "test"));
                }

                assertWritesTo(shop, successor, client);
            }
        }
    }

    private LocalSentinels start() throws IOException {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().setReplicas(1);
        return new LocalSentinels(directory, cluster);
    }

    private static String otherThan(String pod) {
        return pod.equals("shop-0") ? "shop-1" : "shop-0";
    }

    private static RedisSentinelClient subscribedClient(LocalSentinels shop) {
        HostAndPort address = new HostAndPort(shop.pods.ip(SENTINELS.get(0)), RedisPorts.SENTINEL);
        RedisSentinelClient client = RedisSentinelClient.builder()
                .sentinels(Set.of(address))
                .masterName("shop")
                .sentinelClientConfig(CONFIG)
                .clientConfig(CONFIG)
                .build();
        try (Jedis sentinel = shop.openSentinel(SENTINELS.get(0))) {
            eventually("the client has subscribed")
                    .until(() -> sentinel.clientList(), seen -> seen.contains("cmd=subscribe"));
        }
        return client;
    }

    private static void awaitKey(LocalSentinels shop, String pod, String key) {
        try (Jedis node = shop.open(pod)) {
            eventually(pod + " has the key " + key).until(() -> node.exists(key));
        }
    }

    private static void assertWritesTo(LocalSentinels shop, String pod, RedisSentinelClient client) {
        try (Jedis primary = shop.open(pod)) {
            eventually("the client writes to " + pod)
                    .ignoreExceptionsInstanceOf(JedisException.class)
                    .untilAsserted(() -> {
                        client.set("after", "2");
                        assertThat(primary.get("after")).isEqualTo("2");
                    });
        }
    }
}
