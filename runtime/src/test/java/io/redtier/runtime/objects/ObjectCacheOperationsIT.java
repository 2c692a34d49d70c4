package io.redtier.runtime.objects;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.objects.Values.Box;
import io.redtier.runtime.objects.Values.Product;
import io.redtier.runtime.objects.Values.Summary;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.OneRedis;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Races between instances, and object caches in combination with the features of a policy. */
class ObjectCacheOperationsIT {
    private static final String NEAR = Instance.PLAIN + ", \"nearCache\": {}";
    private static final String BEHIND = Instance.PLAIN + ", \"strategy\": \"WriteBehind\"";
    private static final InheritableThreadLocal<String> USER = new InheritableThreadLocal<>();

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @BeforeEach
    void empty() {
        try (Jedis redis = REDIS.server().connect()) {
            redis.flushAll();
        }
    }

    private static Instance start(String policy) {
        return Instance.start(REDIS.server(), policy, null);
    }

    @ParameterizedTest
    @ValueSource(strings = {Instance.PLAIN, Instance.HASH, NEAR})
    void aLoadThatBeganBeforeAChangeIsNotStored(String policy) {
        try (Instance one = start(policy);
                Instance other = start(policy)) {
            ObjectCache cache = one.cache(String.class);
            Read evicted = cache.read("evicted");
            Read replaced = cache.readAsync("replaced").join();
            other.cache(String.class).evict("evicted");
            other.cache(String.class).preparePut("replaced", "new").run();
            Read later = cache.read("evicted");
            evicted.prepareStore("old").run();
            replaced.prepareStore("old").run();

            assertThat(cache.find("evicted")).isNull();
            assertThat(cache.find("replaced").value()).isEqualTo("new");
            later.prepareStore("new").run();
            assertThat(cache.find("evicted").value()).isEqualTo("new");

            Read cleared = cache.read("cleared");
            cache.clear();
            cleared.prepareStore("old").run();
            assertThat(cache.find("cleared")).isNull();
        }
    }

