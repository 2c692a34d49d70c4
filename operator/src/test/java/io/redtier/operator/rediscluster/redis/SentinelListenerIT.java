package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** What a real Sentinel says reaches the operator by itself, whenever it would have looked next. */
class SentinelListenerIT {

    private static final String REDIS = "shop-0";
    private static final String SENTINEL = "shop-sentinel-0";

    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));
    private final AtomicInteger told = new AtomicInteger();
    private final Set<String> promoted = ConcurrentHashMap.newKeySet();

    @TempDir
    Path directory;

    private final RedisCluster cluster = Specs.sentinel();
    private final ClusterCredentials credentials = new ClusterCredentials(
            "shop", cluster.getMetadata().getUid(), "shop", Optional.empty(), Optional.of(LocalPods.USERS.internal()));

    @Test
    void aPromotedReplicaIsNamed() throws Exception {
        try (LocalPods pods = new LocalPods(directory, cluster)) {
            pods.start(REDIS);
            pods.start(SENTINEL);
            pods.start("shop-1");
            watch(pods);
            try (SentinelListener listener =
                    new SentinelListener(connections, credentials, told::incrementAndGet, promoted::add)) {
                listener.setAddresses(List.of(pods.ip(SENTINEL)));
                awaitSubscribed(pods);
                eventually("the replica can be promoted")
                        .ignoreExceptionsInstanceOf(JedisException.class)
                        .until(() -> {
                            try (Jedis replica = connections.redis(pods.ip("shop-1"), credentials);
                                    Jedis sentinel = connections.sentinel(pods.ip(SENTINEL), credentials)) {
                                replica.replicaof(pods.ip(REDIS), 6379);
                                return "OK".equals(sentinel.sentinelFailover("shop"));
                            }
                        });
                eventually("its address is told")
                        .ignoreExceptionsInstanceOf(JedisException.class)
                        .untilAsserted(() -> {
                            repeatAbortedFailover(pods);
                            assertThat(promoted).containsExactly(pods.ip("shop-1"));
                        });
            }
        }
    }

    @Test
    void aPrimaryThatDiesAndAnotherSentinelThatIsToBeAskedAreHeardOf() throws Exception {
        try (LocalPods pods = new LocalPods(directory, cluster)) {
            pods.start(REDIS);
            pods.start(SENTINEL);
            watch(pods);
            try (SentinelListener listener =
                    new SentinelListener(connections, credentials, told::incrementAndGet, promoted::add)) {
                listener.setAddresses(List.of(pods.ip(SENTINEL)));
                awaitSubscribed(pods);
                awaitUp(pods);

                pods.kill(REDIS);
                eventually("it tells that the primary is down").until(told::get, seen -> seen > 0);

                pods.kill(SENTINEL);
                pods.start(SENTINEL); // on another address, knowing nothing
                listener.setAddresses(List.of(pods.ip(SENTINEL)));
                awaitSubscribed(pods);
                int before = told.get();
                pods.start(REDIS);
                watch(pods);
                awaitUp(pods);
                pods.kill(REDIS);
                eventually("the new one tells, too").until(told::get, seen -> seen > before);
            }
        }
    }

    /** A sentinel aborts a failover if the replica answers late. It rejects the request while one is in progress. */
    private void repeatAbortedFailover(LocalPods pods) {
        try (Jedis sentinel = connections.sentinel(pods.ip(SENTINEL), credentials)) {
            if (sentinel.sentinelGetMasterAddrByName("shop").contains(pods.ip(REDIS))) {
                sentinel.sentinelFailover("shop");
            }
        }
    }

    private void watch(LocalPods pods) {
        eventually("the sentinel watches the primary")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .untilAsserted(() -> {
                    try (Jedis redis = connections.redis(pods.ip(REDIS), credentials);
                            Jedis sentinel = connections.sentinel(pods.ip(SENTINEL), credentials)) {
                        redis.replicaofNoOne();
                        if (sentinel.sentinelMasters().isEmpty()) {
                            sentinel.sentinelMonitor("shop", pods.ip(REDIS), 6379, 1);
                            sentinel.sentinelSet(
                                    "shop",
                                    Map.of(
                                            "down-after-milliseconds", "1000",
                                            "auth-user", Owner.SENTINEL.user(),
                                            "auth-pass",
                                                    LocalPods.USERS.internal().of(Owner.SENTINEL)));
                        }
                        assertThat(sentinel.sentinelMasters()).hasSize(1);
                    }
                });
    }

    private void awaitSubscribed(LocalPods pods) {
        eventually("the operator listens")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> {
                    try (Jedis sentinel = connections.sentinel(pods.ip(SENTINEL), credentials)) {
                        return sentinel.clientList().contains("cmd=subscribe");
                    }
                });
    }

    /** Nothing is told of the death of a primary that was taken for dead before. */
    private void awaitUp(LocalPods pods) {
        eventually("the sentinel takes the primary for alive").untilAsserted(() -> {
            try (Jedis sentinel = connections.sentinel(pods.ip(SENTINEL), credentials)) {
                assertThat(sentinel.sentinelMasters().get(0)).containsEntry("flags", "master");
            }
        });
    }
}
