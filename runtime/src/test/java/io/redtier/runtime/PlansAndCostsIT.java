package io.redtier.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Plans, overrides, and costs that are known after the response. */
class PlansAndCostsIT {
    private static final String DAILY = "'rate': {'limit': 10, 'window': '24h'}";
    private static final String PLANS = """
            'plans': {'from': 'Header', 'name': 'X-Plan',
                      'rates': [{'name': 'pro', 'limit': 30}, {'name': 'blocked', 'limit': 0}]}""";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static Redtier redtier(String limits) {
        Redtier redtier = Instances.patient()
                .document(Documents.document(Documents.standalone(REDIS.server().address()), Documents.limits(limits)))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    private static String counting(String algorithm) {
        return "'algorithm': '" + algorithm + "', "
                + (algorithm.equals("CalendarWindow")
                        ? "'rate': {'limit': 10}, 'calendar': {'period': 'Month'}"
                        : DAILY);
    }

    private static RequestAttributes request(String user, String plan, boolean trusted) {
        return RequestAttributes.builder()
                .method("GET")
                .path("/")
                .header("X-User-Id", user)
                .header("X-Plan", plan)
                .fromTrustedProxy(trusted)
                .build();
    }

    private static long remaining(Decision decision) {
        return decision.limits().get(0).remaining();
    }

    private static long limit(Decision decision) {
        return decision.limits().get(0).policy().rate().limit();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FixedWindow",
                "SlidingWindowLog",
                "SlidingWindowCounter",
                "TokenBucket",
                "LeakyBucket",
                "CalendarWindow"
            })
    void changingPlanKeepsWhatWasUsed(String algorithm) {
        try (Redtier redtier = redtier("{'api': {" + counting(algorithm) + ", " + PLANS + "}}")) {
            RateLimiter limiter = redtier.limiter();
            assertThat(limiter.check("api", "ann", 10).allowed()).isTrue();
            assertThat(limiter.check(request("ann", "", true)).allowed()).isFalse();

            Decision upgraded = limiter.check(request("ann", "pro", true));
            assertThat(remaining(upgraded)).isEqualTo(19);
            assertThat(RateLimitHeaders.of(upgraded).get("RateLimit-Policy")).startsWith("\"api\";q=30;w=");

            assertThat(limiter.check(request("ann", "", true)).allowed()).isFalse();
            assertThat(limiter.check(request("ann", "blocked", true)).allowed()).isFalse();
            assertThat(limiter.refund(upgraded)).isTrue();
            assertThat(remaining(limiter.forPlan("pro").peek("api", "ann", 1))).isEqualTo(20);
        }
    }

    @Test
    void ignoresThePlanHeaderOfAnUntrustedSender() {
        try (Redtier redtier = redtier("{'api': {" + counting("FixedWindow") + ", " + PLANS + "}}")) {
            List<Decision> decisions = redtier.limiter()
                    .checkAll(List.of(
                            request("ann", "pro", false), request("ann", "pro", true), request("ann", "gold", true)));
            assertThat(decisions).extracting(PlansAndCostsIT::limit).containsExactly(10L, 30L, 10L);
            assertThat(decisions).extracting(PlansAndCostsIT::remaining).containsExactly(9L, 28L, 7L);
        }
    }

    @Test
    void anOverrideTakesPrecedenceOverThePlan() {
        try (Redtier redtier = redtier(
                "{'api': {" + counting("FixedWindow") + ", " + PLANS
                        + ", 'overrides': [{'subjects': ['auth0|42', 'acme'], 'limit': 5}, {'subjects': ['eve'], 'plan': 'blocked'}]}}")) {
            RateLimiter limiter = redtier.limiter();
            assertThat(limit(limiter.check(request("auth0|42", "pro", true)))).isEqualTo(5);
            assertThat(limit(limiter.forPlan("pro").check("api", "acme", 1))).isEqualTo(5);
            assertThat(limit(redtier.asyncLimiter()
                            .forPlan("pro")
                            .check("api", "bob", 1)
                            .toCompletableFuture()
                            .join()))
                    .isEqualTo(30);
            assertThat(limiter.check(request("eve", "pro", true)).allowed()).isFalse();
        }
    }

