package io.redtier.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.redtier.crds.rediscluster.BackupSpec;
import io.redtier.operator.schedule.CronSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulesTest {

    private static final Instant NOW = Instant.parse("2026-12-21T12:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 3 * * *    | UTC            | 2026-12-21T12:00:00Z | 2026-12-21T03:00:00Z | 2026-12-22T03:00:00Z
            0 3 * * *    | UTC            | 2026-12-21T03:00:00Z | 2026-12-21T03:00:00Z | 2026-12-22T03:00:00Z
            0 3 * * *    | Asia/Seoul     | 2026-12-21T12:00:00Z | 2026-12-20T18:00:00Z | 2026-12-21T18:00:00Z
            30 4 * * SUN | UTC            | 2026-12-21T12:00:00Z | 2026-12-20T04:30:00Z | 2026-12-27T04:30:00Z
            */15 * * * * | UTC            | 2026-12-21T12:07:00Z | 2026-12-21T12:00:00Z | 2026-12-21T12:15:00Z
            0 0 1 * *    | UTC            | 2026-12-21T12:00:00Z | 2026-12-01T00:00:00Z | 2027-01-01T00:00:00Z
            0 3 * * SUN-THU | UTC         | 2026-12-25T12:00:00Z | 2026-12-24T03:00:00Z | 2026-12-27T03:00:00Z
            0 3 ? * sun-thu | UTC         | 2026-12-25T12:00:00Z | 2026-12-24T03:00:00Z | 2026-12-27T03:00:00Z
            0 3 * * SUN-SAT | UTC         | 2026-12-26T12:00:00Z | 2026-12-26T03:00:00Z | 2026-12-27T03:00:00Z
            0 3 * * SUN-SAT/3 | UTC       | 2026-12-21T12:00:00Z | 2026-12-20T03:00:00Z | 2026-12-23T03:00:00Z
            0 3 * * FRI-SUN | UTC         | 2026-12-21T12:00:00Z | 2026-12-20T03:00:00Z | 2026-12-25T03:00:00Z
            0 3 * * SUN-SUN | UTC         | 2026-12-21T12:00:00Z | 2026-12-20T03:00:00Z | 2026-12-27T03:00:00Z
            0 3 * * 7    | UTC            | 2026-12-21T12:00:00Z | 2026-12-20T03:00:00Z | 2026-12-27T03:00:00Z
            0 3 1 jan-mar ? | UTC         | 2026-12-21T12:00:00Z | 2026-03-01T03:00:00Z | 2027-01-01T03:00:00Z
            0 3 22 * FRI | UTC            | 2026-12-21T12:00:00Z | 2026-12-18T03:00:00Z | 2026-12-22T03:00:00Z
            0  3 * * *   | UTC            | 2026-12-21T03:00:00.5Z | 2026-12-21T03:00:00Z | 2026-12-22T03:00:00Z
            0 3 * * *    | UTC            | 2026-12-21T02:59:59.5Z | 2026-12-20T03:00:00Z | 2026-12-21T03:00:00Z
            @hourly      | UTC            | 2026-12-21T12:07:00Z | 2026-12-21T12:00:00Z | 2026-12-21T13:00:00Z
            @daily       | Asia/Seoul     | 2026-12-21T12:00:00Z | 2026-12-20T15:00:00Z | 2026-12-21T15:00:00Z
            @midnight    | UTC            | 2026-12-21T12:00:00Z | 2026-12-21T00:00:00Z | 2026-12-22T00:00:00Z
            @weekly      | UTC            | 2026-12-21T12:00:00Z | 2026-12-20T00:00:00Z | 2026-12-27T00:00:00Z
            @monthly     | UTC            | 2026-11-21T12:00:00Z | 2026-11-01T00:00:00Z | 2026-12-01T00:00:00Z
            @yearly      | UTC            | 2026-11-21T12:00:00Z | 2026-01-01T00:00:00Z | 2027-01-01T00:00:00Z
            @annually    | UTC            | 2026-11-21T12:00:00Z | 2026-01-01T00:00:00Z | 2027-01-01T00:00:00Z
            """)
    void saysWhatWasAndIsDue(String cron, String zone, Instant now, Instant last, Instant next) {
        CronSchedule schedule = Schedules.of(spec(cron, zone), now);

        assertThat(schedule.last(now)).contains(last);
        assertThat(schedule.next(now)).contains(next);
    }

    /** Clocks in Berlin go from 2:00 to 3:00 on 2027-03-28. */
    @Test
    void aTimeThatTheClockSkipsIsDueAllTheSame() {
        Instant morning = Instant.parse("2027-03-28T08:00:00Z");

        assertThat(Schedules.of(spec("30 2 * * *", "Europe/Berlin"), morning).last(morning))
                .contains(Instant.parse("2027-03-28T01:30:00Z"));
    }

    /** They go back from 3:00 to 2:00 on 2026-10-25. */
    @Test
    void whenTheClockGoesBackYesterdayStaysWhereItWas() {
        Instant morning = Instant.parse("2026-10-25T08:00:00Z");

        assertThat(Schedules.of(spec("0 22 * * *", "Europe/Berlin"), morning).last(morning))
                .contains(Instant.parse("2026-10-24T20:00:00Z"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 3 31 2 *  | UTC        | spec.backup.schedule: 0 3 31 2 * never matches a date; correct the day or the month
            0 25 * * *  | UTC        | spec.backup.schedule:
            0 3 * * *   | Asia/Soul  | spec.backup.timeZone: unknown time zone Asia/Soul; use a name from the tz database, such as Asia/Seoul or UTC
            """)
    void whatNeverComesIsRefused(String cron, String zone, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Schedules.of(spec(cron, zone), NOW))
                .withMessageStartingWith(message);
    }

    /** In Berlin, clocks change at 01:00 UTC: back on 2026-10-25, and forward on 2027-03-28. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            30 2 * * * | 2026-10-25 | 00:30
            0 3 * * *  | 2026-10-25 | 02:00
            30 * * * * | 2026-10-25 | 00:30 01:30 02:30 03:30
            30 2 * * * | 2027-03-28 | 01:30
            30 * * * * | 2027-03-28 | 00:30 01:30 02:30 03:30
            """)
    void eachTimeIsDueOnceOnANightWhenClocksChange(String cron, String day, String expected) {
        Instant midnight = Instant.parse(day + "T00:00:00Z");
        Instant end = midnight.plus(Duration.ofHours(4));
        CronSchedule schedule = Schedules.of(spec(cron, "Europe/Berlin"), midnight);
        List<Instant> minutes = Stream.iterate(midnight, end::isAfter, now -> now.plusSeconds(60))
                .toList();
        List<Instant> due = Stream.of(expected.split(" "))
                .map(time -> Instant.parse(day + "T" + time + ":00Z"))
                .toList();

        assertThat(minutes.stream()
                        .flatMap(now -> schedule.last(now).stream())
                        .filter(midnight::isBefore)
                        .distinct())
                .containsExactlyElementsOf(due);
        assertThat(minutes.stream()
                        .flatMap(now -> schedule.next(now).stream())
                        .filter(end::isAfter)
                        .distinct())
                .containsExactlyElementsOf(due);
    }

    private static BackupSpec spec(String cron, String zone) {
        BackupSpec spec = new BackupSpec();
        spec.setSchedule(cron);
        spec.setTimeZone(zone);
        return spec;
    }
}
