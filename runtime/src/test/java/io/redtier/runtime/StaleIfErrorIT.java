package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.cacheDocument;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.invalidation.Target;
import io.redtier.runtime.objects.ObjectCache;
import io.redtier.runtime.protocol.InfoReply;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.MemoryFaults;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/** The last good value on each path of the library. */
@Timeout(60)
class StaleIfErrorIT {
    private static final String STALE =
            "\"ttl\": \"1000h\", \"staleIfError\": {\"freshFor\": \"10m\", \"retryAfter\": \"5m\","
                    + " \"answers\": [\"java.lang.SecurityException\"]}";
    private static final Price OLD = new Price(1);
    private static final Price NEW = new Price(2);

    private final RedisServers servers = new RedisServers();
    private final RedisServers.Server server = servers.primary();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final List<Redtier> instances = new ArrayList<>();
    private final AtomicInteger minutes = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private Redtier redtier;

    record Price(int cents) {}

    enum Path {
        BLOCKING,
        ASYNC,
        BULK,
        METHOD,
        ASYNC_METHOD
    }

    private final class AdvancedTime implements Time {
        @Override
        public Clock clock() {
            InstantSource source = () -> Instant.now().plus(Duration.ofMinutes(minutes.get()));
            return source.withZone(ZoneOffset.UTC);
        }

        @Override
        public long nanoTime() {
            return System.nanoTime() + Duration.ofMinutes(minutes.get()).toNanos();
        }

        @Override
        public ScheduledExecutorService scheduler(String name, int threads) {
            return Time.system().scheduler(name, threads);
        }
    }

    @AfterEach
    void stop() throws IOException {
        instances.forEach(Redtier::close);
        servers.close();
    }

    private Cache<Price> start(String fields) {
        redtier = Instances.patient()
                .time(new AdvancedTime())
                .meterRegistry(meters)
                .document(cacheDocument(server.address(), fields))
                .build();
        instances.add(redtier);
        Instances.awaitConnected(redtier);
        return redtier.cache("products", Price.class);
    }

    private ObjectCache objects() {
        return redtier.internals()
                .objectCaches()
                .get("products", Price.class, getClass().getClassLoader());
    }

    private Object read(Path path, Supplier<Price> origin) {
        Cache<Price> cache = redtier.cache("products", Price.class);
        return switch (path) {
            case BLOCKING -> cache.get("k", key -> origin.get()).value();
            case ASYNC ->
                redtier.asyncCache("products", Price.class)
                        .get("k", key -> inThread(origin))
                        .toCompletableFuture()
                        .join()
                        .value();
            case BULK ->
                cache.getAll(List.of("k"), keys -> Collections.singletonMap("k", origin.get()))
                        .get("k")
                        .value();
            case METHOD -> objects().get("k", origin::get);
            case ASYNC_METHOD ->
                objects()
                        .getAsync("k", () -> inThread(origin::get), true)
                        .toCompletableFuture()
                        .join();
        };
    }

