package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.cluster;
import static io.redtier.runtime.testing.Documents.document;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;

/** Bulk reads and writes on a Redis Cluster. */
@Timeout(300)
class ClusterBulkIT {
    private static final List<String> KEYS =
            IntStream.range(0, 600).mapToObj(Integer::toString).toList();

    private RedisServers servers;
    private RedisClusters nodes;
    private Redtier redtier;
    private Cache<String> products;

    @BeforeEach
    void start() {
        servers = new RedisServers();
        nodes = RedisClusters.start(servers, false);
        redtier = Instances.patient()
                .document(document(cluster(nodes.endpoints()), Map.of()))
                .build();
        Instances.awaitConnected(redtier);
        products = redtier.cache("products", String.class);
    }

    @AfterEach
    void stop() throws IOException {
        redtier.close();
        servers.close();
    }

    private String info(RedisServers.Server node, String section, String name) {
        try (Jedis redis = node.connect()) {
            return redis.info(section)
                    .lines()
                    .filter(line -> line.startsWith(name + ":"))
                    .findFirst()
                    .orElse("");
        }
    }

    /** How often the nodes have read from a client. */
    private long reads() {
        return nodes.primaries().stream()
                .mapToLong(node -> Long.parseLong(
                        info(node, "stats", "total_reads_processed").replaceAll("\\D", "")))
                .sum();
    }

    @Test
    void manyKeysTakeAFewRoundTripsAndAShardThatIsDownCostsOnlyItsOwn() {
        Map<String, String> all = new HashMap<>();
        KEYS.forEach(key -> all.put(key, "product " + key));
        long before = reads();
        assertThat(products.putAll(all)).isTrue();
        assertThat(products.getAll(KEYS, keys -> Map.of()))
                .allSatisfy((key, found) -> assertThat(found).isEqualTo(new Lookup<>("product " + key, Source.HIT)));
        assertThat(products.invalidateAll(KEYS.subList(0, 300))).isTrue();
        assertThat(reads() - before).isLessThan(KEYS.size() / 2);
        products.putAll(all);

        nodes.primaries().get(0).kill();
        Map<String, Lookup<String>> found = products.getAll(KEYS, keys -> {
            assertThat(keys).allMatch(key -> RedisClusters.shardOf("{" + key + "}") == 0);
            Map<String, String> loaded = new HashMap<>();
            keys.forEach(key -> loaded.put(key, "from the origin"));
            return loaded;
        });
        assertThat(found).hasSize(KEYS.size()).allSatisfy((key, lookup) -> assertThat(lookup.source())
                .isEqualTo(RedisClusters.shardOf("{" + key + "}") == 0 ? Source.BYPASS : Source.HIT));
    }

    @Test
    void whatNeedsTwoKeysOfASlotThatMovesWaitsUntilItHasMoved() throws Exception {
        products.put("mover", "old");
        String key = "catalog:products:{mover}";
        RedisServers.Server source = nodes.primaries().get(RedisClusters.shardOf(key));
        RedisServers.Server target = nodes.primaries().get((RedisClusters.shardOf(key) + 1) % 3);
        String slot = RedisClusters.run(source, "KEYSLOT", key);
        RedisClusters.run(target, "SETSLOT", slot, "IMPORTING", RedisClusters.id(source));
        RedisClusters.run(source, "SETSLOT", slot, "MIGRATING", RedisClusters.id(target));
        // The value is there, and there is no lease: the node can't tell whether that has moved.
        CompletableFuture<Boolean> one = CompletableFuture.supplyAsync(
                () -> products.invalidate("mover"), Thread.ofPlatform().daemon()::start);
        CompletableFuture<Boolean> many = CompletableFuture.supplyAsync(
                () -> products.invalidateAll(Set.of("mover")),
                Thread.ofPlatform().daemon()::start);
        eventually("the node can't decide")
                .until(() -> info(source, "errorstats", "errorstat_TRYAGAIN").matches(".*count=\\d{2,}"));
        assertThat(one).isNotDone();
        try (Jedis redis = source.connect()) {
            redis.migrate("127.0.0.1", target.port(), key, 0, 10_000);
        }
        nodes.primaries().forEach(node -> RedisClusters.run(node, "SETSLOT", slot, "NODE", RedisClusters.id(target)));
        assertThat(one.get()).isTrue();
        assertThat(many.get()).isTrue();
        assertThat(products.get("mover", name -> "new")).isEqualTo(new Lookup<>("new", Source.LOADED));
    }
}
