package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.testing.AgedValues;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.TaggedCaches;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Each captured context is applied exactly once, and a load that lacks its context stores nothing. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LoadContextsIT {
    private static final String HOUR = "\"ttl\": \"1h\"";
    private static final String AHEAD =
            HOUR + ", \"strategy\": \"RefreshAhead\", \"refreshAhead\": {\"threshold\": \"30m\"}";
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final Jedis redis = REDIS.server().connect();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Queue<AtomicInteger> applications = new ConcurrentLinkedQueue<>();
    private Redtier redtier;

    @AfterEach
    void stop() {
        redtier.close();
        redis.close();
    }

    private AsyncCache<String> start(String policy, ContextPropagation propagation) {
        redtier = Instances.patient()
                .document(Documents.cacheDocument(REDIS.server().address(), policy))
                .meterRegistry(meters)
                .contextPropagation(propagation)
                .build();
        Instances.awaitConnected(redtier);
        return redtier.asyncCache("products", String.class);
    }

    private Executor counted() {
        AtomicInteger applied = new AtomicInteger();
        applications.add(applied);
        return task -> {
            applied.incrementAndGet();
            task.run();
        };
    }

    /** Fails for a caller without a tenant. */
    private static Executor tenant() {
        String tenant = TENANT.get().trim();
        return task -> {
            TENANT.set(tenant);
            try {
                task.run();
            } finally {
                TENANT.remove();
            }
        };
    }

    private void assertEachContextIsAppliedOnce() {
        eventually()
                .untilAsserted(
                        () -> assertThat(applications).map(AtomicInteger::get).containsOnly(1));
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static void readInEveryWay(AsyncCache<String> cache) {
        for (AsyncCache<String> view : List.of(cache, cache.withTtl((key, value) -> Duration.ofHours(1)))) {
            join(cache.invalidate("42"));
            join(view.get("42", key -> CompletableFuture.failedFuture(new IllegalStateException()))
                    .exceptionally(failure -> null));
            assertThat(join(view.get("42", key -> completedFuture("miss"))).isHit())
                    .isFalse();
            assertThat(join(view.get("42", key -> completedFuture("hit"))).value())
                    .isEqualTo("miss");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {HOUR, AHEAD, TaggedCaches.TAGS, HOUR + ", \"strategy\": \"WriteBehind\""})
    void hitsMissesAndFailuresApplyEachContextOnce(String policy) {
        readInEveryWay(start(policy, this::counted));
        assertEachContextIsAppliedOnce();
    }

    @Test
    void callersThatShareALoadApplyEachContextOnce() {
        AsyncCache<String> cache = start(HOUR, this::counted);
        CompletableFuture<String> query = new CompletableFuture<>();
        List<CompletionStage<Lookup<String>>> calls = IntStream.range(0, 10)
                .mapToObj(i -> cache.get("42", key -> query))
                .toList();
        query.complete("loaded");
        calls.forEach(LoadContextsIT::join);
        assertEachContextIsAppliedOnce();
    }

    @Test
    void anAsynchronousRefreshAppliesEachContextOnce() {
        AsyncCache<String> cache = start(AHEAD, this::counted).withTtl((key, value) -> Duration.ofHours(1));
        join(cache.put("42", "old"));
        AgedValues.age(REDIS.server(), "products", "42");
        eventually()
                .until(
                        () -> join(cache.get("42", key -> completedFuture("new")))
                                .value(),
                        "new"::equals);
        assertEachContextIsAppliedOnce();
    }

    @Test
    void aRejectedRefreshLeavesNoContext() {
        start(AHEAD, this::counted);
        Cache<String> cache = redtier.cache("products", String.class);
        List<String> keys = IntStream.range(0, 1500).mapToObj(Integer::toString).toList();
        cache.putAll(keys.stream().collect(Collectors.toMap(key -> key, key -> "old")));
        AgedValues.age(REDIS.server(), "products", "*");
        CompletableFuture<String> query = new CompletableFuture<>();
        keys.forEach(key -> cache.get(key, same -> query.join()));
        query.complete("new");
        assertThat(meters.counter("redtier.cache.calls", "cache", "products", "result", "refresh_rejected")
                        .count())
                .isPositive();
        eventually()
                .untilAsserted(
                        () -> assertThat(applications).map(AtomicInteger::get).containsOnly(1));
    }

    @Test
    void aPropagationWithOnePermitBlocksNoRead() {
        Semaphore permit = new Semaphore(1);
        readInEveryWay(start(AHEAD, () -> {
            permit.acquireUninterruptibly();
            return task -> {
                try {
                    task.run();
                } finally {
                    permit.release();
                }
            };
        }));
        eventually().until(permit::availablePermits, actual -> actual == 1);
    }

    @Test
    void aLoadWithoutItsContextIsNeitherStoredNorShared() {
        AsyncCache<String> cache = start(HOUR, LoadContextsIT::tenant);
        CompletableFuture<String> started = new CompletableFuture<>();
        CompletableFuture<String> query = new CompletableFuture<>();
        CompletionStage<Lookup<String>> without = cache.get("42", key -> {
            started.complete(redtier.cache("products", String.class)
                    .get("nested", same -> "default")
                    .value());
            return query;
        });
        started.join();
        TENANT.set("north");
        CompletionStage<Lookup<String>> with = cache.get("42", key -> completedFuture(TENANT.get()));
        query.complete("default");

        assertThat(join(without).value()).isEqualTo("default");
        assertThat(join(with).value()).isEqualTo("north");
        assertThat(redis.keys("catalog:products:{*")).containsExactly("catalog:products:{42}");
    }

    @Test
    void aWarmUpWithoutItsContextStoresNothing() {
        start(HOUR + ", \"warmUp\": {\"enabled\": true}", LoadContextsIT::tenant);
        WarmUp result = redtier.cache("products", String.class)
                .warmUp(limit -> List.of("42"), keys -> Map.of("42", "default"))
                .join();
        assertThat(result).isEqualTo(new WarmUp(WarmUp.Outcome.OFF, 0, 0));
        assertThat(redis.keys("catalog:products:*")).isEmpty();
    }
}