    @Test
    void overlappingLoadsStoreTheFirstResultAndKeepNobodyWaiting() {
        try (Instance app = start(Instance.PLAIN)) {
            ObjectCache cache = app.cache(String.class);
            Read first = cache.read("hot");
            Read unfinished = cache.read("hot");
            first.prepareStore("first").run();
            assertThat(unfinished.hit()).isNull();
            assertThat(cache.find("hot").value()).isEqualTo("first");

            assertThat(cache.read("never-ended").hit()).isNull();
            assertThat(cache.get("never-ended", () -> "loaded")).isEqualTo("loaded");
            assertThat(cache.find("never-ended").value()).isEqualTo("loaded");
            assertThat(app.calls("wait")).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {Instance.PLAIN, NEAR, BEHIND})
    void putIfAbsentHasOneWinnerAmongInstances(String policy) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(6);
        try (Instance one = start(policy);
                Instance other = start(policy)) {
            for (int round = 0; round < 10; round++) {
                String key = "message" + round;
                CyclicBarrier together = new CyclicBarrier(6);
                List<Callable<Boolean>> claims = IntStream.range(0, 6)
                        .<Callable<Boolean>>mapToObj(i -> () -> {
                            together.await();
                            return (i % 2 == 0 ? one : other)
                                            .cache(Object.class)
                                            .putIfAbsent(key, "of " + i)
                                    == null;
                        })
                        .toList();
                List<Boolean> won = new ArrayList<>();
                for (Future<Boolean> claim : threads.invokeAll(claims)) {
                    won.add(claim.get());
                }
                assertThat(won).containsOnlyOnce(true);
                assertThat(one.cache(String.class).find(key).value()).isEqualTo("of " + won.indexOf(true));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void callersOfANearCacheDoNotShareMutableValues() {
        try (Instance app = start(NEAR)) {
            ObjectCache cache = app.cache(Object.class);
            eventually().until(() -> {
                ((List<String>) cache.get("list", () -> new ArrayList<>(List.of("a")))).add("changed by a caller");
                return app.calls("near_hit") > 0;
            });
            assertThat(cache.find("list").value()).isEqualTo(List.of("a"));
        }
    }

    @Test
    void writeBehindChangesStayJsonAndComeBeforeTheMethod() {
        Product lamp = new Product("42", 1999, List.of());
        try (Instance app = start(BEHIND)) {
            app.cache(Product.class).preparePut(42L, lamp).run();
            app.cache(Summary.class).preparePut(43L, new Summary("43")).run();

            assertThat(app.redtier()
                            .cache("products", Product.class)
                            .get("42", key -> null)
                            .value())
                    .isEqualTo(lamp);
            app.cache(Product.class).evict(42L);
            assertThat(app.cache(Object.class).find(42L).value()).isEqualTo(lamp);
            assertThat(app.cache(Product.class).read(42L).hit().value()).isEqualTo(lamp);
            assertThat(app.cache(Product.class).read(43L).hit())
                    .as("a change of a narrower type")
                    .isNull();
            assertThatThrownBy(() -> app.cache(Product.class)
                            .preparePut(new Object(), lamp)
                            .run())
                    .as("a change is never dropped silently")
                    .isInstanceOf(IllegalArgumentException.class);
            assertThat(app.redtier()
                            .writeBehind("products", Product.class)
                            .stats()
                            .pending())
                    .isEqualTo(2);
        }
    }

    @Test
    void methodsSeeTheirOwnCallerOrNone() {
        try (Instance app = start(Instance.PLAIN)) {
            for (int i = 0; i < 10; i++) {
                USER.set("user" + i);
                assertThat(userOfLoad(app, "caller" + i, true)).isEqualTo("user" + i);
                assertThat(userOfLoad(app, "loop" + i, false)).isIn("user" + i, null);
            }
        } finally {
            USER.remove();
        }
    }

    private static String userOfLoad(Instance app, String key, boolean mayBlock) {
        AtomicReference<String> seen = new AtomicReference<>("not called");
        app.cache(String.class)
                .getAsync(
                        key,
                        () -> {
                            seen.set(USER.get());
                            return CompletableFuture.completedFuture("value");
                        },
                        mayBlock)
                .toCompletableFuture()
                .join();
        return seen.get();
    }

    @Test
    void refreshAheadRunsTheMethodInTheCallersThread() {
        try (Instance app =
                start("\"ttl\": \"2s\", \"strategy\": \"RefreshAhead\", \"refreshAhead\": {\"threshold\": \"1s\"}")) {
            List<Thread> threads = new ArrayList<>();
            eventually().pollInSameThread().until(() -> {
                app.cache(Object.class).get("hot", () -> new Box<>(threads.add(Thread.currentThread())));
                return app.calls("refresh") > 0;
            });
            assertThat(threads).hasSizeGreaterThan(1).containsOnly(Thread.currentThread());
        }
    }

    @Test
    void withoutRedisCallsSucceedUnlessThePolicySaysFail() throws IOException {
        String fail = Instance.PLAIN + ", \"onRedisFailure\": {\"mode\": \"Fail\"}";
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Redtier bypass = withoutRedis(silent, Instance.PLAIN);
                Redtier failing = withoutRedis(silent, fail)) {
            ObjectCache cache = new Instance(bypass, null).cache(String.class);
            cache.read("1").prepareStore("value").run();
            cache.readAsync("1").join().prepareStore("value").run();
            cache.preparePut("1", "value").run();
            cache.evict("1");
            assertThat(cache.putIfAbsent("1", "value")).isNull();
            assertThat(cache.get("1", () -> "loaded")).isEqualTo("loaded");
            assertThatThrownBy(() ->
                            new Instance(failing, null).cache(String.class).read("1"))
                    .isInstanceOf(RedisUnavailableException.class);
        }
    }

    private static Redtier withoutRedis(ServerSocket silent, String policy) {
        return Redtier.builder()
                .commandTimeout(Duration.ofMillis(50))
                .document(Documents.cacheDocument("127.0.0.1:" + silent.getLocalPort(), policy))
                .build();
    }
}
