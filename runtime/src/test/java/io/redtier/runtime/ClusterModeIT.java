package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.cluster;
import static io.redtier.runtime.testing.Documents.document;
import static io.redtier.runtime.testing.Documents.limit;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.testing.Crowd;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.runtime.testing.TaggedCaches;
import io.redtier.testredis.RedisServers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Everything on a Redis Cluster: the keys of one subject share a slot, those of a policy do not. */
@Timeout(300)
class ClusterModeIT extends OnRedisCluster {
    private static final Rate RATE = new Rate(40, Duration.ofDays(1), null);

    @Test
    void noReadIsOlderThanAnInvalidatedTag() {
        TagHistories.check(nodes.primaries(), TaggedCaches.TAGS, true);
    }

    @Test
    void cachesLocksAndDataAreSpreadOverAllShards() {
        try (Redtier redtier = redtier(Map.of())) {
            Cache<String> cache = redtier.cache("products", String.class);
            Lock lock = redtier.lock("payment");
            RedisData data = redtier.redis();
            List<Integer> callers = Crowd.of(16, caller -> {
                        for (int i = 0; i < 20; i++) {
                            String key = "spread-" + caller + "-" + i;
                            assertThat(cache.get(key, name -> "value of " + name)
                                            .source())
                                    .isEqualTo(Lookup.Source.LOADED);
                            assertThat(cache.get(key, name -> "not asked").value())
                                    .isEqualTo("value of " + key);
                            try (LockHandle handle = lock.tryAcquire(key).orElseThrow()) {
                                assertThat(handle.fencingToken()).isPresent();
                                assertThat(lock.tryAcquire(key)).isEmpty();
                            }
                            assertThat(data.counter("count-" + caller).add(2)).isEqualTo(2L * (i + 1));
                            assertThat(data.list("list-" + key).pushHead("x", 3))
                                    .isEqualTo(1);
                            assertThat(data.sortedSet("board").add(key, i)).isTrue();
                        }
                        return caller;
                    })
                    .results();
            assertThat(callers).hasSize(16);
            assertThat(data.sortedSet("board").size()).isEqualTo(320);
            List<String> feeds =
                    IntStream.range(0, 40).mapToObj(i -> "feed-" + i).toList();
            feeds.forEach(feed -> data.sortedSet(feed).add("old", 1));
            assertThat(data.addToExisting(feeds, "new", 2, 1)).isEqualTo(40);
            assertThat(feeds).allMatch(feed -> data.sortedSet(feed).size() == 1);
        }
        for (RedisServers.Server primary : nodes.primaries()) {
            try (Jedis redis = primary.connect()) {
                assertThat(redis.keys("catalog:products:{spread-*").size()).isBetween(60, 160);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"}", "}x", "{}", "{a}b", "a}b{c", "%7Dx", "%257Dx", "a b", "한국"})
    void aKeyWithBracesKeepsItsValueLeaseAndFenceInOneSlot(String key) {
        try (Redtier redtier = redtier(Map.of("l", limit("l", Algorithm.TokenBucket, RATE)))) {
            Cache<String> cache = redtier.cache("products", String.class);
            assertThat(cache.get(key, name -> "value of " + name).source()).isEqualTo(Lookup.Source.LOADED);
            assertThat(cache.get(key, name -> "not asked").value()).isEqualTo("value of " + key);
            assertThat(cache.invalidate(key)).isTrue();
            try (LockHandle handle = redtier.lock("payment").tryAcquire(key).orElseThrow()) {
                assertThat(handle.isHeld()).isTrue();
            }
            assertThat(redtier.limiter().check("l", key, 1).degraded()).isFalse();
        }
    }

    @Test
    void aNewDocumentIsReadFromTheCluster() {
        try (Redtier redtier = redtier(Map.of())) {
            PolicyDocument next = document(
                            cluster(nodes.endpoints()), Map.of("new", limit("new", Algorithm.TokenBucket, RATE)))
                    .withGeneration(2);
            String key = KeySchema.policyKey(Documents.WORKLOAD);
            RedisServers.Server owner = nodes.primaries().get(RedisClusters.shardOf(key));
            try (Jedis redis = owner.connect()) {
                redis.set(key.getBytes(StandardCharsets.UTF_8), PolicyDocuments.write(next));
                redis.publish(KeySchema.policyChannel(Documents.WORKLOAD), "2");
            }
            eventually("the document is taken").until(redtier::generation, actual -> actual == 2);
            assertThat(redtier.limiter().check("new", "alice", 1).degraded()).isFalse();
        }
    }

    @Test
    void valuesAreFoundTogetherWhereverTheyLie() {
        try (Redtier redtier = redtier(Map.of())) {
            Cache<String> cache = redtier.cache("products", String.class);
            CacheSteps<String> steps = redtier.internals().cacheSteps("products", String.class);
            List<String> keys = IntStream.range(0, 40).mapToObj(i -> "key-" + i).toList();
            keys.subList(0, 30).forEach(key -> cache.get(key, name -> "value of " + name));
            cache.put("key-5", "x".repeat(200));
            List<CacheSteps.Read<String>> found = steps.findAll(keys, 100, false);
            for (int i = 0; i < keys.size(); i++) {
                CacheSteps.Read<String> read = found.get(i);
                assertThat(read.complete()).as(keys.get(i)).isEqualTo(i != 5);
                assertThat(read.found() == null ? null : read.found().value())
                        .isEqualTo(i == 5 || i >= 30 ? null : "value of " + keys.get(i));
            }
            assertThat(steps.size("key-5")).isGreaterThan(200);
            assertThat(steps.size("key-35")).isZero();
        }
    }
}
