package io.redtier.runtime.limit;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;
import static io.redtier.runtime.redis.script.ScriptValues.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.limit.LimitTrial.Act;
import io.redtier.runtime.limit.LimitTrial.Leap;
import io.redtier.runtime.limit.LimitTrial.Step;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.RoundTrips;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.DoubleBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Refunds in a long {@code SlidingWindowLog}, under the test's clock, also alongside version 1.4.0. */
class LogRefundsIT {
    private static final long WINDOW_MICROS = 1_000_000;
    private static final byte[] KEY = bytes("log");

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final Jedis redis = REDIS.server().connect();
    private final byte[] current = LimitTrial.script(redis);
    private long micros = 1_700_000_000_000_000L;

    private record Request(long cost, long time) {}

    @AfterEach
    void close() {
        redis.close();
    }

    private static LimitEntry log(int limit) {
        return Documents.limit("l", Algorithm.SlidingWindowLog, new Rate(limit, Duration.ofSeconds(1), null));
    }

    private DoubleBuffer run(byte[] script, LimitCall.Mode mode, LimitCall call) {
        redis.mset(LimitTrial.SECONDS, "" + micros / 1_000_000, LimitTrial.MICROS, "" + micros % 1_000_000);
        byte[] reply = (byte[]) redis.evalsha(script, List.of(KEY), LimitCall.arguments(mode, List.of(call)));
        return ByteBuffer.wrap(reply).asDoubleBuffer();
    }

    private boolean check(byte[] script, PreparedLimit limit, long cost) {
        return run(script, LimitCall.Mode.COUNT, new LimitCall(limit, "ann", cost))
                        .get(0)
                == 1;
    }

    /** Returns what remains afterward. */
    private double refund(byte[] script, PreparedLimit limit, Request request) {
        return run(script, LimitCall.Mode.REFUND, new LimitCall(limit, "ann", request.cost(), request.time()))
                .get(2);
    }

    private List<Request> fill(PreparedLimit limit, int count, int microsBetween) {
        List<Request> requests = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            micros += microsBetween;
            assertThat(check(current, limit, 1)).isTrue();
            requests.add(new Request(1, micros));
        }
        return requests;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void refundsNeitherMoveLaterRequestsNorLeaveTheirEntries(int microsBetween) {
        PreparedLimit limit = new PreparedLimit("l", log(2_000));
        List<Request> requests = fill(limit, 2_000, microsBetween);

        redis.configResetStat();
        assertThat(refund(current, limit, requests.remove(1_000))).isEqualTo(1);
        assertThat(RoundTrips.commands(redis)).isLessThan(40);

        for (int i = 0; i < 1_990; i++) {
            assertThat(refund(current, limit, requests.remove(5))).isEqualTo(2 + i);
        }
        assertThat(RoundTrips.commands(redis)).isLessThan(40 * 2_000);
        assertThat(redis.llen(KEY)).isLessThanOrEqualTo(2L * requests.size());
    }

    @Test
    void aRetryTimeBeyondManyRefundedRequestsIsLateEnough() {
        PreparedLimit limit = new PreparedLimit("l", log(500));
        List<Request> requests = fill(limit, 500, 1_000);
        requests.subList(1, 150).forEach(request -> refund(current, limit, request));

        DoubleBuffer rejected = run(current, LimitCall.Mode.COUNT, new LimitCall(limit, "ann", 151));
        assertThat(rejected.get(0)).isZero();
        micros += (long) rejected.get(4);

        assertThat(check(current, limit, 151)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aLongLogDecidesAsIfRefundedRequestsHadNeverCome(long seed) {
        Random random = new Random(seed);
        LimitTrial trial = new LimitTrial(seed == 1 ? List.of(log(150)) : List.of(log(150), log(120)), redis, "ann");
        for (int i = 0; i < 3_000; i++) {
            long pause = random.nextInt(300) == 0 ? random.nextInt(900) : random.nextInt(3) * 3;
            long cost = 1L + random.nextInt(3);
            trial.advance(new Step(Act.CHECK, Leap.SOMEWHERE, pause, 0, cost));
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> trial.giveBack(new Step(Act.REFUND, Leap.SOMEWHERE, random.nextInt(10_000), 0, 0));
                case 3 -> trial.ask(new Step(Act.PEEK, Leap.SOMEWHERE, 0, 0, cost), true);
                default -> trial.ask(new Step(Act.CHECK, Leap.SOMEWHERE, 0, 0, cost), true);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 20, 50, 90})
    void togetherWithVersion140NoMoreThanTheLimitIsAllowed(int percentOfOldCalls) throws IOException {
        byte[] old;
        try (InputStream in = getClass().getResourceAsStream("/redtier/1.4.0/limits.lua")) {
            old = LimitTrial.script(redis, text(in.readAllBytes()));
        }
        PreparedLimit limit = new PreparedLimit("l", log(200));
        Random random = new Random(percentOfOldCalls);
        List<Request> counted = new ArrayList<>();
        int rejected = 0;
        for (int i = 0; i < 4_000; i++) {
            micros += random.nextInt(300) == 0 ? random.nextInt(900_000) : random.nextInt(3) * 2_000;
            counted.removeIf(request -> request.time() + WINDOW_MICROS <= micros);
            byte[] script = random.nextInt(100) < percentOfOldCalls ? old : current;
            long cost = 1L + random.nextInt(3);
            if (!counted.isEmpty() && random.nextInt(4) == 0) {
                refund(
                        script,
                        limit,
                        counted.remove(random.nextBoolean() ? counted.size() - 1 : random.nextInt(counted.size())));
            } else if (check(script, limit, cost)) {
                counted.add(new Request(cost, micros));
            } else {
                rejected++;
            }
            long free = 200 - counted.stream().mapToLong(Request::cost).sum();
            for (byte[] reader : List.of(old, current)) {
                assertThat(run(reader, LimitCall.Mode.PEEK, new LimitCall(limit, "ann", 1))
                                .get(2))
                        .isBetween(0.0, (double) free);
            }
        }
        assertThat(rejected).isBetween(1, 2_000);

        micros += WINDOW_MICROS;
        assertThat(check(old, limit, 200)).isTrue();
    }
}
