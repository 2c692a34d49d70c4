package io.redtier.testkit;

import static io.redtier.testkit.SharedLimits.ANN;
import static io.redtier.testkit.SharedLimits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimiter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The guarantees of {@code reservation}, with one clock for Redis and the instances. */
@Timeout(300)
class ReservedTokensTest {
    private static final long LIMIT = 10_000;
    /** The default of 5 percent. */
    private static final long BATCH = 500;

    private static final long DAY = Duration.ofDays(1).toMillis();

    private record Admission(long millis, long cost) {}

    private static String limit(String algorithm, String window) {
        return "'reservation': {}, 'algorithm': '" + algorithm + "', "
                + (algorithm.equals("CalendarWindow")
                        ? "'rate': {'limit': 10000}, 'calendar': {'period': 'Day'}"
                        : "'rate': {'limit': 10000, 'window': '" + window + "'}");
    }

    /** Sends requests until one is allowed from reserved tokens, and returns their number. */
    private static long makeBusy(RateLimiter limiter) {
        long[] allowed = {
            limiter.checkAll(Collections.nCopies(100, ANN)).stream()
                    .filter(Decision::allowed)
                    .count()
        };
        eventually().until(() -> limiter.checkInMemory(ANN).isPresent());
        return allowed[0] + 1;
    }

    private static long spendReserved(RateLimiter limiter) {
        long allowed = 0;
        while (limiter.checkInMemory(ANN).filter(Decision::allowed).isPresent()) {
            allowed++;
        }
        return allowed;
    }

    /** Lets the instance without reservations take all that Redis has left. */
    private static long exhaust(SharedLimits limits) {
        long left = limits.remaining("l0");
        return left > 0 && limits.exact.check("l0", "ann", left).allowed() ? left : 0;
    }

    @ParameterizedTest
    @ValueSource(strings = {"FixedWindow", "SlidingWindowCounter", "TokenBucket", "CalendarWindow"})
    void neverAllowsMoreThanTheLimit(String algorithm) {
        try (SharedLimits limits = new SharedLimits(limit(algorithm, "1s"))) {
            limits.advanceMillis(DAY - 2_000);
            List<RateLimiter> instances =
                    List.of(limits.instance().limiter(), limits.instance().limiter());
            List<Admission> admissions = new ArrayList<>();
            long now = DAY - 2_000;
            admissions.add(new Admission(now, makeBusy(instances.get(0))));
            Random random = new Random(51);
            for (int step = 0; step < 60; step++) {
                long pause = List.of(0, 10, 49, 49, 300, 900).get(random.nextInt(6));
                limits.advanceMillis(pause);
                now += pause;
                long allowed = random.nextInt(3) == 0 ? exhaust(limits) : 0;
                RateLimiter limiter = instances.get(random.nextInt(2));
                allowed += spendReserved(limiter);
                allowed += limiter.checkAll(Collections.nCopies(random.nextInt(60), ANN)).stream()
                        .filter(Decision::allowed)
                        .count();
                admissions.add(new Admission(now, allowed));
            }
            assertThat(highestUsage(algorithm, admissions)).isBetween(LIMIT / 2, LIMIT);
        }
    }

    /** Applies the definition of an algorithm to the times at which requests were really allowed. */
    private static long highestUsage(String algorithm, List<Admission> admissions) {
        long highest = 0;
        long used = 0;
        long before = 0;
        long since = 0;
        for (Admission admission : admissions) {
            long now = admission.millis();
            if (admission.cost() == 0) {
                continue;
            }
            long length = algorithm.equals("CalendarWindow") ? DAY : 1_000;
            if (algorithm.equals("TokenBucket")) {
                used = Math.max(0, used - (now - since) * LIMIT / length);
                since = now;
            } else if (now >= since + length) {
                before = algorithm.equals("SlidingWindowCounter") && now < since + 2 * length ? used : 0;
                used = 0;
                since = algorithm.equals("FixedWindow") ? now : now - now % length;
            }
            used += admission.cost();
            highest = Math.max(highest, used + before * (since + length - now) / length);
        }
        return highest;
    }

    @ParameterizedTest
    @ValueSource(strings = {"FixedWindow", "SlidingWindowCounter", "CalendarWindow"})
    void tokensExpireWithTheirWindow(String algorithm) {
        try (SharedLimits limits = new SharedLimits(limit(algorithm, "24h"))) {
            limits.exact.check(ANN);
            limits.advanceMillis(DAY - 100);
            RateLimiter limiter = limits.instance().limiter();
            makeBusy(limiter);
            limits.advanceMillis(100);
            assertThat(spendReserved(limiter)).isZero();
        }
    }

