package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.cacheDocument;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.proxy.ProxyCache;
import io.redtier.runtime.testing.Instances;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The loads that reach the origin when the cache does not help, on each path of the library. */
@Timeout(300)
class OriginProtectionIT {
    private static final int CALLERS = 40;
    private static final String PATIENT = "\"stampedeProtection\": {\"lease\": \"100s\", \"maxWait\": \"0s\"}";

    private final RedisServers servers = new RedisServers();
    private final RedisServers.Server server = servers.primary();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger most = new AtomicInteger();
    private final AtomicInteger returned = new AtomicInteger();
    private final AtomicInteger loads = new AtomicInteger();
    private final CompletableFuture<Void> originAnswers = new CompletableFuture<>();
    private Redtier redtier;

    record Product(String id, List<String> notes) {}

    enum Path {
        BLOCKING,
        ASYNC,
        BULK,
        CLAIM,
        METHOD,
        ASYNC_METHOD
    }

    @AfterEach
    void stop() throws IOException {
        originAnswers.complete(null);
        redtier.close();
        threads.shutdownNow();
        servers.close();
    }

    private void start(String fields) {
        redtier = Instances.patient()
                .retryFor(Duration.ZERO)
                .meterRegistry(meters)
                .document(cacheDocument(server.address(), "\"ttl\": \"1h\", " + fields))
                .build();
        Instances.awaitConnected(redtier);
    }

    private Cache<Product> cache() {
        return redtier.cache("products", Product.class);
    }

    private Product query(String id) {
        return query(id, () -> {
            originAnswers.join();
            LockSupport.parkNanos(20_000_000);
        });
    }

    /** Answers when each other caller waits or has returned. A caller that is still on its way would need a further load. */
    private Product queryWhenAllWait(String id) {
        return query(id, () -> eventually()
                .pollInterval(Duration.ofMillis(10))
                .until(() -> returned.get()
                                + meters.get("redtier.cache.reads.waiting")
                                        .gauge()
                                        .value()
                        == CALLERS - 1));
    }

    private Product query(String id, Runnable duration) {
        loads.incrementAndGet();
        most.accumulateAndGet(running.incrementAndGet(), Math::max);
        duration.run();
        running.decrementAndGet();
        return new Product(id, new ArrayList<>(List.of("new")));
    }

    private Product read(Path path, String key, Function<String, Product> origin) {
        var objects = redtier.internals()
                .objectCaches()
                .get("products", Product.class, getClass().getClassLoader());
        ProxyCache<Product> async = redtier.internals().asyncCache("products", Product.class);
        return switch (path) {
            case BLOCKING -> cache().get(key, origin::apply).value();
            case ASYNC ->
                async.get(key, id -> CompletableFuture.supplyAsync(() -> origin.apply(id), threads))
                        .toCompletableFuture()
                        .join()
                        .value();
            case BULK ->
                cache().getAll(List.of(key), ids -> Map.of(key, origin.apply(key)))
                        .get(key)
                        .value();
            case CLAIM -> {
                CacheSteps.Claim<Product> claim =
                        async.claim(key).toCompletableFuture().join();
                Product value = claim.found() == null
                        ? origin.apply(key)
                        : claim.found().value();
                if (claim.lease() != null) {
                    claim.lease().store(value, Duration.ofHours(1));
                }
                yield value;
            }
            case METHOD -> (Product) objects.get(key, () -> origin.apply(key));
            case ASYNC_METHOD ->
                (Product) objects.getAsync(
                                key, () -> CompletableFuture.supplyAsync(() -> origin.apply(key), threads), true)
                        .toCompletableFuture()
                        .join();
        };
    }