    @Test
    void aBucketOutlivesTheFasterPlan() {
        try (Redtier redtier = redtier("{'api': {'algorithm': 'TokenBucket', " + DAILY
                        + ", 'plans': {'rates': [{'name': 'pro', 'limit': 10000}]}}}");
                Jedis redis = REDIS.server().connect()) {
            redtier.limiter().forPlan("pro").check("api", "ann", 20);
            Decision downgraded = redtier.limiter().check("api", "ann", 1);
            assertThat(downgraded.allowed()).isFalse();
            assertThat(redis.pttl(redtier.limiter().explain("api", "ann").redisKey()))
                    .isGreaterThan(downgraded.limits().get(0).retryAfter().toMillis());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FixedWindow",
                "SlidingWindowLog",
                "SlidingWindowCounter",
                "TokenBucket",
                "LeakyBucket",
                "CalendarWindow"
            })
    void aReportedCostCanExceedTheLimit(String algorithm) {
        try (Redtier redtier = redtier("{'tokens': {" + counting(algorithm) + ", " + PLANS
                + ", 'responseCost': {'header': 'X-Cost'}}," + " 'x-requests': {" + counting(algorithm) + "}}")) {
            RateLimiter limiter = redtier.limiter();
            assertThat(limiter.charge(limiter.check(request("ann", "", true)), 4))
                    .isTrue();
            assertThat(remaining(limiter.peek("tokens", "ann", 1))).isEqualTo(6);

            Decision second = limiter.check(request("ann", "", true));
            assertThat(redtier.asyncLimiter()
                            .charge(second, 21)
                            .toCompletableFuture()
                            .join())
                    .isTrue();
            Decision inDebt = limiter.check(request("ann", "", true));
            assertThat(inDebt.allowed()).isFalse();
            assertThat(inDebt.binding().orElseThrow().retryAfter()).isPositive();
            limiter.charge(inDebt, 100);
            assertThat(remaining(limiter.forPlan("pro").peek("tokens", "ann", 1)))
                    .isEqualTo(5);
            assertThat(remaining(limiter.peek("x-requests", "ann", 1))).isEqualTo(8);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7      | 3
            ' 7 '  | 3
            2.1    | 7
            0      | 9
            -5     | 9
            +5     | 9
            many   | 9
            1e3    | 9
            NaN    | 9
            '3, 4' | 9
            ''     | 9
            """)
    void readsTheCostOfAResponse(String reported, long remaining) {
        try (Redtier redtier =
                redtier("{'tokens': {" + counting("FixedWindow") + ", 'responseCost': {'header': 'X-Cost'}}}")) {
            AdmittedRequest admitted = redtier.limiter()
                    .track(redtier.limiter().check(request("ann", "", false)))
                    .orElseThrow();
            admitted.report("x-cost", reported);
            admitted.report("X-Cost", reported);
            admitted.report("X-Other", "9");
            admitted.finish().toCompletableFuture().join();
            assertThat(remaining(redtier.limiter().peek("tokens", "ann", 1))).isEqualTo(remaining);
        }
    }

    @Test
    void aHugeCostLeavesADebtOfAThousandWindows() {
        try (Redtier redtier =
                redtier("{'tokens': {" + counting("TokenBucket") + ", 'responseCost': {'header': 'X-Cost'}}}")) {
            RateLimiter limiter = redtier.limiter();
            Decision decision = limiter.check("tokens", "ann", 1);
            assertThatThrownBy(() -> limiter.charge(decision, -1)).hasMessageContaining("use 0 or more");
            AdmittedRequest admitted = limiter.track(decision).orElseThrow();
            admitted.report("X-Cost", "9".repeat(40));
            admitted.finish().toCompletableFuture().join();
            assertThat(limiter.charge(decision, Long.MAX_VALUE)).isTrue();
            assertThat(limiter.check("tokens", "ann", 1).limits().get(0).retryAfter())
                    .isBetween(Duration.ofDays(999), Duration.ofDays(1001));
        }
    }
}