    @Test
    void aBucketDoesNotRefillTheTokensThatAreStillHeld() {
        try (SharedLimits limits = new SharedLimits(limit("TokenBucket", "1s"))) {
            RateLimiter limiter = limits.instance().limiter();
            makeBusy(limiter);
            // Enough to refill all that was used and reserved.
            limits.advanceMillis(49);
            long exact = exhaust(limits);
            long reserved = spendReserved(limiter);
            assertThat(reserved).isPositive();
            assertThat(exact + reserved).isBetween(LIMIT - LIMIT / 10 - 2 * BATCH, LIMIT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"FixedWindow", "SlidingWindowCounter", "TokenBucket", "LeakyBucket", "CalendarWindow"})
    void anInstanceWithholdsAtMostOneBatchAndReturnsIt(String algorithm) {
        try (SharedLimits limits = new SharedLimits(limit(algorithm, "24h"))) {
            RateLimiter limiter = limits.instance().limiter();
            long allowed = 0;
            // Each round has a higher demand, until the percentage bounds the batch.
            for (int round = 0; round < 6; round++) {
                allowed += spendReserved(limiter);
                assertThat(limiter.checkAll(Collections.nCopies(round == 0 ? 100 : 1, ANN)))
                        .allMatch(Decision::allowed);
                eventually().until(() -> limiter.checkInMemory(ANN).isPresent());
                allowed += round == 0 ? 101 : 2;
            }
            long unused = LIMIT - allowed;
            assertThat(unused - limits.remaining("l0")).isBetween(BATCH / 2, BATCH);

            limits.advanceMillis(1_250);
            eventually().until(() -> limits.remaining("l0") == unused);
            assertThat(spendReserved(limiter)).isZero();
        }
    }

    @Test
    void quietSubjectsAndRequestsWithAnExactLimitReserveNothing() {
        String reserving = limit("FixedWindow", "1h");
        try (SharedLimits limits = new SharedLimits(reserving)) {
            RateLimiter limiter = limits.instance().limiter();
            for (int second = 0; second < 3; second++) {
                limiter.checkAll(Collections.nCopies(19, ANN));
                limits.advanceMillis(1_000);
            }
            limits.apply(reserving, reserving.replace("'reservation': {}, ", ""));
            for (int i = 0; i < 5; i++) {
                limiter.checkAll(Collections.nCopies(30, ANN));
            }
            assertThat(limits.remaining("l0")).isEqualTo(LIMIT - 3 * 19 - 5 * 30);
            assertThat(limits.inMemory("allowed")).isZero();
        }
    }

    @Test
    void severalLimitsSpendTogetherAndAPolicyChangeReturnsTheTokens() {
        String first = limit("FixedWindow", "1h");
        String second = limit("CalendarWindow", "") + ", 'cost': 20";
        try (SharedLimits limits = new SharedLimits(first, second)) {
            RateLimiter limiter = limits.instance().limiter();
            long allowed = makeBusy(limiter);
            Decision refunded = limiter.checkInMemory(ANN).orElseThrow();
            assertThat(limiter.refund(refunded)).isTrue();
            assertThat(limiter.checkInMemory(SharedLimits.request("bob", ""))).isEmpty();

            limits.apply(first.replace("10000", "20000"), second);
            assertThat(limiter.checkInMemory(ANN)).isEmpty();
            limits.advanceMillis(1_250);
            eventually()
                    .until(() -> limits.remaining("l0") == 2 * LIMIT - allowed
                            && limits.remaining("l1") == LIMIT - 20 * allowed);
        }
    }

    @Test
    void withoutRedisTokensLastAtMostASecond() {
        try (SharedLimits limits = new SharedLimits(limit("FixedWindow", "1h") + ", 'onRedisFailure': 'Deny'")) {
            RateLimiter limiter = limits.instance().limiter();
            makeBusy(limiter);
            limits.kit.stopRedis();
            limits.advanceMillis(999);
            assertThat(limiter.check(ANN).allowed()).isTrue();
            limits.advanceMillis(1);
            assertThat(limiter.check(ANN)).matches(decision -> !decision.allowed() && decision.degraded());
        }
    }
}
