package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Concurrency limits and semaphores. */
class ConcurrencyLimitsIT {
    private static final String TWO = "'jobs': {'algorithm': 'Concurrency', 'rate': {'limit': 2}, 'lease': '1h'}";
    private static final RequestAttributes ANN = RequestAttributes.builder()
            .method("GET")
            .path("/")
            .header("X-User-Id", "ann")
            .build();

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static Redtier redtier(String limits) {
        Redtier redtier = Instances.patient()
                .document(Documents.document(Documents.standalone(REDIS.server().address()), Documents.limits(limits)))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    @Test
    void instancesShareThePermitsOfASubject() throws Exception {
        try (Redtier one = redtier("{" + TWO + "}")) {
            DistributedSemaphore jobs = one.semaphore("jobs");
            try (Redtier other = redtier("{" + TWO + "}")) {
                Permit first = jobs.tryAcquire("ann").orElseThrow();
                assertThat(other.semaphore("jobs")
                                .tryAcquireAsync("ann")
                                .toCompletableFuture()
                                .join())
                        .isPresent();
                assertThat(jobs.tryAcquire("ann", Duration.ofMillis(50))).isEmpty();
                assertThat(jobs.tryAcquire("bob")).isPresent();
                first.close();
                first.close();
                assertThat(other.semaphore("jobs").availablePermits("ann")).isEqualTo(1);
            }
            assertThat(jobs.availablePermits("ann"))
                    .as("closing an instance releases its permits")
                    .isEqualTo(2);
        }
    }

    @Test
    void neverMoreHoldersThanPermits() {
        try (Redtier one = redtier("{" + TWO + "}");
                Redtier other = redtier("{" + TWO + "}")) {
            AtomicInteger inside = new AtomicInteger();
            AtomicInteger most = new AtomicInteger();
            List<CompletableFuture<Void>> workers = new ArrayList<>();
            for (Redtier redtier : List.of(one, other, one, other, one, other)) {
                workers.add(CompletableFuture.runAsync(
                        () -> {
                            for (int i = 0; i < 50; i++) {
                                redtier.semaphore("jobs").tryAcquire("ann").ifPresent(permit -> {
                                    most.accumulateAndGet(inside.incrementAndGet(), Math::max);
                                    redtier.semaphore("jobs").availablePermits("ann");
                                    inside.decrementAndGet();
                                    permit.close();
                                });
                            }
                        },
                        task -> new Thread(task).start()));
            }
            workers.forEach(CompletableFuture::join);
            assertThat(most.get()).isBetween(1, 2);
            assertThat(one.semaphore("jobs").availablePermits("ann")).isEqualTo(2);
        }
    }

    @Test
    void aReleaseUnderWayDoesNotRejectTheNextRequest() {
        try (Redtier redtier = redtier("{'jobs': {'algorithm': 'Concurrency', 'rate': {'limit': 1}, 'lease': '1h'}}")) {
            for (int i = 0; i < 100; i++) {
                redtier.semaphore("jobs").tryAcquire("ann").orElseThrow().closeAsync();
            }
        }
    }

    @Test
    void onlyTheViewWithPermitsTakesThem() {
        try (Redtier redtier = redtier("{" + TWO + "}")) {
            assertThat(redtier.limiter().check(ANN).limits()).isEmpty();
            assertThat(redtier.limiter().check("jobs", "ann", 1).limits().get(0).holdsPermit())
                    .isFalse();
            assertThat(redtier.semaphore("jobs").availablePermits("ann")).isEqualTo(2);

            List<Decision> decisions = redtier.limiter().withPermits().checkAll(List.of(ANN, ANN, ANN));
            assertThat(decisions).extracting(Decision::allowed).containsExactly(true, true, false);
            assertThat(RateLimitHeaders.of(decisions.get(2)))
                    .isEqualTo(Map.of(
                            "RateLimit-Policy",
                            "\"jobs\";q=2;qu=\"concurrent-requests\"",
                            "RateLimit",
                            "\"jobs\";r=0",
                            "Retry-After",
                            "1"));
            assertThat(RateLimitProblem.of(decisions.get(2)).detail()).contains("allows 2 requests at a time");
            redtier.limiter().refund(decisions.get(0));
            redtier.limiter()
                    .track(decisions.get(1))
                    .orElseThrow()
                    .finish()
                    .toCompletableFuture()
                    .join();
            assertThat(redtier.semaphore("jobs").availablePermits("ann")).isEqualTo(2);
        }
    }

    @Test
    void aRequestThatAnotherLimitRejectsTakesNoPermit() {
        try (Redtier redtier =
                redtier("{" + TWO + ", 'rate': {'algorithm': 'FixedWindow', 'rate': {'limit': 1, 'window': '24h'}}}")) {
            RateLimiter limiter = redtier.limiter().withPermits();
            assertThat(limiter.check(ANN).allowed()).isTrue();
            assertThat(limiter.check(ANN).allowed()).isFalse();
            assertThat(redtier.semaphore("jobs").availablePermits("ann")).isEqualTo(1);
            assertThatThrownBy(() -> redtier.semaphore("rate").tryAcquire("ann"))
                    .hasMessageContaining("algorithm Concurrency");
            assertThatThrownBy(() -> limiter.check("jobs", "ann", 2)).hasMessageContaining("use 1");
        }
    }

    @Test
    void shadowModeAllowsAndPlansKeepPermits() {
        try (Redtier redtier = redtier("""
                {'watch': {'algorithm': 'Concurrency', 'rate': {'limit': 1}, 'lease': '1h', 'mode': 'Shadow'},
                 'jobs': {'algorithm': 'Concurrency', 'rate': {'limit': 1}, 'lease': '1h', 'plans': {'rates': [{'name': 'pro', 'limit': 3}]}}}""")) {
            assertThat(redtier.semaphore("watch").tryAcquire("ann")).isPresent();
            redtier.semaphore("watch").tryAcquire("ann").orElseThrow().close();
            assertThat(redtier.semaphore("watch").availablePermits("ann")).isZero();
            assertThat(redtier.semaphore("jobs").tryAcquire("ann")).isPresent();
            assertThat(redtier.semaphore("jobs").forPlan("pro").availablePermits("ann"))
                    .isEqualTo(2);
        }
    }

    @Test
    void aRenewalRestoresALostPermitAndOthersExpire() {
        try (Redtier redtier = redtier("{'jobs': {'algorithm': 'Concurrency', 'rate': {'limit': 2}, 'lease': '3s'}}");
                Jedis redis = REDIS.server().connect()) {
            assertThat(redtier.semaphore("jobs").tryAcquire("ann")).isPresent();
            String key = redtier.limiter().explain("jobs", "ann").redisKey();
            redis.del(key);
            // The permit of an instance that was killed long ago.
            redis.zadd(key, 1_000, "42");
            eventually().until(() -> redtier.semaphore("jobs").availablePermits("ann"), actual -> actual == 1);
            assertThat(redis.pttl(key)).isNotEqualTo(-1);
        }
    }
}
