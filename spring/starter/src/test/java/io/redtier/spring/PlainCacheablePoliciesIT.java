package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.testing.OneRedis;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import redis.clients.jedis.Jedis;

/** Stale values, early refreshes and leases of methods without {@code sync}. */
@Timeout(300)
class PlainCacheablePoliciesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static ConfigurableApplicationContext app;
    private final Prices prices = app.getBean(Prices.class);

    static class Prices {
        @Cacheable(cacheNames = "a", key = "#key")
        public String plain(String key, Callable<String> origin) throws Exception {
            return origin.call();
        }

        @Cacheable(cacheNames = "stale", key = "#key", unless = "#result == 'private'")
        public Optional<String> stale(String key, Callable<String> origin) throws Exception {
            return Optional.of(origin.call());
        }

        @Cacheable(cacheNames = "stale", key = "#key", sync = true)
        public String synced(String key, Callable<String> origin) throws Exception {
            return origin.call();
        }

        @Cacheable(cacheNames = "ahead", key = "#key")
        public String ahead(String key, Callable<String> origin) throws Exception {
            return origin.call();
        }
    }

    @BeforeAll
    static void start() {
        app = instance("1h", "30m");
    }

    private static ConfigurableApplicationContext instance(String ttl, String threshold) {
        return Applications.start(Applications.builder(REDIS.server(), Prices.class)
                .properties(
                        "redtier.redis.key-prefix=app:",
                        "redtier.caches.stale.ttl=1h",
                        "redtier.caches.stale.stale-if-error.fresh-for=1ms",
                        "redtier.caches.stale.stale-if-error.retry-after=1m",
                        "redtier.caches.stale.stale-if-error.answers=java.lang.SecurityException",
                        "redtier.caches.ahead.ttl=" + ttl,
                        "redtier.caches.ahead.strategy=refresh-ahead",
                        "redtier.caches.ahead.refresh-ahead.threshold=" + threshold));
    }

    @AfterAll
    static void stop() {
        app.close();
    }

    /** Stores a value whose TTL is below the refresh threshold of {@link #app}. */
    private static void storeExpiring(String key) throws Exception {
        try (ConfigurableApplicationContext earlier = instance("10m", "1m")) {
            earlier.getBean(Prices.class).ahead(key, () -> "old");
        }
    }

    private static String down() throws IOException {
        throw new IOException("down");
    }

    /** Makes the values of the cache {@code stale} older than {@code freshFor}. */
    private static void age() {
        long start = System.currentTimeMillis();
        eventually().until(() -> System.currentTimeMillis() > start + 5);
    }

    @Test
    void aFailureGivesTheStaleValueAndPausesReloads() throws Exception {
        prices.stale("failing", () -> "old");
        age();

        assertThat(prices.stale("failing", () -> down())).hasValue("old");
        assertThat(prices.stale("failing", () -> "during the pause")).hasValue("old");
    }

    @Test
    void anAnswerOrARejectedResultRemovesTheStaleValue() throws Exception {
        prices.stale("denied", () -> "old");
        prices.stale("rejected", () -> "old");
        age();

        assertThatThrownBy(() -> prices.stale("denied", () -> {
                    throw new SecurityException();
                }))
                .isInstanceOf(SecurityException.class);
        assertThat(prices.stale("rejected", () -> "private")).hasValue("private");
        assertThatThrownBy(() -> prices.stale("denied", () -> down())).hasMessage("down");
        assertThatThrownBy(() -> prices.stale("rejected", () -> down())).hasMessage("down");
    }

    @Test
    void aCallerRefreshesEarlyAndGetsTheCachedValueIfThatFails() throws Exception {
        storeExpiring("early");
        assertThat(prices.ahead("early", () -> down())).isEqualTo("old");
        assertThat(prices.ahead("early", () -> "new")).isEqualTo("new");
        assertThat(prices.ahead("early", () -> "not due")).isEqualTo("new");
    }

    @Test
    void aNestedCallOfTheSameKeyDoesNotRenewTheOldValue() throws Exception {
        storeExpiring("nested");
        prices.stale("nested", () -> "old");
        age();
        assertThat(prices.ahead("nested", () -> prices.ahead("nested", () -> "new")))
                .isEqualTo("new");
        assertThat(prices.stale("nested", () -> prices.synced("nested", () -> "new")))
                .hasValue("new");
        age();
        assertThat(prices.synced(
                        "nested", () -> prices.stale("nested", () -> "newer").orElseThrow()))
                .isEqualTo("newer");
    }

    @Test
    void anEntryOfAnotherTypeIsReplaced() throws Exception {
        app.getBean(CacheManager.class).getCache("a").put("typed", 7);

        assertThat(prices.plain("typed", () -> "row")).isEqualTo("row");
        assertThat(prices.plain("typed", () -> down())).isEqualTo("row");
    }

    @Test
    void theLeaseOfASlowMethodIsRenewed() throws Exception {
        try (Jedis redis = REDIS.server().connect()) {
            AtomicLong previous = new AtomicLong(Long.MAX_VALUE);
            prices.plain("slow", () -> {
                eventually().until(() -> {
                    long left = redis.pttl("app:a:{slow}:lease");
                    return left > previous.getAndSet(left);
                });
                return "row";
            });
        }
        assertThat(prices.plain("slow", () -> down())).isEqualTo("row");
    }
}
