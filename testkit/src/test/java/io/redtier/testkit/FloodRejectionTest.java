package io.redtier.testkit;

import static io.redtier.testkit.SharedLimits.ANN;
import static io.redtier.testkit.SharedLimits.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimitHeaders;
import io.redtier.runtime.RateLimiter;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rejection of floods in memory, with one clock for Redis and the instances. */
@Timeout(180)
class FloodRejectionTest {
    private static final String HOURLY = "'algorithm': 'FixedWindow', 'rate': {'limit': 2, 'window': '1h'}";

    /** Uses up a limit of 2, and is then rejected 20 times. */
    private static void flood(RateLimiter limiter) {
        limiter.checkAll(Collections.nCopies(22, ANN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"FixedWindow", "SlidingWindowLog", "SlidingWindowCounter", "TokenBucket", "LeakyBucket"})
    void answersAsRedisDoesUntilTheSubjectMayRetry(String algorithm) {
        try (SharedLimits limits =
                new SharedLimits("'algorithm': '" + algorithm + "', 'rate': {'limit': 2, 'window': '600ms'}")) {
            RateLimiter limiter = limits.instance().limiter();
            flood(limiter);
            limits.advanceMillis(100);

            Decision known = limiter.checkInMemory(ANN).orElseThrow();
            Decision asked = limits.exact.check(ANN);
            assertThat(known.limits())
                    .usingRecursiveComparison()
                    .ignoringFields("place")
                    .isEqualTo(asked.limits());
            assertThat(RateLimitHeaders.of(known)).isEqualTo(RateLimitHeaders.of(asked));
            assertThat(limiter.check(request("bob", "192.0.2.1")).allowed()).isTrue();

            limits.kit.time().advance(known.limits().get(0).retryAfter());
            assertThat(limiter.check(ANN).allowed()).isTrue();
        }
    }

    @Test
    void aResetTakesASecondForAFloodAndNoTimeOtherwise() {
        try (SharedLimits limits = new SharedLimits(
                "'algorithm': 'CalendarWindow', 'calendar': {'period': 'Month'}, 'rate': {'limit': 2}")) {
            RateLimiter limiter = limits.instance().limiter();
            limiter.checkAll(Collections.nCopies(21, ANN));
            limits.kit.forgetEverything();
            assertThat(limiter.check(ANN).allowed()).isTrue();

            flood(limiter);
            limits.kit.forgetEverything();
            limits.advanceMillis(999);
            assertThat(limiter.check(ANN).allowed()).isFalse();
            limits.advanceMillis(1);
            assertThat(limiter.check(ANN).allowed()).isTrue();
        }
    }

    @Test
    void theTestKitNoticesAResetImmediately() {
        try (SharedLimits limits = new SharedLimits(HOURLY)) {
            flood(limits.exact);
            limits.kit.forgetEverything();
            assertThat(limits.exact.check(ANN).allowed()).isTrue();
        }
    }

    @Test
    void refundsPlansCostsAndPolicyChangesTakeEffectImmediately() {
        String plans = HOURLY + ", 'plans': {'rates': [{'name': 'pro', 'limit': 3}]}";
        try (SharedLimits limits = new SharedLimits(plans)) {
            Redtier instance = limits.instance();
            RateLimiter limiter = instance.limiter();
            Decision first = limiter.check(ANN);
            flood(limiter);
            limiter.refund(first);
            Decision second = limiter.check(ANN);
            assertThat(second.allowed()).isTrue();

            flood(limiter);
            assertThat(instance.asyncLimiter()
                            .check(ANN)
                            .toCompletableFuture()
                            .getNow(null)
                            .allowed())
                    .isFalse();
            instance.asyncLimiter().refund(second).toCompletableFuture().join();
            for (int i = 0; i < 21; i++) {
                assertThat(limiter.check("l0", "ann", 2).allowed()).isFalse();
            }
            assertThat(limiter.check("l0", "ann", 1).allowed())
                    .as("a lower cost")
                    .isTrue();

            flood(limiter);
            assertThat(limiter.forPlan("pro").check("l0", "ann", 1).allowed()).isTrue();

            assertThat(limiter.checkInMemory(ANN)).isPresent();
            limits.apply(HOURLY.replace("2", "4"));
            assertThat(limiter.check(ANN).allowed()).isTrue();
        }
    }

    @Test
    void otherLimitsCountNothingAndAreListedWhileTheirSubjectIsTheSame() {
        try (SharedLimits limits = new SharedLimits(
                HOURLY + ", 'key': [{'from': 'ClientIp'}]",
                HOURLY.replace("2", "10"),
                "'algorithm': 'Concurrency', 'rate': {'limit': 5}")) {
            RateLimiter limiter = limits.instance().limiter().withPermits();
            flood(limiter);

            Decision known = limiter.checkInMemory(ANN).orElseThrow();
            assertThat(known.limits()).extracting(Decision.Limit::remaining).containsExactly(0L, 8L, 3L);
            assertThat(known.limits()).noneMatch(Decision.Limit::counted);
            assertThat(limiter.checkInMemory(request("made-up", "192.0.2.1"))
                            .orElseThrow()
                            .limits())
                    .extracting(Decision.Limit::name)
                    .containsExactly("l0");
            assertThat(limits.remaining("l1")).isEqualTo(8);
            assertThat(limits.meters
                            .counter("redtier.limit.decisions", "limit", "l0", "result", "rejected")
                            .count())
                    .isEqualTo(22);
            assertThat(limits.inMemory("rejected")).isEqualTo(2);
        }
    }

    @Test
    void aShadowLimitStillAllowsAndDoesNotHideOtherLimits() {
        String shadow = HOURLY + ", 'mode': 'Shadow'";
        try (SharedLimits limits = new SharedLimits(shadow)) {
            RateLimiter limiter = limits.instance().limiter();
            flood(limiter);
            assertThat(limiter.checkInMemory(ANN).orElseThrow().allowed()).isTrue();
            assertThat(limits.meters
                            .counter("redtier.limit.decisions", "limit", "l0", "result", "shadow_rejected")
                            .count())
                    .isEqualTo(21);

            limits.apply(shadow, HOURLY.replace("2", "30"));
            flood(limiter);
            assertThat(limiter.check(ANN).allowed()).isTrue();
            assertThat(limits.remaining("l1")).isEqualTo(7);
        }
    }

    @Test
    void aPermitThatAnotherInstanceReleasesIsAvailableImmediately() {
        try (SharedLimits limits = new SharedLimits("'algorithm': 'Concurrency', 'rate': {'limit': 1}")) {
            RateLimiter limiter = limits.instance().limiter().withPermits();
            Decision held = limits.exact.withPermits().check(ANN);
            flood(limiter);
            limits.exact.release(held);
            assertThat(limiter.check(ANN).allowed()).isTrue();
        }
    }

    @Test
    void aRequestWithATicketIsLeftToRedis() {
        try (SharedLimits limits = new SharedLimits(HOURLY)) {
            RateLimiter limiter = limits.instance().limiter();
            flood(limiter);
            RequestAttributes counted = RequestAttributes.builder()
                    .header("X-User", "ann")
                    .header(ProxyRateLimiter.TICKET_HEADER, "a".repeat(32))
                    .build();
            assertThat(limiter.checkInMemory(counted)).isEmpty();
            assertThat(limiter.check(counted).allowed()).isFalse();
        }
    }
}
