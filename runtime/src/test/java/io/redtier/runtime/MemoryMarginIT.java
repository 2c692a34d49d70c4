package io.redtier.runtime;

import static io.redtier.runtime.testing.MemoryFaults.limit;
import static io.redtier.runtime.testing.MemoryFaults.used;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.LuaSources;
import io.redtier.runtime.testing.MemoryFaults;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.RedisServers;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Limits and locks work up to 105% of {@code maxmemory}, and a put replaces a value that has not grown. */
@Timeout(300)
class MemoryMarginIT {
    private static final String DAILY = "'rate': {'limit': 5, 'window': '24h'}";
    private static final String FIXED = "{'a': {'algorithm': 'FixedWindow', " + DAILY + "}}";
    private static final int WITHIN = 101;
    private static final int BEYOND = 106;

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private RedisServers.Server server = REDIS.server();
    private Jedis redis = server.connect();

    record Session(String user) {}

    @AfterEach
    void reset() {
        MemoryFaults.reset(redis);
        redis.aclSetUser("default", "+info");
        redis.close();
    }

    static Stream<String> limits() {
        return Stream.of(
                        "'FixedWindow', " + DAILY,
                        "'SlidingWindowCounter', " + DAILY,
                        "'SlidingWindowLog', " + DAILY,
                        "'TokenBucket', " + DAILY,
                        "'LeakyBucket', " + DAILY,
                        "'CalendarWindow', 'rate': {'limit': 5}, 'calendar': {'period': 'Month'}",
                        "'FixedWindow', 'when': {'statuses': [401]}, " + DAILY,
                        "'Concurrency', 'rate': {'limit': 5}, 'lease': '1h'",
                        "'Concurrency', 'rate': {'limit': 9}, 'lease': '1h'}, 'b': {'algorithm': 'FixedWindow', "
                                + DAILY)
                .map(limit -> "{'a': {'algorithm': " + limit + "}}");
    }

    @ParameterizedTest
    @MethodSource("limits")
    void aLimitCountsNewSubjects(String limits) {
        fill(WITHIN);
        try (Redtier redtier = start(limits)) {
            RateLimiter limiter = redtier.limiter().withPermits();

            assertThat(IntStream.range(0, 20).mapToObj(i -> limiter.check(request("ann"))))
                    .filteredOn(Decision::allowed)
                    .hasSize(5);
            assertThat(limiter.checkAll(Collections.nCopies(20, request("bob"))))
                    .filteredOn(Decision::allowed)
                    .hasSize(5);
        }
    }

