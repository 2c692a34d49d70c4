package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.testredis.RedisServers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/** A shard is removed while instances make no calls, so that no redirection updates their slot maps. */
class RemovedShardIT {
    private static final String DOCUMENT = """
            {"schemaVersion": 1, "generation": 1,
             "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
             "clusters": {"shop/shop": {"mode": "Cluster", "endpoints": ["ENDPOINT"]}},
             "caches": {"products": {"cluster": "shop/shop", "policy": "shop/catalog", "keyPrefix": "catalog:",
                                     "ttl": "1h", "onRedisFailure": {"mode": "Fail"}}},
             "limits": {"orders": {"cluster": "shop/shop", "policy": "shop/limits", "keyPrefix": "rl:orders:",
                                   "algorithm": "SlidingWindowLog", "rate": {"limit": 10, "window": "1h"},
                                   "key": [{"from": "ClientIp"}]}}}
            """;

    private static final List<String> KEYS =
            IntStream.range(0, 30).mapToObj(i -> "key-" + i).toList();

    @Test
    void theFirstCallsOfAnIdleInstanceReachTheNewOwner() throws Exception {
        try (RedisServers servers = new RedisServers()) {
            RedisClusters cluster = RedisClusters.start(servers, false);
            try (Redtier single = start(cluster);
                    Redtier bulk = start(cluster);
                    Redtier limited = start(cluster);
                    Redtier reader = start(cluster)) {
                Runnable calls = () -> assertAll(
                        () -> assertThat(KEYS).noneMatch(key -> limited.limiter()
                                .check("orders", key, 1)
                                .degraded()),
                        () -> assertThat(KEYS).allMatch(key -> products(single)
                                .get(key, same -> same)
                                .value()
                                .equals(key)),
                        () -> assertThat(products(reader).getAll(KEYS, missing -> Map.of()))
                                .hasSameSizeAs(KEYS),
                        () -> assertThat(products(bulk).invalidateAll(KEYS)).isTrue());
                calls.run();
                long lastCall = System.nanoTime();

                giveAwayLastShard(cluster);
                eventually("the instances are idle")
                        .until(() -> System.nanoTime() - lastCall
                                > Duration.ofSeconds(1).toNanos());
                cluster.primaries().get(2).kill();

                calls.run();
            }
        }
    }

    private static Cache<String> products(Redtier redtier) {
        return redtier.cache("products", String.class);
    }

    private static void giveAwayLastShard(RedisClusters cluster) {
        RedisServers.Server heir = cluster.primaries().get(0);
        try (Jedis redis = heir.connect();
                var transaction = redis.multi()) {
            transaction.sendCommand(Protocol.Command.CLUSTER, "DELSLOTSRANGE", "10923", "16383");
            transaction.sendCommand(Protocol.Command.CLUSTER, "ADDSLOTSRANGE", "10923", "16383");
            transaction.sendCommand(Protocol.Command.CLUSTER, "BUMPEPOCH");
            transaction.exec();
        }
        eventually("all Redis nodes know the new owner").until(() -> cluster.nodes().stream()
                .allMatch(node -> RedisClusters.run(node, "INFO").contains("cluster_size:2")));
    }

    private static Redtier start(RedisClusters cluster) {
        String document = DOCUMENT.replace("ENDPOINT", cluster.endpoints().get(0));
        Redtier redtier = Instances.patient()
                .document(PolicyDocuments.read(document.getBytes(StandardCharsets.UTF_8)))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }
}
