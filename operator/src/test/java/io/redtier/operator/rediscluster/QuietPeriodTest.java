package io.redtier.operator.rediscluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class QuietPeriodTest {

    private static final Duration INTERVAL = Duration.ofSeconds(15);

    /** Checks every 3 s for a minute, and returns the seconds at which the reconciliation is complete. */
    private static List<Integer> completeAt(IntFunction<String> state) {
        List<Integer> seconds = new ArrayList<>();
        QuietPeriod period = null;
        for (int second = 0; second <= 60; second += 3) {
            Instant now = Instant.ofEpochSecond(second);
            if (period == null
                    || !period.allowsShortCheck(now, INTERVAL)
                    || !period.state().equals(state.apply(second))) {
                seconds.add(second);
                period = QuietPeriod.after(period, state.apply(second), now, List.of());
            }
        }
        return seconds;
    }

    @Test
    void anIdleRedisClusterIsStillReconciledCompletelyOncePerInterval() {
        assertThat(completeAt(second -> "same")).containsExactly(0, 3, 6, 9, 12, 15, 30, 45, 60);
    }

    @Test
    void aChangeIsFollowedByAnIntervalOfCompleteReconciliations() {
        assertThat(completeAt(second -> second < 36 ? "before" : "after"))
                .containsExactly(0, 3, 6, 9, 12, 15, 30, 36, 39, 42, 45, 48, 51);
    }

    @Test
    void aClockThatStepsBackDoesNotPostponeTheCompleteReconciliation() {
        QuietPeriod period =
                new QuietPeriod("same", Instant.ofEpochSecond(1000), Instant.ofEpochSecond(2000), List.of());

        assertThat(period.allowsShortCheck(Instant.ofEpochSecond(2003), INTERVAL))
                .isTrue();
        assertThat(period.allowsShortCheck(Instant.ofEpochSecond(1500), INTERVAL))
                .isFalse();
    }

    @Test
    void aCheckOfUsersOrSecretsThatIsDueDoesNotWaitForTheInterval() {
        QuietPeriod period =
                new QuietPeriod("same", Instant.EPOCH, Instant.ofEpochSecond(27), List.of(Instant.ofEpochSecond(31)));

        assertThat(period.allowsShortCheck(Instant.ofEpochSecond(30), INTERVAL)).isTrue();
        assertThat(period.allowsShortCheck(Instant.ofEpochSecond(33), INTERVAL)).isFalse();
    }
}