    @Test
    void aLockIsTakenWithRisingTokens() {
        fill(WITHIN);
        try (Redtier redtier = start(FIXED)) {
            long first;
            try (LockHandle lock = redtier.lock("payment").acquire("7")) {
                first = lock.fencingToken().orElseThrow();
            }
            try (LockHandle lock = redtier.lock("payment").acquire("7")) {
                assertThat(lock.fencingToken().orElseThrow()).isGreaterThan(first);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lock_acquire | a   | me 90000
            lock_tick    | a   | me 90000 0
            tickets      | a b | 90000 ann receipt
            probe        | a   | 90000
            """)
    void aScriptCreatesItsKeyOnlyWithinTheMargin(String script, String keys, String arguments) {
        Runnable call = () ->
                redis.eval(LuaSources.of("memory", script), List.of(keys.split(" ")), List.of(arguments.split(" ")));
        fill(BEYOND);
        assertThatThrownBy(call::run).hasMessageContaining("OOM");
        fill(WITHIN);
        call.run();
        assertThat(redis.pttl("a")).isBetween(1L, 90_000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"beyond the margin", "INFO is denied", "Redis evicts"})
    void withoutAMarginALimitFollowsOnRedisFailure(String cause) {
        try (Redtier redtier = start(FIXED)) {
            fill(cause.equals("beyond the margin") ? BEYOND : WITHIN);
            if (cause.equals("INFO is denied")) {
                redis.aclSetUser("default", "-info");
            } else if (cause.equals("Redis evicts")) {
                redis.configSet("maxmemory-policy", "volatile-lru");
            }

            assertThat(redtier.limiter().check(request("ann")).degraded()).isTrue();
            assertThatThrownBy(() -> redtier.lock("payment").tryAcquire("7")).hasMessageContaining("OOM");
            assertThat(redis.keys("rl:*")).isEmpty();
        }
    }

    @Test
    void aRedisWithRoomRunsOnlyTheWrite() {
        redis.configResetStat();

        redis.eval(LuaSources.of("memory", "probe"), List.of("a"), List.of("90000"));

        assertThat(redis.info("commandstats").lines().filter(line -> line.startsWith("cmdstat_")))
                .map(line -> line.substring("cmdstat_".length(), line.indexOf(',')))
                .containsOnly("config|resetstat:calls=1", "eval:calls=1", "set:calls=1");
    }

    @ParameterizedTest
    @CsvSource({"Json, Bypass", "Json, Fail", "Hash, Bypass", "Hash, Fail"})
    void aPutReplacesAValueThatHasNotGrown(String format, String mode) {
        try (Redtier redtier = Instances.withProducts(server, """
                "ttl": "1h", "storage": {"format": "%s"}, "onRedisFailure": {"mode": "%s"}""".formatted(format, mode))) {
            Cache<Session> cache = redtier.cache("products", Session.class);
            cache.put("ann", new Session("a"));

            fill(WITHIN);
            assertThat(cache.put("ann", new Session("bb"))).isTrue();
            fill(BEYOND);
            assertThat(cache.putAll(Map.of("ann", new Session("cc")))).isTrue();
            redis.aclSetUser("default", "-info");
            assertThat(cache.put("ann", new Session("dd"))).isTrue();
            assertThat(cache.get("ann", key -> null).value()).isEqualTo(new Session("dd"));
        }
    }

    @ParameterizedTest
    @CsvSource({WITHIN + ", 500", BEYOND + ", 2"})
    void anOnlyCopyThatHasGrownFailsAndKeepsItsValue(int percent, int length) {
        try (Redtier redtier =
                Instances.withProducts(server, "\"ttl\": \"1h\", \"onRedisFailure\": {\"mode\": \"Fail\"}")) {
            Cache<Session> cache = redtier.cache("products", Session.class);
            cache.put("ann", new Session("a"));
            fill(percent);

            for (String key : List.of("ann", "bob")) {
                assertThatThrownBy(() -> cache.put(key, new Session("b".repeat(length))))
                        .hasMessageContaining("OOM");
            }
            assertThat(cache.get("ann", key -> null).value()).isEqualTo(new Session("a"));
        }
    }

    @Test
    @NeedsServers
    void otherServersHaveTheMargin() {
        for (String program : RedisServers.others()) {
            redis.close();
            server = REDIS.servers().primaryOf(program);
            redis = server.connect();
            for (String limits : limits().toList()) {
                redis.keys("rl:*").forEach(redis::del);
                aLimitCountsNewSubjects(limits);
            }
            aLockIsTakenWithRisingTokens();
            redis.keys("rl:*").forEach(redis::del);
            withoutAMarginALimitFollowsOnRedisFailure("beyond the margin");
            limit(redis, 0);
            aPutReplacesAValueThatHasNotGrown("Hash", "Fail");
        }
    }

    /** Sets a maxmemory of which Redis uses this percentage. 1% is more than the buffers of clients need. */
    private void fill(int percent) {
        limit(redis, 0);
        redis.setrange("ballast", 100 << 20, "x");
        limit(redis, used(redis) * 100 / percent);
    }

    private Redtier start(String limits) {
        Redtier redtier = Instances.patient()
                .document(Documents.document(Documents.standalone(server.address()), Documents.limits(limits)))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    private static RequestAttributes request(String user) {
        return RequestAttributes.builder()
                .method("GET")
                .path("/")
                .header("X-User-Id", user)
                .build();
    }
}
