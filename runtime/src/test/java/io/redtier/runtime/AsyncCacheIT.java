package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.cache;
import static io.redtier.runtime.testing.Documents.products;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.runtime.testing.Documents.writeBehind;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(300)
class AsyncCacheIT {
    private static final int CALLERS = 10_000;
    /** Callers that held a thread would occupy more than these within a fraction of a second. */
    private static final int FEW_THREADS = 20;

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static Redtier redtier(Duration maxWait, OnRedisFailure.Mode onRedisFailure) {
        Redtier redtier = Instances.patient()
                .document(products(standalone(REDIS.server().address()), cache(maxWait, onRedisFailure)))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    private static Redtier redtier() {
        return redtier(Duration.ofSeconds(30), OnRedisFailure.Mode.Bypass);
    }

    private static CompletableFuture<Lookup<String>> get(
            AsyncCache<String> cache, String key, AsyncCacheLoader<String> loader) {
        return cache.get(key, loader).toCompletableFuture();
    }

    private static AsyncCacheLoader<String> loaded(String value) {
        return key -> CompletableFuture.completedFuture(value);
    }

    /** Idle threads do not count: the pool size depends on the number of processors, and increases under CPU load. */
    private static long occupiedThreads() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().startsWith("redtier-async"))
                .filter(thread -> Arrays.stream(thread.getValue())
                        .noneMatch(frame -> frame.getMethodName().equals("getTask")))
                .count();
    }

    @Test
    void ofThousandsInTwoProcessesOneLoadsAndNoneHoldsAThread() {
        AtomicInteger loads = new AtomicInteger();
        CompletableFuture<String> origin = new CompletableFuture<>();
        try (Redtier one = redtier();
                Redtier other = redtier()) {
            List<CompletableFuture<Lookup<String>>> all = new ArrayList<>();
            for (int i = 0; i < CALLERS; i++) {
                all.add(get((i % 2 == 0 ? one : other).asyncCache("products", String.class), "42", key -> {
                    loads.incrementAndGet();
                    return origin;
                }));
            }
            eventually("somebody loads").until(loads::get, actual -> actual > 0);
            await("the waiting callers hold no threads")
                    .during(Duration.ofSeconds(1))
                    .atMost(Duration.ofSeconds(15))
                    .until(
                            () -> {
                                get(one.asyncCache("products", String.class), "43", loaded("chair"))
                                        .join();
                                return occupiedThreads();
                            },
                            count -> count < FEW_THREADS);
            assertThat(all).noneMatch(CompletableFuture::isDone);
            origin.complete("lamp");
            assertThat(all).allSatisfy(each -> assertThat(each.join().value()).isEqualTo("lamp"));
            assertThat(loads).hasValue(1);
        }
    }

    @Test
    void remembersWhatWasLoadedAndThatThereIsNoSuchThing() {
        try (Redtier redtier = redtier()) {
            AsyncCache<String> cache = redtier.asyncCache("products", String.class);
            assertThat(get(cache, "42", loaded("lamp")).join()).isEqualTo(new Lookup<>("lamp", Source.LOADED));
            assertThat(get(cache, "42", loaded("other")).join()).isEqualTo(new Lookup<>("lamp", Source.HIT));
            assertThat(redtier.cache("products", String.class)
                            .get("42", key -> "other")
                            .value())
                    .isEqualTo("lamp");
            assertThat(get(cache, "43", loaded(null)).join()).isEqualTo(new Lookup<>(null, Source.LOADED));
            assertThat(get(cache, "43", loaded("other")).join()).isEqualTo(new Lookup<>(null, Source.NEGATIVE_HIT));
        }
    }

    @Test
    void changesAreSeenByTheNextRead() {
        try (Redtier redtier = redtier()) {
            AsyncCache<String> cache = redtier.asyncCache("products", String.class);
            assertThat(cache.put("42", "lamp").toCompletableFuture().join()).isTrue();
            assertThat(get(cache, "42", loaded("other")).join().value()).isEqualTo("lamp");
            assertThat(cache.invalidate("42").toCompletableFuture().join()).isTrue();
            assertThat(get(cache, "42", loaded("chair")).join().value()).isEqualTo("chair");
            assertThat(cache.invalidateAll().toCompletableFuture().join()).isTrue();
            assertThat(get(cache, "42", loaded("table")).join().value()).isEqualTo("table");
        }
    }

    @Test
    void aFailureReachesTheCallerAndLetsTheNextOneLoad() {
        try (Redtier redtier = redtier()) {
            AsyncCache<String> cache = redtier.asyncCache("products", String.class);
            IllegalStateException failure = new IllegalStateException("the origin is down");
            assertThatThrownBy(get(cache, "42", key -> CompletableFuture.failedFuture(failure))::join)
                    .hasCause(failure);
            assertThatThrownBy(get(cache, "42", key -> {
                        throw failure;
                    })::join)
                    .hasCause(failure);
            assertThat(get(cache, "42", loaded("lamp")).join().source()).isEqualTo(Source.LOADED);
        }
    }

    @Test
    void whoWaitsTooLongLoadsWithoutStoring() {
        try (Redtier redtier = redtier(Duration.ofMillis(200), OnRedisFailure.Mode.Bypass);
                Redtier other = redtier()) {
            AsyncCache<String> cache = redtier.asyncCache("products", String.class);
            CompletableFuture<String> slow = new CompletableFuture<>();
            CompletableFuture<Lookup<String>> first =
                    get(other.asyncCache("products", String.class), "42", key -> slow);
            eventually()
                    .until(() -> redtier.cache("products", String.class)
                                    .explain("42")
                                    .loading()
                            != null);
            assertThat(get(cache, "42", loaded("own")).join()).isEqualTo(new Lookup<>("own", Source.BYPASS));
            slow.complete("lamp");
            assertThat(first.join().value()).isEqualTo("lamp");
            assertThat(get(cache, "42", loaded("other")).join()).isEqualTo(new Lookup<>("lamp", Source.HIT));
        }
    }

    @Test
    void aChangeThatIsWrittenBehindIsReadBeforeItIsWritten() {
        try (Redtier redtier = Instances.patient()
                .document(products(standalone(REDIS.server().address()), writeBehind(1000)))
                .build()) {
            Instances.awaitConnected(redtier);
            AsyncCache<String> cache = redtier.asyncCache("products", String.class);
            assertThat(cache.put("42", "lamp").toCompletableFuture().join()).isTrue();
            assertThat(redtier.writeBehind("products", String.class).stats().pending())
                    .isEqualTo(1);
            assertThat(get(cache, "42", loaded("other")).join().value()).isEqualTo("lamp");
        }
    }

    @Test
    void callbacksThatBlockDelayNobodyElse() {
        CountDownLatch end = new CountDownLatch(1);
        AtomicInteger blocked = new AtomicInteger();
        try (Redtier redtier = redtier()) {
            AsyncCache<String> cache = redtier.asyncCache("products", String.class);
            for (int i = 0; i < 30; i++) {
                // The load ends only after the callback is attached. Otherwise the callback could block this thread.
                CompletableFuture<String> origin = new CompletableFuture<>();
                CompletableFuture<?> unused = get(cache, "blocked-" + i, key -> origin)
                        .thenAccept(found -> {
                            blocked.incrementAndGet();
                            awaitEnd(end);
                        });
                origin.complete("lamp");
            }
            eventually("all of them block").until(blocked::get, actual -> actual == 30);
            assertThat(get(cache, "42", loaded("lamp"))
                            .orTimeout(30, TimeUnit.SECONDS)
                            .join()
                            .value())
                    .isEqualTo("lamp");
        } finally {
            end.countDown();
        }
    }

    private static void awaitEnd(CountDownLatch end) {
        try {
            end.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aSilentRedisIsBypassedInBoundedTime() {
        try (Redtier redtier = Redtier.builder()
                .commandTimeout(Duration.ofSeconds(2))
                .document(products(
                        standalone(REDIS.server().address()),
                        cache(Duration.ofSeconds(30), OnRedisFailure.Mode.Bypass)))
                .build()) {
            Instances.awaitConnected(redtier);
            AsyncCache<String> cache = redtier.asyncCache("products", String.class);
            get(cache, "first", loaded("lamp")).join();
            REDIS.server().suspend();
            long started = System.nanoTime();
            List<CompletableFuture<Lookup<String>>> all = new ArrayList<>();
            for (int i = 0; i < CALLERS; i++) {
                all.add(get(cache, "key-" + i, loaded("lamp")));
            }
            all.forEach(CompletableFuture::join);
            assertThat(Duration.ofNanos(System.nanoTime() - started)).isLessThan(Duration.ofSeconds(16));
            assertThat(all).allMatch(each -> each.join().source() == Source.BYPASS);
            // Otherwise closing the instance waits for further timeouts.
            REDIS.server().resume();
        } finally {
            REDIS.server().resume();
        }
    }

    @Test
    void failsWithoutRedisOnlyIfThePolicySaysSo() {
        String nowhere = "127.0.0.1:1";
        try (Redtier redtier = Redtier.builder()
                .document(products(standalone(nowhere), cache(Duration.ZERO, OnRedisFailure.Mode.Fail)))
                .build()) {
            AsyncCache<String> cache = redtier.asyncCache("products", String.class);
            assertThatThrownBy(get(cache, "42", loaded("lamp"))::join)
                    .hasCauseInstanceOf(RedisUnavailableException.class);
            assertThatThrownBy(cache.put("42", "lamp").toCompletableFuture()::join)
                    .hasCauseInstanceOf(RedisUnavailableException.class);
            assertThat(get(redtier.asyncCache("unknown", String.class), "42", loaded("lamp"))
                            .join())
                    .isEqualTo(new Lookup<>("lamp", Source.BYPASS));
        }
    }

    @Test
    void closingEndsWhatWaits() {
        CompletableFuture<Lookup<String>> waiting;
        try (Redtier redtier = redtier()) {
            waiting = get(redtier.asyncCache("products", String.class), "42", key -> new CompletableFuture<>());
        }
        assertThatThrownBy(waiting.orTimeout(20, TimeUnit.SECONDS)::join)
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(IllegalStateException.class);
    }
}
