package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.MemoryFaults;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.ReplyLoss;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** A limit with statuses refunds a request exactly once, whichever call to Redis fails. */
class RefundsIT {

    private static final String RATE = "'rate': {'limit': 5, 'window': '24h'}";
    private static final String FIXED = "'FixedWindow', " + RATE;
    private static final RequestAttributes LOGIN =
            RequestAttributes.builder().method("POST").path("/login").build();

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final ReplyLoss network = new ReplyLoss(REDIS.server(), "logins");
    private final Jedis redis = REDIS.server().connect();
    private final List<Redtier> instances = new ArrayList<>();
    private RateLimiter limiter;
    private RateLimiter observer;

    @AfterEach
    void close() throws IOException {
        redis.configSet("min-replicas-to-write", "0");
        redis.configSet("maxmemory", "0");
        instances.forEach(Redtier::close);
        network.close();
        redis.close();
    }

    /** Two wrong logins stay counted, so that a second refund would be visible. */
    private void start(String algorithm, Redtier.Builder builder) {
        limiter = connect(builder, network.address(), algorithm);
        observer = connect(Instances.patient(), REDIS.server().address(), algorithm);
        respond(observer, observer.check(LOGIN), 401);
        respond(observer, observer.check(LOGIN), 401);
    }

    private RateLimiter connect(Redtier.Builder builder, String address, String algorithm) {
        Redtier redtier = builder.document(Documents.document(
                        Documents.standalone(address),
                        Documents.limits("{'logins': {'algorithm': " + algorithm + ", 'when': {'statuses': [401]}}}")))
                .build();
        instances.add(redtier);
        Instances.awaitConnected(redtier);
        return redtier.limiter();
    }

    private static void respond(RateLimiter limiter, Decision decision, int status) {
        limiter.track(decision).ifPresent(request -> {
            request.responded(status);
            request.finish().toCompletableFuture().join();
        });
    }

    private long remaining() {
        return observer.peek(LOGIN).limits().get(0).remaining();
    }

    private void awaitRemaining(long expected) {
        await().atMost(Duration.ofSeconds(20))
                .during(Duration.ofMillis(300))
                .until(this::remaining, left -> left == expected);
    }

    private Decision checkWithoutReply() {
        network.loseEvery(1);
        Decision decision = limiter.check(LOGIN);
        network.loseEvery(Integer.MAX_VALUE);
        assertThat(decision.degraded()).isTrue();
        return decision;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FIXED,
                "'SlidingWindowLog', " + RATE + ", 'onRedisFailure': 'Allow'",
                "'SlidingWindowCounter', " + RATE + ", 'onRedisFailure': 'Deny'",
                "'TokenBucket', " + RATE + ", 'onRedisFailure': 'Allow'",
                "'CalendarWindow', 'rate': {'limit': 5}, 'calendar': {'period': 'Month'}"
            })
    void aCheckThatRanWithoutAReplyIsRefunded(String algorithm) {
        start(algorithm, Instances.patient());
        Decision decision = checkWithoutReply();
        if (decision.allowed()) {
            assertThat(remaining()).isEqualTo(2);
            respond(limiter, decision, 200);
        }
        awaitRemaining(3);
    }

    @Test
    void aWrongLoginStaysCountedAlthoughItsCheckGotNoReply() {
        start(FIXED, Instances.patient());
        respond(limiter, checkWithoutReply(), 401);
        awaitRemaining(2);
    }

    @Test
    void aRepeatedRefundCountsOnce() {
        start(FIXED, Instances.patient());
        Decision decision = limiter.check(LOGIN);
        network.loseEvery(1);
        respond(limiter, decision, 200);
        eventually().until(network::lost, actual -> actual >= 3);
        network.loseEvery(Integer.MAX_VALUE);
        awaitRemaining(3);
    }

    @Test
    void theFirstCheckAfterAnOutageIsNotRejectedForOverdueRefunds() {
        start(FIXED, Instances.patient());
        List<Decision> running = List.of(limiter.check(LOGIN), limiter.check(LOGIN), limiter.check(LOGIN));
        redis.configSet("min-replicas-to-write", "1");
        running.forEach(decision -> respond(limiter, decision, 200));
        assertThat(remaining()).isZero();
        redis.configSet("min-replicas-to-write", "0");
        assertThat(limiter.check(LOGIN)).matches(next -> next.allowed() && !next.degraded());
        awaitRemaining(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void checksThatTimeOutInAStallAreRefunded(boolean pipelined) {
        start(FIXED, Redtier.builder());
        respond(limiter, limiter.check(LOGIN), 200);
        REDIS.server().suspend();
        try {
            for (int i = 0; i < 3; i++) {
                respond(
                        limiter,
                        pipelined ? limiter.checkAll(List.of(LOGIN), () -> {}).get(0) : limiter.check(LOGIN),
                        200);
            }
        } finally {
            REDIS.server().resume();
        }
        awaitRemaining(3);
    }

    @Test
    void aFullRedisAcceptsARepeatedRefund() {
        start(FIXED, Instances.patient());
        Decision decision = checkWithoutReply();
        MemoryFaults.limit(redis, 1);
        respond(limiter, decision, 200);
        awaitRemaining(3);
    }

    @Test
    void onlyRunningRequestsHaveARecordAndItsEvictionLosesNoRefund() {
        start(FIXED, Instances.patient());
        respond(limiter, limiter.check(LOGIN), 200);
        Decision running = limiter.check(LOGIN);
        assertThat(redis.keys("*:request:*")).hasSize(1).allSatisfy(key -> {
            assertThat(redis.ttl(key)).isBetween(1L, 3600L);
            redis.del(key);
        });
        respond(limiter, running, 200);
        assertThat(remaining()).isEqualTo(3);
    }
}