    private <V> List<CompletableFuture<V>> crowd(IntFunction<V> caller) {
        return IntStream.range(0, CALLERS)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> caller.apply(i), threads)
                        .whenComplete((value, failure) -> returned.incrementAndGet()))
                .toList();
    }

    /** Gives all callers time to reach the origin, if they can. */
    private void awaitRunning(int expected) {
        await().during(Duration.ofMillis(300))
                .atMost(Duration.ofSeconds(30))
                .until(running::get, count -> count == expected);
    }

    private double calls(String result) {
        return meters.counter("redtier.cache.calls", "cache", "products", "result", result)
                .count();
    }

    private void assertOneLoadAtATime(Path path) {
        var readers = crowd(i -> read(path, "42", this::queryWhenAllWait));

        Set<Object> copies = Collections.newSetFromMap(new IdentityHashMap<>());
        readers.forEach(reader -> copies.add(reader.join().notes()));
        assertThat(copies).hasSize(CALLERS).allMatch(List.of("new")::equals);
        assertThat(most).hasValue(1);
        // Callers that began during the first load share the second.
        assertThat(loads).hasValueLessThanOrEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void withoutRedisCallersShareALoadAndGetTheirOwnCopies(Path path) {
        start(PATIENT);
        server.kill();
        assertOneLoadAtATime(path);
        assertThat(calls("shared") + loads.get()).isEqualTo(CALLERS);
    }

    @ParameterizedTest
    @EnumSource
    void afterMaxWaitCallersShareALoad(Path path) {
        start(PATIENT);
        assertOneLoadAtATime(path);
    }

    @ParameterizedTest
    @EnumSource
    void theLimitBoundsTheLoadsOfAllKeysAndTheirValuesAreStored(Path path) {
        start(
                "\"stampedeProtection\": {\"lease\": \"2s\"}, \"loadLimit\": {\"maxConcurrent\": 3, \"queueTimeout\": \"100s\"}");
        var readers = crowd(i -> read(path, "k" + i, this::query));
        awaitRunning(3);
        eventually()
                .ignoreExceptions()
                .until(() -> meters.get("redtier.cache.loads.queued").gauge().value(), actual -> actual == CALLERS - 3);
        // As if the leases of the waiting callers had expired.
        try (var jedis = server.connect()) {
            jedis.flushAll();
        }
        originAnswers.complete(null);

        readers.forEach(CompletableFuture::join);
        assertThat(most).hasValue(3);
        crowd(i -> read(path, "k" + i, this::query)).forEach(CompletableFuture::join);
        assertThat(loads).hasValue(CALLERS + 3);
        assertThat(meters.get("redtier.cache.loads.running").gauge().value()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aFullQueueRejectsMissesAndNoHits(Path path) {
        start(PATIENT + ", \"loadLimit\": {\"maxConcurrent\": 1, \"maxQueued\": 0}");
        Product cached = read(path, "cached", id -> new Product(id, List.of()));
        var slow = CompletableFuture.supplyAsync(() -> read(path, "slow", this::query), threads);
        eventually().until(running::get, actual -> actual == 1);

        assertThat(read(path, "cached", this::query)).isEqualTo(cached);
        assertThatThrownBy(() -> read(path, "other", this::query)).hasMessageContaining("loadLimit.maxQueued (0)");
        assertThat(calls("rejected")).isOne();
        originAnswers.complete(null);
        slow.join();
        assertThat(read(path, "other", this::query)).isNotNull();
        assertThat(cache().get("other", this::query).source())
                .as("the rejected call has left no lease")
                .isEqualTo(Source.HIT);
    }

    @Test
    void aRejectedCallerGetsAStaleValueIfThePolicyAllowsOne() {
        start("\"nearCache\": {\"ttl\": \"500ms\"}, \"onRedisFailure\": {\"mode\": \"ServeStale\"},"
                + " \"loadLimit\": {\"maxConcurrent\": 1, \"maxQueued\": 0}");
        eventually()
                .until(() ->
                        cache().get("old", id -> new Product(id, List.of())).source() == Source.NEAR_HIT);
        try (var jedis = server.connect()) {
            jedis.flushAll();
        }
        var unused = threads.submit(() -> cache().get("slow", this::query));
        eventually().until(running::get, actual -> actual == 1);

        eventually().until(() -> cache().get("old", this::query).source(), source -> source == Source.STALE);
        assertThatThrownBy(() -> cache().get("unknown", this::query)).isInstanceOf(LoadRejectedException.class);
    }

    @Test
    void aLoaderThatReadsTheSameCacheDoesNotDeadlock() {
        start(PATIENT + ", \"loadLimit\": {\"maxConcurrent\": 1, \"queueTimeout\": \"100s\"}");
        originAnswers.complete(null);
        crowd(i -> i % 2 == 0
                        ? cache().get("part" + i % 5, this::query)
                        : cache().get("page" + i, id -> {
                            cache().getAll(List.of("part" + i % 5, "part" + i % 3), ids -> ids.stream()
                                    .collect(Collectors.toMap(part -> part, this::query)));
                            return cache().get(id, this::query).value();
                        }))
                .forEach(CompletableFuture::join);
        assertThat(most).hasValue(1);
    }

    @Test
    void aNestedReadDoesNotWaitForALeaseWhoseHolderWaitsForItsSlot() {
        start("\"strategy\": \"WriteBehind\", \"stampedeProtection\": {\"lease\": \"1h\", \"maxWait\": \"1h\"},"
                + " \"loadLimit\": {\"maxConcurrent\": 1, \"queueTimeout\": \"1h\"}");
        originAnswers.complete(null);
        AsyncCache<Product> async = redtier.asyncCache("products", Product.class);
        var page = async.get("page", id -> {
            var unused = threads.submit(() -> cache().get("part", this::query));
            eventually()
                    .until(
                            () -> meters.get("redtier.cache.loads.queued")
                                    .gauge()
                                    .value(),
                            actual -> actual == 1);
            return async.get("part", part -> CompletableFuture.completedFuture(query(part)))
                    .thenApply(Lookup::value);
        });
        assertThat(page).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void aFailingOriginIsAskedAFewTimesAndEveryCallerGetsItsError() {
        start(PATIENT);
        server.kill();
        var readers = crowd(i -> cache().get("42", id -> {
            throw new IOException("no " + queryWhenAllWait(id).id());
        }));

        assertThat(readers)
                .allSatisfy(reader -> assertThatThrownBy(reader::join).hasRootCauseMessage("no 42"));
        assertThat(most).hasValue(1);
        assertThat(loads).hasValueLessThanOrEqualTo(3);
    }

    @Test
    void aValueThatMustNotBeCachedIsNotShared() {
        start(PATIENT);
        server.kill();
        var readers = crowd(i -> cache().withTtl(Duration.ZERO).get("token", id -> query("for " + i)));
        awaitRunning(1);
        originAnswers.complete(null);
        assertThat(readers.stream().map(reader -> reader.join().value().id())).doesNotHaveDuplicates();
    }

    @Test
    void aWarmUpWaitsForCallersAndASuspendedCacheIsBounded() {
        start("\"suspended\": true, \"warmUp\": {}, \"loadLimit\": {\"maxConcurrent\": 1, \"queueTimeout\": \"100s\"}");
        var readers = crowd(i -> cache().get("42", this::query));
        eventually()
                .ignoreExceptions()
                .until(() -> meters.get("redtier.cache.loads.queued").gauge().value(), actual -> actual == CALLERS - 1);
        var warmUp = cache().warmUp(limit -> List.of("top"), ids -> {
            assertThat(loads).hasValue(CALLERS);
            return Map.of();
        });
        originAnswers.complete(null);

        readers.forEach(CompletableFuture::join);
        assertThat(warmUp.join().outcome()).isEqualTo(WarmUp.Outcome.DONE);
        assertThat(most).hasValue(1);
    }
}
