package io.redtier.runtime;

import static io.redtier.runtime.testing.MemoryFaults.reachReserve;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.proxy.CacheLease;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.MemoryFaults;
import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** An explicit put may be the only copy of its value, so it obeys only a reserve that the owner of Redis has chosen. */
@Timeout(180)
class ExplicitPutsIT {
    private static final Session OLD = new Session("a".repeat(200));
    private static final Session NEW = new Session("b".repeat(200));
    private static final Session GROWN = new Session("c".repeat(600));

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final Jedis redis = REDIS.server().connect();

    record Session(String user) {}

    @AfterEach
    void removeLimit() {
        MemoryFaults.reset(redis);
        redis.close();
    }

    private static String policy(String format) {
        return "\"ttl\": \"1h\", \"strategy\": \"WriteThrough\", \"storage\": {\"format\": \"" + format + "\"}";
    }

    private static List<BiPredicate<String, Session>> puts(Redtier redtier) {
        Cache<Session> cache = redtier.cache("products", Session.class);
        return List.of(
                cache::put,
                (key, value) -> cache.putAll(Map.of(key, value)),
                (key, value) -> redtier.asyncCache("products", Session.class)
                        .put(key, value)
                        .toCompletableFuture()
                        .join(),
                (key, value) -> redtier.internals()
                        .cacheSteps("products", Session.class)
                        .put(key, value, Duration.ofHours(1)));
    }

    private static Session stored(Redtier redtier, String key) {
        return redtier.cache("products", Session.class).get(key, same -> null).value();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Json", "Hash"})
    void putsIgnoreTheDefaultReserve(String format) {
        reachReserve(redis);
        try (Redtier redtier = Instances.withProducts(REDIS.server(), policy(format))) {
            for (BiPredicate<String, Session> put : puts(redtier)) {
                redtier.cache("products", Session.class).invalidate("ann");
                for (Session value : List.of(OLD, GROWN)) {
                    assertThat(put.test("ann", value)).isTrue();
                    assertThat(stored(redtier, "ann")).isEqualTo(value);
                }
            }
        }
    }

    @Test
    void anInstanceReportsPutsOnlyUntilItsFirstLoad() {
        try (Redtier redtier = Instances.withProducts(REDIS.server(), policy("Json"))) {
            Cache<Session> cache = redtier.cache("products", Session.class);
            cache.put("ann", OLD);
            eventually().until(this::reportsPutsOnly);
            cache.get("bob", key -> OLD);
            eventually().until(() -> !reportsPutsOnly());
        }
    }

    private boolean reportsPutsOnly() {
        return redis.hvals(KeySchema.reportsKey(Documents.WORKLOAD)).toString().contains("\"putsOnly\":true");
    }

    @Test
    void loadsAndWriteThroughObeyTheDefaultReserve() {
        reachReserve(redis);
        try (Redtier redtier = Instances.withProducts(REDIS.server(), policy("Json"))) {
            Cache<Session> cache = redtier.cache("products", Session.class);
            cache.get("loaded", key -> OLD);
            cache.getAll(List.of("bulk"), keys -> Map.of("bulk", OLD));
            cache.put("written", OLD, (key, value) -> {});
            CacheLease<Session> lease = redtier.internals()
                    .cacheSteps("products", Session.class)
                    .claim("page")
                    .lease();
            assertThat(lease.storeAt("variant", OLD, Duration.ofHours(1))).isFalse();
            lease.release();
            assertThat(redis.keys("catalog:products:{*}")).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Json", "Hash"})
    void atAChosenReserveAPutOnlyReplacesAValueThatHasNotGrown(String format) {
        reachReserve(redis);
        try (Redtier redtier = Instances.withReserve(REDIS.server(), policy(format), 10);
                Redtier unbounded = Instances.withReserve(REDIS.server(), policy(format), 0)) {
            for (BiPredicate<String, Session> put : puts(redtier)) {
                unbounded.cache("products", Session.class).put("ann", OLD);
                assertThat(put.test("bob", OLD)).isFalse();
                assertThat(put.test("ann", NEW)).isTrue();
                assertThat(stored(redtier, "ann")).isEqualTo(NEW);
                assertThat(put.test("ann", GROWN)).isFalse();
                assertThat(redis.keys("catalog:products:{*}")).isEmpty();
            }
        }
    }
}