    private static <T> CompletableFuture<T> inThread(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> new Thread(task).start());
    }

    private Price down() {
        failures.incrementAndGet();
        throw new IllegalStateException("origin is down");
    }

    private void storeStale(Cache<Price> cache) {
        cache.put("k", OLD);
        minutes.addAndGet(11);
    }

    @ParameterizedTest
    @EnumSource
    void aFailingOriginGetsOneCallPerPause(Path path) {
        start(STALE + ", \"nearCache\": {\"ttl\": \"1h\"}, \"stampedeProtection\": {\"lease\": \"5m\"}");
        read(path, () -> OLD);
        assertThat(read(path, () -> NEW)).isEqualTo(OLD);
        for (int pause = 1; pause <= 2; pause++) {
            minutes.addAndGet(11);
            assertThat(Stream.generate(() -> inThread(() -> read(path, this::down)))
                            .limit(20)
                            .toList())
                    .allMatch(read -> read.join().equals(OLD));
            assertThat(failures).hasValue(pause);
        }
        assertThat(meters.counter("redtier.cache.calls", "cache", "products", "result", "stale")
                        .count())
                .isEqualTo(40);
        minutes.addAndGet(6);
        assertThat(read(path, () -> NEW)).isEqualTo(NEW);
        assertThat(read(path, () -> OLD)).isEqualTo(NEW);
    }

    @ParameterizedTest
    @EnumSource
    void aRejectedLoadAndARunningReloadGiveTheStoredValue(Path path) {
        Cache<Price> cache = start(STALE + ", \"loadLimit\": {\"maxConcurrent\": 1, \"maxQueued\": 0}");
        storeStale(cache);
        Supplier<Price> readsMeanwhile = () -> {
            assertThat(inThread(() -> read(path, this::down)).join()).isEqualTo(OLD);
            return NEW;
        };
        cache.get("other", key -> readsMeanwhile.get());
        assertThat(read(path, readsMeanwhile)).isEqualTo(NEW);
        assertThat(failures).hasValue(0);
    }

    @ParameterizedTest
    @EnumSource
    void anInvalidationDuringTheFailingLoadEndsTheValue(Path path) {
        String fields = STALE + ", \"tags\": {}, \"nearCache\": {}, \"storage\": {\"format\": \"Hash\"}";
        Cache<Price> other = start(fields);
        Cache<Price> cache = start(fields).tagged("t");
        for (Runnable invalidation : List.<Runnable>of(
                () -> other.invalidate("k"), other::invalidateAll, () -> other.invalidateTags(List.of("t")))) {
            storeStale(cache);
            assertThat(read(path, this::down)).isEqualTo(OLD);
            minutes.addAndGet(6);
            assertThatThrownBy(() -> read(path, () -> {
                        invalidation.run();
                        return down();
                    }))
                    .hasMessageContaining("origin is down");
        }
    }

    @ParameterizedTest
    @EnumSource
    void anAnswerRemovesTheValueEvenAfterTheLease(Path path) {
        Cache<Price> cache = start(STALE + ", \"stampedeProtection\": {\"lease\": \"1ms\"}");
        storeStale(cache);
        assertThat(read(path, () -> null)).isNull();
        assertThatThrownBy(() -> read(path, this::down)).hasMessageContaining("origin is down");
        storeStale(cache);
        assertThatThrownBy(() -> read(path, () -> {
                    throw new IllegalStateException(new SecurityException("denied"));
                }))
                .hasRootCauseMessage("denied");
        assertThatThrownBy(() -> read(path, this::down)).hasMessageContaining("origin is down");
    }

    @ParameterizedTest
    @EnumSource
    void readsSufficeForTheStoredValueAndThePause(Path path) {
        storeStale(start(STALE));
        try (Jedis redis = server.connect()) {
            redis.configSet("min-replicas-to-write", "1");
            assertThat(Stream.generate(() -> inThread(() -> read(path, this::down)))
                            .limit(10)
                            .toList())
                    .allMatch(read -> read.join().equals(OLD));
            redis.clientPause(50_000, ClientPauseMode.WRITE);
            assertThat(read(path, this::down)).isEqualTo(OLD);
            redis.clientUnpause();
        }
        assertThat(failures).hasValue(1);
        minutes.addAndGet(6);
        assertThat(read(path, () -> NEW)).isEqualTo(NEW);
        assertThat(read(path, () -> null)).isNull();
        assertThatThrownBy(() -> read(path, this::down)).hasMessageContaining("origin is down");
    }

    @ParameterizedTest
    @CsvSource({
        "BLOCKING, Json, true",
        "ASYNC, Hash, true",
        "BULK, Json, true",
        "BULK, Hash, false",
        "ASYNC, Json, false"
    })
    void aFullRedisKeepsTheLastGoodValue(Path path, String format, boolean atMaxmemory) {
        String fields = STALE + ", \"storage\": {\"format\": \"" + format + "\"}";
        storeStale(start(fields));
        start(fields);
        try (Jedis redis = server.connect()) {
            if (atMaxmemory) {
                MemoryFaults.limit(redis, 1);
            } else {
                MemoryFaults.reachReserve(redis);
            }
        }
        assertThat(List.of(read(path, this::down), read(path, this::down))).containsOnly(OLD);
        assertThat(failures).hasValue(1);
        minutes.addAndGet(6);
        assertThat(read(path, () -> NEW)).isEqualTo(NEW);
        minutes.addAndGet(11);
        assertThat(read(path, this::down)).isEqualTo(NEW);
    }

    @Test
    void aReleasedReloadWithoutALeaseLetsTheNextCallerReload() {
        storeStale(start(STALE));
        try (Jedis redis = server.connect()) {
            redis.configSet("min-replicas-to-write", "1");
        }
        redtier.internals()
                .asyncCache("products", Price.class)
                .claim("k")
                .toCompletableFuture()
                .join()
                .lease()
                .release();
        assertThat(read(Path.BLOCKING, () -> NEW)).isEqualTo(NEW);
    }

    @Test
    void aReloadDoesNotGrowAFullRedis() {
        start(STALE);
        Cache<String> texts = redtier.cache("products", String.class);
        texts.put("k", "a".repeat(1000));
        minutes.addAndGet(11);
        try (Jedis redis = server.connect()) {
            MemoryFaults.limit(redis, 1);
            assertThat(texts.get("k", key -> "b".repeat(1100)).value()).hasSize(1100);
            assertThat(redis.exists(KeySchema.cacheKey("catalog:", "products", "k")))
                    .isFalse();
        }
    }

    @Test
    void aFailingBulkReadFetchesTheStoredValuesInPipelines() {
        Cache<Price> cache = start(STALE);
        Map<String, Price> all = IntStream.range(0, 500).boxed().collect(Collectors.toMap(i -> "k" + i, i -> OLD));
        cache.putAll(all);
        minutes.addAndGet(11);
        try (Jedis redis = server.connect()) {
            assertThat(cache.getAll(all.keySet(), keys -> {
                                redis.configResetStat();
                                throw new IOException("origin is down");
                            })
                            .values())
                    .hasSize(500)
                    .containsOnly(new Lookup<>(OLD, Lookup.Source.STALE));
            assertThat(InfoReply.parse(redis.info("stats")).number("total_reads_processed"))
                    .isLessThan(100);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBulkReadRemovesOutdatedValuesInOnePipeline(boolean denied) {
        Cache<Price> cache = start(STALE);
        Map<String, Price> all = IntStream.range(0, 500).boxed().collect(Collectors.toMap(i -> "k" + i, i -> OLD));
        cache.putAll(all);
        minutes.addAndGet(11);
        try (Jedis redis = server.connect()) {
            Throwable thrown = catchThrowable(() -> cache.getAll(all.keySet(), keys -> {
                redis.configResetStat();
                if (denied) {
                    throw new SecurityException();
                }
                return Map.of();
            }));
            assertThat(thrown instanceof SecurityException).isEqualTo(denied);
            assertThat(InfoReply.parse(redis.info("stats")).number("total_reads_processed"))
                    .isLessThan(100);
            assertThat(redis.keys("catalog:products:{*")).isEmpty();
        }
    }

    @Test
    void aPendingInvalidationEndsTheValue() {
        Cache<Price> cache = start(STALE);
        storeStale(cache);
        var pending = ((PolicySteps<Price>) redtier.internals().cacheSteps("products", Price.class)).pending();
        assertThatThrownBy(() -> cache.get("k", key -> {
                    pending.add(
                            redtier.document().orElseThrow().caches().get("products"), Target.keys(List.of(key)), null);
                    return down();
                }))
                .hasMessage("origin is down");
    }

    @Test
    void instancesWithAndWithoutTheFieldShareValues() {
        Cache<Price> without = start("\"ttl\": \"1h\"");
        Cache<Price> with = start(STALE);
        without.put("k", OLD);
        assertThat(with.get("k", key -> down())).isEqualTo(new Lookup<>(OLD, Lookup.Source.STALE));
        storeStale(with);
        assertThat(without.get("k", key -> NEW)).isEqualTo(new Lookup<>(OLD, Lookup.Source.HIT));
    }

    @Test
    void aMethodWithoutSyncReloadsAndKeepsNoValueThatMayBeWrong() {
        storeStale(start(STALE));
        var read = objects().read("k");
        assertThat(read.hit()).isNull();
        read.abandon();
        assertThatThrownBy(() -> read(Path.METHOD, this::down)).hasMessage("origin is down");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"ttl\": \"1m\", \"staleIfError\": {\"freshFor\": \"1m\"}",
                "\"ttl\": \"1m\", \"staleIfError\": {}",
                "\"ttl\": \"1m\", \"staleIfError\": {\"freshFor\": \"1s\", \"answers\": [\"Denied\"]}",
                STALE + ", \"strategy\": \"WriteBehind\"",
                STALE + ", \"http\": {\"paths\": [\"/\"]}"
            })
    void invalidSettingsNameTheField(String fields) {
        assertThatThrownBy(() -> start(fields)).hasMessageContaining("products.staleIfError");
    }

    @ParameterizedTest
    @EnumSource(Path.class)
    void notFoundRemovesTheValueAfterTheLeaseHasExpired(Path path) {
        storeStale(start(STALE + ", \"negativeTtl\": \"1h\", \"stampedeProtection\": {\"lease\": \"100ms\"}"));
        Supplier<Price> slowlyNotFound = () -> new CompletableFuture<Price>()
                .completeOnTimeout(null, 250, TimeUnit.MILLISECONDS)
                .join();

        assertThat(read(path, slowlyNotFound)).isNull();

        assertThatThrownBy(() -> read(path, this::down)).hasStackTraceContaining("origin is down");
    }

    @Test
    void reloadsThatWaitedForTheLoadLimitKeepThePause() throws InterruptedException {
        Cache<Price> cache = start(STALE + ", \"stampedeProtection\": {\"lease\": \"200ms\"},"
                + " \"loadLimit\": {\"maxConcurrent\": 1, \"queueTimeout\": \"30s\"}");
        storeStale(cache);
        CompletableFuture<Void> occupied = new CompletableFuture<>();
        CompletableFuture<Price> slow = new CompletableFuture<>();
        CompletableFuture<?> other = inThread(() -> cache.get("other", key -> {
            occupied.complete(null);
            return slow.join();
        }));
        occupied.join();
        List<CompletableFuture<Object>> readers = new ArrayList<>();
        for (Path path : List.of(Path.ASYNC, Path.BLOCKING, Path.BULK, Path.ASYNC)) {
            readers.add(inThread(() -> read(path, this::down)));
            // The lease expires, so that the next reader also becomes a reload.
            Thread.sleep(300);
        }

        slow.complete(NEW);
        other.join();

        assertThat(readers.stream().map(CompletableFuture::join)).containsOnly(OLD);
        assertThat(failures).hasValue(1);
    }

    @Test
    void overlappingBulkReadsReloadEachKeyOnce() {
        Cache<Price> cache = start(STALE);
        List<String> own = List.of("a", "b", "c", "d", "e", "f", "g", "h");
        own.forEach(key -> cache.put(key, OLD));
        for (int round = 0; round < 40; round++) {
            storeStale(cache);
            List<String> loaded = Collections.synchronizedList(new ArrayList<>());
            BulkCacheLoader<Price> failing = keys -> {
                loaded.addAll(keys);
                throw new IOException("origin is down");
            };
            own.stream()
                    .map(key -> inThread(() -> cache.getAll(List.of(key, "k"), failing)))
                    .toList()
                    .forEach(CompletableFuture::join);
            assertThat(loaded).contains("k").doesNotHaveDuplicates();
        }
    }
}
