package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.WORKLOAD;
import static io.redtier.runtime.testing.Documents.lock;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

@Timeout(300)
class AsyncLockIT {
    private static final int CALLERS = 10_000;

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static PolicyDocument document(Duration maxWait) {
        return document(Duration.ofHours(1), maxWait);
    }

    private static PolicyDocument document(Duration lease, Duration maxWait) {
        return PolicyDocument.of(
                        WORKLOAD,
                        Map.of(CLUSTER, standalone(REDIS.server().address())),
                        Map.of(),
                        Map.of("payment", lock(lease, maxWait, true)),
                        Map.of())
                .withGeneration(1);
    }

    private static Redtier redtier(Duration maxWait) {
        Redtier redtier = Instances.patient().document(document(maxWait)).build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    private static CompletableFuture<LockHandle> acquire(Redtier redtier, String key) {
        return redtier.asyncLock("payment").acquire(key).toCompletableFuture();
    }

    @Test
    void excludesCallersOfBothForms() {
        try (Redtier redtier = redtier(Duration.ZERO)) {
            AsyncLock lock = redtier.asyncLock("payment");
            LockHandle held = lock.tryAcquire("7").toCompletableFuture().join().orElseThrow();
            assertThat(held.isHeld()).isTrue();
            assertThat(held.fencingToken()).isPresent();
            assertThat(lock.tryAcquire("7").toCompletableFuture().join()).isEmpty();
            assertThat(redtier.lock("payment").tryAcquire("7")).isEmpty();
            assertThatThrownBy(acquire(redtier, "7")::join).hasCauseInstanceOf(LockNotAcquiredException.class);
            held.close();
            assertThat(lock.tryAcquire("7").toCompletableFuture().join())
                    .as("it is free for this process at once")
                    .isPresent();
        }
    }

    @Test
    void hundredsHaveItOneAfterTheOtherInTheirOrder() {
        AtomicInteger owners = new AtomicInteger();
        List<Integer> served = Collections.synchronizedList(new ArrayList<>());
        try (Redtier redtier = redtier(Duration.ofSeconds(40));
                Jedis redis = REDIS.server().connect()) {
            LockHandle held = acquire(redtier, "7").join();
            CompletableFuture<Void> first = acquire(redtier, "7").thenAccept(LockHandle::close);
            awaitSubscription(redis);
            List<CompletableFuture<Void>> all = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                int caller = i;
                all.add(acquire(redtier, "7").thenAccept(handle -> {
                    assertThat(owners.incrementAndGet()).isEqualTo(1);
                    served.add(caller);
                    owners.decrementAndGet();
                    handle.close();
                }));
            }
            held.close();
            first.join();
            all.forEach(CompletableFuture::join);
            assertThat(served.equals(IntStream.range(0, 300).boxed().toList()))
                    .as("in their order")
                    .isTrue();
        }
    }

    private static void awaitSubscription(Jedis redis) {
        eventually("somebody waits for the lock")
                .until(() -> !redis.pubsubChannels("*payment*").isEmpty());
    }

    /** Without messages each turn would take about a second, the pause between two looks. */
    @Test
    void whoWaitsIsWokenByTheReleaseOfAnotherProcess() {
        try (Redtier one = redtier(Duration.ofSeconds(40));
                Redtier other = redtier(Duration.ofSeconds(40));
                Jedis redis = REDIS.server().connect()) {
            LockHandle held = acquire(one, "7").join();
            CompletableFuture<LockHandle> waiting = acquire(other, "7");
            awaitSubscription(redis);
            long started = System.nanoTime();
            for (int turn = 0; turn < 12; turn++) {
                held.close();
                held = waiting.join();
                waiting = acquire(turn % 2 == 0 ? one : other, "7");
            }
            assertThat(Duration.ofNanos(System.nanoTime() - started)).isLessThan(Duration.ofSeconds(9));
        }
    }

    @Test
    void whoNoLongerWaitsGetsNothing() {
        try (Redtier redtier = redtier(Duration.ofSeconds(40))) {
            LockHandle held = acquire(redtier, "7").join();
            CompletableFuture<LockHandle> impatient = acquire(redtier, "7").orTimeout(50, TimeUnit.MILLISECONDS);
            eventually().until(impatient::isDone);
            held.close();
            eventually("it is free")
                    .until(() -> redtier.lock("payment").tryAcquire("7").isPresent());
        }
    }

    @Test
    void maxWaitEndsTheWait() {
        try (Redtier redtier = redtier(Duration.ofMillis(300))) {
            LockHandle held = acquire(redtier, "7").join();
            List<CompletableFuture<LockHandle>> all = new ArrayList<>();
            for (int i = 0; i < 1000; i++) {
                all.add(acquire(redtier, "7"));
            }
            assertThat(all).allSatisfy(each -> assertThatThrownBy(each::join)
                    .hasCauseInstanceOf(LockNotAcquiredException.class));
            assertThat(held.isHeld()).isTrue();
        }
    }

    @Test
    void thousandsLearnInBoundedTimeThatRedisIsSilent() {
        // Two attempts fill the 5 s of retries. With more, the circuit breaker opens, and the quick retries of all
        // callers make the duration depend on the CPU.
        Duration timeout = Duration.ofSeconds(3);
        try (Redtier redtier = Redtier.builder()
                .commandTimeout(timeout)
                // A silent Redis renews no lease, so the lease must outlast the test.
                .document(document(Duration.ofMinutes(2), Duration.ofSeconds(40)))
                .build()) {
            Instances.awaitConnected(redtier);
            LockHandle held = acquire(redtier, "7").join();
            List<CompletableFuture<LockHandle>> all = new ArrayList<>();
            REDIS.server().suspend();
            for (int i = 0; i < CALLERS; i++) {
                all.add(acquire(redtier, i % 2 == 0 ? "7" : "other-" + i));
            }
            long started = System.nanoTime();
            CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                    .exceptionally(failure -> null)
                    .join();
            assertThat(Duration.ofNanos(System.nanoTime() - started))
                    .as("the timeouts of ten rounds of batches do not add up")
                    .isLessThan(timeout.multipliedBy(9));
            assertThat(all).allSatisfy(each -> assertThatThrownBy(each::join)
                    .hasCauseInstanceOf(RedisUnavailableException.class));
            assertThat(held.isHeld()).isTrue();
            // Otherwise closing the instance waits for further timeouts.
            REDIS.server().resume();
        } finally {
            REDIS.server().resume();
        }
    }

    @Test
    void closingEndsTheWait() {
        CompletableFuture<LockHandle> waiting;
        try (Redtier redtier = redtier(Duration.ofSeconds(40))) {
            LockHandle held = acquire(redtier, "7").join();
            waiting = acquire(redtier, "7");
            assertThat(held.isHeld()).isTrue();
        }
        assertThatThrownBy(waiting.orTimeout(20, TimeUnit.SECONDS)::join)
                .hasCauseInstanceOf(IllegalStateException.class);
    }
}
