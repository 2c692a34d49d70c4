package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.cluster;
import static io.redtier.runtime.testing.Documents.document;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import redis.clients.jedis.Jedis;

/** Tests on a Redis Cluster, which is empty before each. */
abstract class OnRedisCluster {
    private static RedisServers servers;
    static RedisClusters nodes;

    @BeforeAll
    static void start() {
        servers = new RedisServers();
        nodes = RedisClusters.start(servers, false);
    }

    @AfterAll
    static void stop() throws IOException {
        servers.close();
    }

    @BeforeEach
    void empty() {
        for (RedisServers.Server primary : nodes.primaries()) {
            try (Jedis redis = primary.connect()) {
                redis.flushAll();
            }
        }
    }

    static Redtier redtier(Map<String, LimitEntry> limits) {
        Redtier redtier = Instances.patient()
                .document(document(cluster(nodes.endpoints()), limits))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }
}
