package io.redtier.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.LockHandle;
import io.redtier.runtime.lock.LeaseLock;
import io.redtier.runtime.lock.ScheduledRuns;
import io.redtier.runtime.lock.Tick;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two instances compete for the ticks of a scheduled method, on the test kit's clock. */
class ScheduledRunsTest {
    private static final Instant NOON = Instant.parse("2027-01-01T12:00:00Z");
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final InMemoryRedtier kit = InMemoryRedtier.start(
            Policies.at("anywhere:6379"), settings -> settings.commandTimeout(Duration.ofSeconds(10)));
    private final ScheduledRuns first = kit.redtier().internals().scheduledRuns();
    private final ScheduledRuns second =
            new ScheduledRuns(name -> (LeaseLock) kit.redtier().lock(name));

    @AfterEach
    void stop() {
        kit.close();
    }

    private static boolean runs(ScheduledRuns instance, Tick tick) {
        Optional<ScheduledRuns.Run> run = instance.begin("short", "-", tick);
        run.ifPresent(ScheduledRuns.Run::end);
        return run.isPresent();
    }

    private static Tick minutely(String method, int minute) {
        return Tick.ofCron(method, NOON.plusSeconds(60L * minute), NOON.plusSeconds(60L * (minute + 1)));
    }

    private void pass(long millis) {
        kit.time().advance(Duration.ofMillis(millis));
    }

    @Test
    void anInstanceWhoseClockIsSeveralTicksBehindRepeatsNone() {
        for (int minute = 0; minute < 5; minute++) {
            assertThat(runs(first, minutely("report", minute))).isTrue();
            pass(60_000);
        }
        assertThat(runs(second, minutely("report", 0))).isFalse();
        assertThat(runs(first, minutely("report", 4))).isFalse();
        assertThat(runs(second, minutely("report", 5))).isTrue();
    }

    @Test
    void methodsThatShareALockHaveTheirOwnTicks() {
        assertThat(runs(first, minutely("report", 0))).isTrue();
        assertThat(runs(second, minutely("cleanup", 0))).isTrue();
    }

    @Test
    void aTickIsSkippedWhileTheLockIsHeld() {
        try (LockHandle unused = kit.redtier().lock("short").acquire("-")) {
            assertThat(runs(second, minutely("report", 0))).isFalse();
        }
        assertThat(runs(second, minutely("report", 1))).isTrue();
    }

    @Test
    void aFixedRateStaysWithOneInstanceUntilItMissesAPeriod() {
        Tick tick = Tick.ofFixedRate("poll", SECOND);
        for (int i = 0; i < 3; i++) {
            assertThat(runs(first, tick)).as("slightly early").isTrue();
            pass(900);
            assertThat(runs(second, tick)).isFalse();
            pass(90);
        }
        pass(20);
        assertThat(runs(second, tick)).isTrue();
        assertThat(runs(first, tick)).isFalse();
    }

    @Test
    void aFixedDelayCountsFromTheEndOfARun() {
        Tick tick = Tick.ofFixedDelay("poll", SECOND);
        ScheduledRuns.Run run = first.begin("short", "-", tick).orElseThrow();
        pass(1100);
        assertThat(runs(second, tick)).isFalse();
        run.end();
        pass(900);
        assertThat(runs(second, tick)).isFalse();
        pass(200);
        assertThat(runs(second, tick)).isTrue();
    }
}
