package io.redtier.runtime;

import static io.redtier.runtime.testing.MemoryFaults.limit;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.LuaSources;
import io.redtier.runtime.testing.OneRedis;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Far above {@code maxmemory}, nothing is added or grows, while invalidations, renewals and releases work. */
@Timeout(300)
class FullRedisIT {
    private static final String VALUE = "catalog:products:{42}";
    private static final String FAIL = ", \"onRedisFailure\": {\"mode\": \"Fail\"}";
    private static final Product OLD = new Product("old");
    private static final Product NEW = new Product("new".repeat(100));

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final Jedis redis = REDIS.server().connect();

    @AfterEach
    void removeLimit() {
        limit(redis, 0);
        redis.configSet("maxmemory-policy", "noeviction");
        redis.close();
    }

    record Product(String name) {}

    private static Redtier instance(String format, String more) {
        return Instances.withProducts(
                REDIS.server(),
                "\"ttl\": \"1h\", \"strategy\": \"WriteThrough\", \"storage\": {\"format\": \"" + format + "\"}"
                        + more);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Json", "Hash"})
    void aRefusedPutRemovesTheOldValue(String format) {
        try (Redtier redtier = instance(format, "")) {
            Cache<Product> cache = redtier.cache("products", Product.class);
            for (Runnable put : List.<Runnable>of(
                    () -> assertThat(cache.put("42", NEW)).isFalse(),
                    () -> assertThat(cache.putAll(Map.of("42", NEW, "43", NEW))).isFalse(),
                    () -> assertThat(cache.put("42", NEW, (key, value) -> {})).isTrue(),
                    () -> assertThat(redtier.asyncCache("products", Product.class)
                                    .put("42", NEW)
                                    .toCompletableFuture()
                                    .join())
                            .isFalse())) {
                limit(redis, 0);
                eventually().until(() -> cache.put("42", OLD));
                limit(redis, 1);
                put.run();
                assertThat(redis.keys("catalog:products:*")).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Json", "Hash"})
    void aLoadThatEndsOnAFullRedisLeavesNeitherValueNorLease(String format) {
        try (Redtier redtier = instance(format, "")) {
            Lookup<Product> found = redtier.cache("products", Product.class).get("42", key -> {
                limit(redis, 1);
                return NEW;
            });
            assertThat(found.value()).isEqualTo(NEW);
            assertThat(redis.keys("catalog:products:*")).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Json", "Hash"})
    void aFailCacheThrowsAndKeepsItsValueUnlessTheOriginHasChanged(String format) {
        try (Redtier redtier = instance(format, FAIL)) {
            Cache<Product> cache = redtier.cache("products", Product.class);
            AtomicInteger writes = new AtomicInteger();
            cache.put("42", OLD);
            limit(redis, 1);
            for (Runnable put : List.<Runnable>of(
                    () -> cache.put("42", NEW),
                    () -> cache.putAll(Map.of("42", NEW)),
                    () -> cache.put("42", NEW, (key, value) -> writes.incrementAndGet()))) {
                assertThatThrownBy(put::run)
                        .isInstanceOf(RedisUnavailableException.class)
                        .hasMessageContaining("OOM");
                assertThat(cache.get("42", key -> null).value()).isEqualTo(OLD);
            }
            assertThat(writes).hasValue(0);

            limit(redis, 0);
            assertThatThrownBy(() -> cache.put("42", NEW, (key, value) -> limit(redis, 1)))
                    .hasMessageContaining("the origin was written");
            assertThat(redis.keys(VALUE + "*")).isEmpty();
        }
    }

    @Test
    void writeBehindThrowsAndKeepsTheEarlierChange() {
        try (Redtier redtier =
                Instances.withProducts(REDIS.server(), "\"ttl\": \"1h\", \"strategy\": \"WriteBehind\"")) {
            Cache<Product> cache = redtier.cache("products", Product.class);
            cache.put("42", OLD);
            limit(redis, 1);
            assertThatThrownBy(() -> cache.put("42", NEW)).isInstanceOf(RedisUnavailableException.class);
            assertThat(cache.get("42", key -> null).value()).isEqualTo(OLD);
        }
    }

    /** Each script runs after a command that has created what it renews or releases. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cache_unblock | 'SET', 'a', 'w0:me,other', 'PX', 90000 | a   | me
            cache_lease   | 'SET', 'a', 'lme'                      | b a | lme 90000 1 s 0 100
            lock_tick     | 'SET', 'a', 'me'                       | a   | me 90000 0
            permits       | 'ZADD', 'a', 1, '7'                    | a   | 7 90000
            instances     | 'ZADD', 'a', redis.call('TIME')[1] .. '000', 'me' | a b | me 90000 {} id
            """, quoteCharacter = '`')
    void renewalsAndReleasesWork(String script, String command, String keys, String arguments) {
        redis.eval("redis.call(" + command + ")");
        limit(redis, 1);
        redis.eval(LuaSources.of(script), List.of(keys.split(" ")), List.of(arguments.split(" ")));
        assertThat(redis.pttl("a")).isBetween(1L, 90_000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"FixedWindow", "TokenBucket", "SlidingWindowCounter", "SlidingWindowLog"})
    void aCountIsRefunded(String algorithm) {
        try (Redtier redtier =
                limits("{'api': {'algorithm': '" + algorithm + "', 'rate': {'limit': 2, 'window': '24h'}}}")) {
            redtier.limiter().check("api", "ann", 1);
            Decision counted = redtier.limiter().check("api", "ann", 1);
            limit(redis, 1);
            assertThat(redtier.limiter().refund(counted)).isTrue();
            limit(redis, 0);
            assertThat(redtier.limiter().check("api", "ann", 1).allowed()).isTrue();
            assertThat(redtier.limiter().check("api", "ann", 1).allowed()).isFalse();
        }
    }

    @Test
    void aPermitDoesNotLetNewCountersPastMaxmemory() {
        try (Redtier redtier = limits("""
                {'a': {'algorithm': 'Concurrency', 'rate': {'limit': 2}, 'lease': '1h'},
                 'b': {'algorithm': 'FixedWindow', 'rate': {'limit': 2, 'window': '1h'}}}""")) {
            RequestAttributes.Builder request =
                    RequestAttributes.builder().method("GET").path("/");
            redtier.limiter()
                    .withPermits()
                    .check(request.header("X-User-Id", "ann").build());
            limit(redis, 1);
            redtier.limiter()
                    .withPermits()
                    .check(RequestAttributes.builder()
                            .method("GET")
                            .path("/")
                            .header("X-User-Id", "bob")
                            .build());
            assertThat(redis.keys("rl:*")).hasSize(2);
        }
    }

    private static Redtier limits(String limits) {
        Redtier redtier = Instances.patient()
                .document(Documents.document(Documents.standalone(REDIS.server().address()), Documents.limits(limits)))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }
}
