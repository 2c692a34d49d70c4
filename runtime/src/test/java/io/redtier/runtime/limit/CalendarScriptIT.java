package io.redtier.runtime.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimitHeaders;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.limit.LimitCall.Mode;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.OneRedis;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Calendar quotas in a real Redis whose clock the test sets, independently of the instance's clock. */
class CalendarScriptIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private Jedis redis;
    private byte[] sha;
    private long serverMillis;
    private Duration skew = Duration.ZERO;

    @BeforeEach
    void connect() {
        redis = REDIS.server().connect();
        sha = LimitTrial.script(redis);
    }

    @AfterEach
    void close() {
        redis.close();
    }

    private PreparedLimit quota(String period, String zone) {
        LimitEntry limit = Documents.limits(
                        "{'q': {'algorithm': 'CalendarWindow', 'rate': {'limit': 2}, 'calendar': {'period': '%s', 'timeZone': '%s'}}}"
                                .formatted(period, zone))
                .get("q");
        return new PreparedLimit("q", limit, () -> serverMillis + skew.toMillis());
    }

    private byte[] run(Instant time, String key, Supplier<List<byte[]>> arguments) {
        serverMillis = time.toEpochMilli();
        redis.mset(
                LimitTrial.SECONDS,
                Long.toString(serverMillis / 1000),
                LimitTrial.MICROS,
                Long.toString(serverMillis % 1000 * 1000));
        return (byte[]) redis.evalsha(sha, List.of(key.getBytes(StandardCharsets.UTF_8)), arguments.get());
    }

    private Decision.Limit check(PreparedLimit quota, Instant time) {
        List<LimitCall> calls = List.of(new LimitCall(quota, "ann", 1));
        return LimitCall.answers(
                        Mode.COUNT, calls, run(time, quota.key("ann"), () -> LimitCall.arguments(Mode.COUNT, calls)))
                .get(0);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            Day,   Europe/Berlin,    2027-03-27T23:00:00Z, 2027-03-28T22:00:00Z
            Day,   Europe/Berlin,    2027-10-30T22:00:00Z, 2027-10-31T23:00:00Z
            Day,   America/Santiago, 2023-09-03T04:00:00Z, 2023-09-04T03:00:00Z
            Month, UTC,              2028-02-01T00:00:00Z, 2028-03-01T00:00:00Z
            Month, Asia/Kolkata,     2026-11-30T18:30:00Z, 2026-12-31T18:30:00Z
            Month, America/New_York, 2027-03-01T05:00:00Z, 2027-04-01T04:00:00Z
            """)
    void aQuotaLastsExactlyOnePeriod(String period, String zone, Instant start, Instant end) {
        PreparedLimit quota = quota(period, zone);
        Duration length = Duration.between(start, end);
        assertThat(check(quota, start.minusMillis(1)).resetAfter()).isEqualTo(Duration.ofMillis(1));

        Decision.Limit first = check(quota, start);
        assertThat(RateLimitHeaders.of(new Decision(true, false, List.of(first))))
                .containsEntry("RateLimit-Policy", "\"q\";q=2;w=" + length.toSeconds())
                .containsEntry("RateLimit", "\"q\";r=1;t=" + length.toSeconds());
        assertThat(redis.get(LimitTrial.TTL)).isEqualTo(Long.toString(length.toMillis()));
        assertThat(check(quota, end.minusMillis(1)).within()).isTrue();
        assertThat(check(quota, end.minusMillis(1)).retryAfter()).isEqualTo(Duration.ofMillis(1));
        assertThat(check(quota, end).remaining()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT5M", "-PT5M", "P1D", "P400D", "-P400D"})
    void theClockOfRedisDecides(Duration instanceAhead) {
        skew = instanceAhead;
        PreparedLimit quota = quota("Day", "UTC");
        Instant time = Instant.parse("2027-01-15T23:58:00Z");
        check(quota, time);
        assertThat(check(quota, time).resetAfter()).isEqualTo(Duration.ofMinutes(2));
        assertThat(check(quota, time.plusSeconds(119)).within()).isFalse();
        assertThat(check(quota, time.plusSeconds(120)).remaining()).isEqualTo(1);
    }

    @Test
    void aClockThatStepsBackOverMidnightGivesNothingAway() {
        PreparedLimit quota = quota("Month", "UTC");
        Instant midnight = Instant.parse("2027-02-01T00:00:00Z");
        check(quota, midnight);
        assertThat(check(quota, midnight.minusSeconds(5)).remaining()).isZero();
        assertThat(check(quota, midnight.plusSeconds(5)).within()).isFalse();
    }

    @Test
    void anotherTimeZoneKeepsTheUsageAndMovesTheEnd() {
        Instant time = Instant.parse("2027-01-31T20:00:00Z");
        check(quota("Month", "Europe/Berlin"), time);
        Decision.Limit moved = check(quota("Month", "UTC"), time);
        assertThat(moved.remaining()).isZero();
        assertThat(moved.resetAfter()).isEqualTo(Duration.ofHours(4));
        assertThat(redis.get(LimitTrial.TTL))
                .isEqualTo(Long.toString(Duration.ofHours(4).toMillis()));
    }

    /** The quota is used up in one zone, and the next request comes after a change to another zone. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            Month, UTC,        2027-01-20T12:00:00Z, Asia/Tokyo,          2027-01-31T14:59:00Z, false, 2027-01-31T15:00:00Z
            Month, UTC,        2027-01-20T12:00:00Z, Asia/Tokyo,          2027-01-31T15:30:00Z, true,  2027-02-28T15:00:00Z
            Month, UTC,        2027-01-20T12:00:00Z, America/Los_Angeles, 2027-01-21T12:00:00Z, false, 2027-02-01T08:00:00Z
            Month, Asia/Tokyo, 2027-01-31T16:00:00Z, UTC,                 2027-01-31T17:00:00Z, false, 2027-02-28T15:00:00Z
            Day,   UTC,        2027-01-20T12:00:00Z, Asia/Tokyo,          2027-01-20T14:00:00Z, false, 2027-01-20T15:00:00Z
            Day,   UTC,        2027-01-20T12:00:00Z, Asia/Tokyo,          2027-01-20T15:30:00Z, true,  2027-01-21T15:00:00Z
            Day,   Asia/Tokyo, 2027-01-20T16:00:00Z, UTC,                 2027-01-21T01:00:00Z, false, 2027-01-21T15:00:00Z
            Day,   America/Los_Angeles, 2027-01-20T09:00:00Z, Asia/Tokyo, 2027-01-20T16:00:00Z, false, 2027-01-21T08:00:00Z
            """)
    void usageEndsWithItsPeriodAfterAChangeOfTheTimeZone(
            String period, String before, Instant used, String after, Instant next, boolean allowed, Instant end) {
        check(quota(period, before), used);
        check(quota(period, before), used);

        Decision.Limit answer = check(quota(period, after), next);

        assertThat(answer.within()).isEqualTo(allowed);
        assertThat(next.plus(answer.resetAfter())).isEqualTo(end);
        assertThat(check(quota(period, after), end).remaining()).isEqualTo(1);
    }

    @Test
    void instancesWithDifferentTimeZonesDoNotResetEachOther() {
        Instant time = Instant.parse("2027-01-20T16:00:00Z");
        int allowed = 0;
        for (int i = 0; i < 10; i++) {
            allowed +=
                    check(quota("Day", i % 2 == 0 ? "Asia/Tokyo" : "UTC"), time).within() ? 1 : 0;
        }
        assertThat(allowed).isEqualTo(2);
    }

    @Test
    void aRefundFollowsTheEndThatAnotherTimeZoneHasMoved() {
        Instant time = Instant.parse("2027-01-20T12:00:00Z");
        PreparedLimit utc = quota("Month", "UTC");
        List<LimitCall> refund =
                List.of(new LimitCall(utc, "ann", 1, check(utc, time).place()));
        check(quota("Month", "Asia/Tokyo"), time);

        run(time, utc.key("ann"), () -> LimitCall.arguments(Mode.REFUND, refund));

        assertThat(check(utc, time).within()).isTrue();
    }

    @Test
    void usageShowsADebt() {
        PreparedLimit quota = quota("Day", "UTC");
        Instant time = Instant.parse("2027-01-15T12:00:00Z");
        run(time, quota.key("ann"), () -> LimitCall.arguments(Mode.CHARGE, List.of(new LimitCall(quota, "ann", 7))));
        SubjectUsage usage = new SubjectUsage("q", quota.policy(), "ann", null, time::toEpochMilli);
        assertThat(usage.read(run(time, usage.key(), usage::arguments)))
                .isEqualTo(new SubjectUsage.Usage(
                        7,
                        2,
                        Duration.ofHours(12),
                        Instant.parse("2027-01-16T00:00:00Z").toEpochMilli()));
    }
}
