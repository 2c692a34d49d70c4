package io.redtier.runtime;

import static io.redtier.runtime.testing.TaggedCaches.TAGS;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.TaggedCaches;
import io.redtier.testredis.RedisServers;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** An invalidated tag stays invalidated: during a load, when Redis loses the log, and when tags are enabled or disabled. */
@Timeout(300)
class CacheTagGuaranteesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static Redtier instance(String fields) {
        return TaggedCaches.instance(REDIS.server(), fields);
    }

    /** Each value has its key as its tag. */
    private static Cache<String> products(Redtier redtier) {
        return redtier.cache("products", String.class).taggedBy((key, value) -> List.of(key));
    }

    private static String read(Redtier redtier, String key) {
        return products(redtier).get(key, same -> "new").value();
    }

    @Test
    void aValueWhoseTagIsInvalidatedDuringItsLoadIsNotServed() {
        try (Redtier one = instance(TAGS);
                Redtier other = instance(TAGS)) {
            for (String key : List.of("a", "b")) {
                products(one).get(key, same -> {
                    products(other).invalidateTags("a");
                    return "old";
                });
            }
            assertThat(products(other).get("a", key -> "new")).isEqualTo(new Lookup<>("new", Source.LOADED));
            assertThat(read(other, "b")).isEqualTo("old");
        }
    }

    @Test
    void evictingTheLogRevivesNothing() {
        try (Redtier one = instance(TAGS);
                Jedis redis = REDIS.server().connect()) {
            products(one).put("a", "old");
            products(one).invalidateTags("a");
            assertThat(redis.pttl(TaggedCaches.LOG)).isPositive();
            redis.del(TaggedCaches.LOG);
            try (Redtier started = instance(TAGS)) {
                assertThat(read(started, "a")).isEqualTo("new");
                assertThat(products(started).get("a", key -> "never").source()).isEqualTo(Source.HIT);
            }
        }
    }

    @Test
    void theLogIsBoundedAndWhatItDropsStaysInvalid() {
        try (Redtier one = instance(TAGS);
                Jedis redis = REDIS.server().connect()) {
            products(one).put("a", "old");
            products(one).invalidateTags("a");
            products(one).invalidateTags(numbered(0, 10));
            products(one).put("b", "old");
            products(one).put("t50009", "old");
            products(one).invalidateTags(numbered(10, 50_010));
            assertThat(redis.zcard(TaggedCaches.LOG)).isEqualTo(50_001);
            try (Redtier started = instance(TAGS)) {
                assertThat(read(started, "a")).isEqualTo("new");
                assertThat(read(started, "t50009")).as("on the last page").isEqualTo("new");
                assertThat(read(started, "b")).as("the log still covers it").isEqualTo("old");
            }
        }
    }

    private static List<String> numbered(int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> "t" + i).toList();
    }

    @Test
    void anInvalidationThatAFailoverLosesIsRestoredForAllInstances() {
        RedisServers.Server primary = REDIS.servers().primary();
        RedisServers.Server replica = REDIS.servers().replicaOf(primary);
        try (Redtier one = TaggedCaches.instance(primary, TAGS);
                Jedis old = primary.connect();
                Jedis promoted = replica.connect()) {
            products(one).put("a", "old");
            eventually().until(() -> promoted.exists("catalog:products:{a}"));
            promoted.replicaofNoOne();
            products(one).invalidateTags("a");
            try (Redtier other = TaggedCaches.instance(replica, TAGS)) {
                assertThat(read(other, "a"))
                        .as("the new primary lacks the invalidation")
                        .isEqualTo("old");
                // The new log is now ahead of the lost one.
                products(other).invalidateTags("unrelated");
                // Gives the first instance the new primary's data at the address that it knows.
                old.replicaof("127.0.0.1", replica.port());
                eventually().until(() -> old.info("replication"), actual -> actual.contains("link_status:up"));
                old.replicaofNoOne();
            }
            double floor = old.zscore(TaggedCaches.LOG, "@floor");
            eventually().until(() -> {
                products(one).get("traffic", key -> "any");
                return old.zscore(TaggedCaches.LOG, "@floor") != floor;
            });
            try (Redtier started = TaggedCaches.instance(primary, TAGS)) {
                assertThat(read(started, "a")).isEqualTo("new");
            }
        }
    }

    @Test
    void aReplicaServesNoInvalidatedValue() {
        RedisServers.Server primary = REDIS.servers().primary();
        REDIS.servers().replicaOf(primary);
        MeterRegistry meters = new SimpleMeterRegistry();
        try (Redtier one = Instances.patient()
                .meterRegistry(meters)
                .document(TaggedCaches.document(List.of(primary.address()), TAGS + ", \"readFrom\": \"PreferReplica\""))
                .build()) {
            Instances.awaitConnected(one);
            products(one).put("a", "old");
            eventually().until(() -> read(one, "a").equals("old") && Instances.readsOf(meters, "replica") > 0);
            products(one).invalidateTags("a");
            assertThat(read(one, "a")).isEqualTo("new");
        }
    }

    @Test
    void aValueFromBeforeTagsWereEnabledStaysInvalidWhenTheyAreDisabled() {
        try (Redtier before = instance("\"ttl\": \"1h\"")) {
            before.cache("products", String.class).put("a", "old");
        }
        try (Redtier enabled = instance(TAGS)) {
            products(enabled).invalidateTags("a");
        }
        try (Redtier disabled = instance("\"ttl\": \"1h\"")) {
            assertThat(disabled.cache("products", String.class)
                            .get("a", key -> "new")
                            .value())
                    .isEqualTo("new");
        }
    }

    /** An instance that has yet to load the policy with tags compares only generations. */
    @Test
    void readersWithoutTagsLoseTheirOwnValuesAndCanStillInvalidateAll() {
        try (Redtier current = instance(TAGS);
                Redtier older = instance("\"ttl\": \"1h\"")) {
            Cache<String> untagged = older.cache("products", String.class);
            products(current).put("a", "tagged");
            assertThat(untagged.get("a", key -> "untagged").value()).isEqualTo("untagged");
            assertThat(read(current, "a")).as("its tags are unknown").isEqualTo("new");

            untagged.put("b", "old");
            products(current).put("kept", "old");
            products(current).invalidateTags("b");
            eventually().until(() -> untagged.get("b", key -> "new").value(), "new"::equals);
            try (Redtier started = instance(TAGS)) {
                assertThat(read(started, "b")).isEqualTo("new");
                assertThat(read(started, "kept")).isEqualTo("old");
            }

            untagged.invalidateAll();
            products(current).invalidateTags("unrelated");
            try (Redtier started = instance(TAGS)) {
                assertThat(read(started, "kept")).isEqualTo("new");
            }
        }
    }
}
