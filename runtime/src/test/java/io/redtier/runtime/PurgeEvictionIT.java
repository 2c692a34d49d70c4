package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.MemoryFaults;
import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/** Redis evicts both keys of a cache's generation. */
@Timeout(300)
class PurgeEvictionIT {
    private static final String GENERATION = KeySchema.generationKey("catalog:", "products");

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final String COPY = KeySchema.generationCopyKey("catalog:", "products");
    private static final String TTL = "\"ttl\": \"1h\"";
    private static final String TAGS = TTL + ", \"tags\": {}";

    @AfterEach
    void resetMemory() {
        try (Jedis redis = REDIS.server().connect()) {
            MemoryFaults.reset(redis);
        }
    }

    /** Uses an instance that exits afterwards, so that it restores nothing. */
    private static void once(String fields, Consumer<Cache<String>> action) {
        try (Redtier redtier = Instances.withProducts(REDIS.server(), fields)) {
            action.accept(redtier.cache("products", String.class));
        }
    }

    enum Meanwhile {
        NOTHING,
        AN_INSTANCE_STARTS,
        A_TAG_IS_INVALIDATED
    }

    @ParameterizedTest
    @CsvSource({"NOTHING, false", "NOTHING, true", "AN_INSTANCE_STARTS, false", "A_TAG_IS_INVALIDATED, false"})
    void aPurgeThatNoInstanceHasSeenSurvives(Meanwhile meanwhile, boolean purgedBefore) throws InterruptedException {
        try (Redtier reader = Instances.withProducts(REDIS.server(), TAGS);
                Jedis redis = REDIS.server().connect()) {
            MemoryFaults.allowEviction(redis);
            Cache<String> cache = reader.cache("products", String.class);
            if (purgedBefore) {
                cache.invalidateAll();
            }
            cache.put("42", "old");
            eventually().until(() -> redis.exists(GENERATION));
            once(TAGS, Cache::invalidateAll);
            redis.del(GENERATION, COPY);
            switch (meanwhile) {
                case AN_INSTANCE_STARTS ->
                    once(TAGS, other -> eventually()
                            .until(() -> other.get("none", key -> null).value() == null && redis.exists(GENERATION)));
                case A_TAG_IS_INVALIDATED -> once(TAGS, other -> other.invalidateTags(List.of("other")));
                case NOTHING -> {}
            }
            Thread.sleep(1010);
            assertThat(cache.get("42", key -> "new").value()).isEqualTo("new");
            assertThat(cache.get("42", key -> "newer").value()).isEqualTo("new");
        }
    }

    @Test
    void neitherValuesWithoutAGenerationNorTheLossOfOneKeyCauseAPurge() throws InterruptedException {
        once(TTL, cache -> cache.put("42", "old"));
        try (Redtier reader = Instances.withProducts(REDIS.server(), TTL);
                Jedis redis = REDIS.server().connect()) {
            assertThat(redis.exists(GENERATION, COPY)).isZero();
            MemoryFaults.allowEviction(redis);
            Cache<String> cache = reader.cache("products", String.class);
            assertThat(cache.get("42", key -> "new").value()).isEqualTo("old");
            eventually().until(() -> redis.exists(GENERATION));
            redis.del(GENERATION);
            Thread.sleep(1010);
            // The hit does not wait for the repair.
            redis.clientPause(60_000, ClientPauseMode.WRITE);
            try {
                assertThat(CompletableFuture.supplyAsync(
                                () -> cache.get("42", key -> "new").value(),
                                Thread.ofPlatform().daemon()::start))
                        .succeedsWithin(Duration.ofSeconds(3))
                        .isEqualTo("old");
            } finally {
                redis.clientUnpause();
            }
            eventually().until(() -> redis.exists(GENERATION, COPY), actual -> actual == 2);
        }
    }

    @Test
    void withLfuTheKeysRankAboveOrdinaryValues() {
        try (Redtier reader = Instances.withProducts(REDIS.server(), TTL);
                Jedis redis = REDIS.server().connect()) {
            MemoryFaults.allowEviction(redis);
            redis.configSet("maxmemory-policy", "allkeys-lfu");
            reader.cache("products", String.class).get("42", key -> "value");
            eventually().until(() -> redis.exists(GENERATION));
            // A new key starts at 5.
            assertThat(List.of(GENERATION, COPY)).allMatch(key -> redis.objectFreq(key) > 8);
        }
    }

    @Test
    void aCacheThatHoldsTheOnlyCopyIsNotPurgedOnSuspicion() throws InterruptedException {
        try (Redtier reader =
                        Instances.withProducts(REDIS.server(), TTL + ", \"onRedisFailure\": {\"mode\": \"Fail\"}");
                Jedis redis = REDIS.server().connect()) {
            MemoryFaults.allowEviction(redis);
            Cache<String> cache = reader.cache("products", String.class);
            cache.invalidateAll();
            cache.put("42", "only copy");
            redis.del(GENERATION, COPY);
            Thread.sleep(1010);
            assertThat(cache.get("42", key -> null).value()).isEqualTo("only copy");
        }
    }

    @Test
    void anInstanceThatRestoresAnOlderGenerationDoesNotUndoAPurge() {
        try (Redtier one = Instances.withProducts(REDIS.server(), "\"ttl\": \"1h\"");
                Redtier other = Instances.withProducts(REDIS.server(), "\"ttl\": \"1h\"");
                Jedis redis = REDIS.server().connect()) {
            Cache<String> purging = one.cache("products", String.class);
            Cache<String> behind = other.cache("products", String.class);
            behind.invalidateAll();
            behind.put("42", "old");
            purging.invalidateAll();
            redis.del(GENERATION, KeySchema.generationCopyKey("catalog:", "products"));
            eventually().until(() -> behind.get("none", key -> null).value() == null && redis.exists(GENERATION));

            purging.get("none", key -> null);
            eventually().until(() -> behind.get("42", key -> "new").value(), "new"::equals);
        }
    }
}
