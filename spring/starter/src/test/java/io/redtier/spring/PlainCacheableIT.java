package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import redis.clients.jedis.Jedis;

/** Concurrent calls of methods without {@code sync}. No lease expires, so a needless wait fails its test. */
@Timeout(300)
class PlainCacheableIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static ConfigurableApplicationContext first;
    private static ConfigurableApplicationContext second;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger queries = new AtomicInteger();
    private volatile CompletableFuture<Void> answer = new CompletableFuture<>();
    private final Rows one = first.getBean(Rows.class);
    private final Rows other = second.getBean(Rows.class);

    static class Rows {
        @Cacheable(cacheNames = "a", key = "#key", condition = "#key != 'skipped'", unless = "#result == 'private'")
        public Object plain(String key, Callable<?> query) throws Exception {
            return query.call();
        }

        @Cacheable(cacheNames = "a", key = "#key", sync = true)
        public Object synced(String key, Callable<?> query) throws Exception {
            return query.call();
        }

        @Cacheable(
                cacheNames = {"a", "b"},
                key = "#key")
        public Object inTwoCaches(String key, Callable<?> query) throws Exception {
            return query.call();
        }

        @Caching(
                cacheable = @Cacheable(cacheNames = "a", key = "#key"),
                put = @CachePut(cacheNames = "a", key = "'last'"))
        public Object putting(String key, Callable<?> query) throws Exception {
            return query.call();
        }

        @Caching(
                cacheable = @Cacheable(cacheNames = "a", key = "#key"),
                evict = @CacheEvict(cacheNames = "a", key = "#key"))
        public Object evicting(String key, Callable<?> query) throws Exception {
            return query.call();
        }

        @Cacheable(cacheNames = "undeclared", key = "#key")
        public Object withoutPolicy(String key, Callable<?> query) throws Exception {
            return query.call();
        }

        @CacheEvict("a")
        public void evict(String key) {}
    }

    private interface CachedMethod {
        Object call(String key, Callable<?> query) throws Exception;
    }

    @BeforeAll
    static void start() {
        first = instance(REDIS.server());
        second = instance(REDIS.server());
    }

    private static ConfigurableApplicationContext instance(RedisServers.Server redis, String... properties) {
        return Applications.start(Applications.builder(redis, Rows.class, SimpleMeterRegistry.class)
                .properties(
                        "redtier.redis.key-prefix=shared:",
                        "redtier.caches.a.stampede-protection.lease=10m",
                        "redtier.caches.a.stampede-protection.max-wait=10m",
                        "redtier.caches.b.ttl=1h")
                .properties(properties));
    }

    @AfterEach
    void stopCallers() {
        threads.shutdownNow();
    }

    @AfterAll
    static void stop() {
        first.close();
        second.close();
    }

    /** Returns a query that waits for {@link #answer}. */
    private Callable<Object> held(Callable<?> result) {
        return () -> {
            queries.incrementAndGet();
            answer.get();
            return result.call();
        };
    }

    /** Returns a query that answers only when a number of callers run it in parallel. */
    private static Callable<Object> together(int callers, Callable<?> result) {
        CyclicBarrier all = new CyclicBarrier(callers);
        return () -> {
            all.await();
            return result.call();
        };
    }

    private List<Future<Object>> call(int callers, Callable<Object> call) {
        return IntStream.range(0, callers).mapToObj(i -> threads.submit(call)).toList();
    }

    /** Waits until each caller runs a held query or waits in the cache. */
    private void awaitCallers(int callers, ConfigurableApplicationContext... instances) {
        eventually()
                .until(() -> queries.get() > 0
                        && callers
                                == queries.get()
                                        + Stream.of(instances)
                                                .flatMap(app -> app
                                                        .getBean(SimpleMeterRegistry.class)
                                                        .find("redtier.cache.reads.waiting")
                                                        .gauges()
                                                        .stream())
                                                .mapToDouble(Gauge::value)
                                                .sum());
    }

    private static void assertResults(List<Future<Object>> calls, Object expected) throws Exception {
        for (Future<Object> call : calls) {
            assertThat(call.get()).isEqualTo(expected);
        }
    }

    @Test
    void twoHundredCallersInTwoInstancesCauseOneQuery() throws Exception {
        List<Future<Object>> calls = Stream.of(one, other)
                .flatMap(rows -> call(100, () -> {
                            Thread caller = Thread.currentThread();
                            return rows.plain(
                                    "hot", held(() -> caller.equals(Thread.currentThread()) ? "row" : "other thread"));
                        })
                        .stream())
                .toList();
        awaitCallers(200, first, second);
        answer.complete(null);

        assertResults(calls, "row");
        assertThat(queries).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"failed", "failed with sync", "rejected", "unstorable"})
    void waitingCallersRunInParallelAfterAnOutcomeThatIsNotShared(String kind) throws Exception {
        IOException failure = new IOException("only for the first caller");
        Object result = kind.equals("rejected") ? "private" : Thread.currentThread();
        CachedMethod method = kind.endsWith("sync") ? one::synced : one::plain;
        Future<Object> leader = threads.submit(() -> method.call(kind, held(() -> {
            if (kind.startsWith("failed")) {
                throw failure;
            }
            return result;
        })));
        awaitCallers(1, first);
        Callable<Object> own = together(10, () -> "own");
        List<Future<Object>> waiting = call(10, () -> one.plain(kind, own));
        awaitCallers(11, first);
        answer.complete(null);

        assertResults(waiting, "own");
        assertThat(other.plain(kind, () -> "not cached")).isEqualTo("own");
        if (kind.startsWith("failed")) {
            assertThatThrownBy(leader::get).cause().isSameAs(failure);
        } else {
            assertThat(leader.get()).isSameAs(result);
        }
    }

    @Test
    void aCallThatStoresNothingReleasesItsLease() throws Exception {
        assertThatThrownBy(() -> one.plain("released", Optional.empty()::orElseThrow))
                .hasMessage("No value present");
        assertThat(other.plain("released", () -> "private")).isEqualTo("private");
        assertThat(one.plain("released", () -> null)).isNull();
        assertThat(other.plain("released", () -> "row")).isEqualTo("row");
    }

    @Test
    void callersShareANullResultThatIsNotCached() throws Exception {
        assertSharedWithoutStoring(first, null);
    }

    @Test
    void callersShareAQueryWhileRedisIsFullOrDown() throws Exception {
        RedisServers.Server server = REDIS.servers().primary();
        try (ConfigurableApplicationContext app = instance(server)) {
            try (Jedis redis = server.connect()) {
                redis.configSet("maxmemory", "1");
            }
            assertSharedWithoutStoring(app, "while full");
            server.kill();
            queries.set(0);
            answer = new CompletableFuture<>();
            assertSharedWithoutStoring(app, "while down");
        }
    }

    private void assertSharedWithoutStoring(ConfigurableApplicationContext app, Object row) throws Exception {
        List<Future<Object>> calls = call(20, () -> app.getBean(Rows.class).plain("unstored", held(() -> row)));
        awaitCallers(20, app);
        assertThat(queries).hasValue(1);
        answer.complete(null);
        assertResults(calls, row);
    }

    @Test
    void aCallAfterAnEvictionDoesNotGetTheResultOfAnEarlierQuery() throws Exception {
        List<Future<Object>> before = call(1, () -> one.plain("evicted", held(() -> "old")));
        awaitCallers(1, first);
        other.evict("evicted");
        List<Future<Object>> after = call(5, () -> one.plain("evicted", held(() -> "new")));
        awaitCallers(6, first);
        answer.complete(null);

        assertResults(before, "old");
        assertResults(after, "new");
    }

    @Test
    void nestedCallsWaitNeitherForThemselvesNorForEachOther() throws Exception {
        assertThat(one.plain("self", () -> one.synced("self", () -> one.plain("self", () -> "row"))))
                .isEqualTo("row");

        Callable<Object> both = together(2, () -> null);
        List<Future<Object>> calls = Stream.of(List.of("left", "right"), List.of("right", "left"))
                .map(keys -> threads.submit(() -> one.plain(keys.get(0), () -> {
                    both.call();
                    return one.plain(keys.get(1), () -> "row");
                })))
                .toList();
        assertResults(calls, "row");
    }

    @Test
    void nestedCallsOfOneKeyCauseOneQuery() throws Exception {
        AtomicInteger pages = new AtomicInteger();
        List<Future<Object>> calls =
                call(10, () -> one.plain("page" + pages.incrementAndGet(), () -> one.plain("menu", held(() -> "row"))));
        awaitCallers(10, first);
        answer.complete(null);

        assertResults(calls, "row");
        assertThat(queries).hasValue(1);
    }

    @Test
    void callsThatAreNotProtectedRunInParallel() throws Exception {
        assertParallel("skipped", one::plain);
        assertParallel("two caches", one::inTwoCaches);
        assertParallel("put", one::putting);
        assertParallel("eviction", one::evicting);
        assertParallel("no policy", one::withoutPolicy);
        PlatformTransactionManager transactions = new TagTransactionsIT.CountingTransactions();
        assertParallel("transaction", (key, query) -> {
            TransactionStatus transaction = transactions.getTransaction(null);
            try {
                return one.plain(key, query);
            } finally {
                transactions.rollback(transaction);
            }
        });
        try (ConfigurableApplicationContext app = instance(REDIS.server(), "redtier.cache.require-sync=true")) {
            assertParallel("property", app.getBean(Rows.class)::plain);
        }
    }

    private void assertParallel(String key, CachedMethod method) throws Exception {
        Callable<Object> query = together(3, () -> "row");
        assertResults(call(3, () -> method.call(key, query)), "row");
    }
}
