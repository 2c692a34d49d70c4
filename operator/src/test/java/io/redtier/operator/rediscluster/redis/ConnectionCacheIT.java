package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Pods that are looked at again and again. */
@Timeout(300)
class ConnectionCacheIT {

    private static final String REDIS = "shop-0";
    private static final String SENTINEL = "shop-sentinel-0";

    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));

    private final TopologyObserver observer = new TopologyObserver(new ClusterMemory(), connections, Clock.systemUTC());

    @TempDir
    Path directory;

    @Test
    void stayConnectedUntilTheyAreGoneAndAreAskedAnewAfterARestart() throws Exception {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().getSentinel().setFenceIsolatedPrimary(false); // It has connections of its own.
        ClusterCredentials credentials = new ClusterCredentials(
                "shop",
                cluster.getMetadata().getUid(),
                "shop",
                Optional.empty(),
                Optional.of(LocalPods.USERS.internal()));
        try (LocalPods pods = new LocalPods(directory, cluster)) {
            pods.start(REDIS);
            pods.start(SENTINEL);
            awaitBoth(pods, credentials);
            try (Jedis redis = connections.redis(pods.ip(REDIS), credentials);
                    Jedis sentinel = connections.sentinel(pods.ip(SENTINEL), credentials)) {
                List<String> before = connected(redis, sentinel);
                for (int i = 0; i < 3; i++) {
                    assertThat(answer(look(pods, credentials))).isTrue();
                }
                assertThat(connected(redis, sentinel)).isEqualTo(before);
            }

            pods.kill(REDIS);
            pods.restartContainer(REDIS);
            awaitBoth(pods, credentials);

            try (Jedis redis = connections.redis(pods.ip(REDIS), credentials)) {
                assertThat(connected(redis)).hasSize(2);
                observer.disconnect(credentials.clusterUid());
                eventually("the observer is disconnected")
                        .until(() -> connected(redis).size(), seen -> seen == 1);
            }
        } finally {
            observer.stop();
        }
    }

    private void awaitBoth(LocalPods pods, ClusterCredentials credentials) {
        eventually("both answer").until(() -> answer(look(pods, credentials)));
    }

    private ClusterView look(LocalPods pods, ClusterCredentials credentials) {
        return observer.observe(
                credentials,
                pods.refs(false),
                pods.refs(true),
                "",
                "",
                new ObservedNodeConfig(List.of("maxmemory"), true, false));
    }

    private static boolean answer(ClusterView view) {
        return view.nodes().stream().allMatch(NodeView::isUp)
                && view.sentinels().stream().allMatch(SentinelView::reachable);
    }

    /** The operator's connections to both, which have other numbers when they are new. */
    private static List<String> connected(Jedis... nodes) {
        return Stream.of(nodes)
                .flatMap(node -> node.clientList().lines())
                .filter(line -> line.contains(" user=" + Owner.OPERATOR.user() + " "))
                .map(line -> line.substring(0, line.indexOf(" name=")))
                .sorted()
                .toList();
    }
}
