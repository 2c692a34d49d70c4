package io.redtier.operator.rediscluster.demotion;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.demotion.DisconnectSchedule.Decision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DisconnectScheduleTest {

    private static final Instant DEMOTION = Instant.parse("2027-01-01T00:00:00Z");

    private Optional<String> annotation =
            DisconnectSchedule.decide(true, Optional.empty(), DEMOTION).annotation();

    @Test
    void disconnectsFourTimesWithinFifteenSecondsAndThenStops() {
        assertThat(disconnections(LongStream.range(0, 600))).containsExactly(1L, 3L, 7L, 13L);
        assertThat(annotation).isEmpty();
    }

    @Test
    void combinesTheRoundsThatARestartedOperatorMissed() {
        assertThat(disconnections(LongStream.of(0, 1, 8, 9, 300, 301, 302))).containsExactly(1L, 8L, 300L);
    }

    @Test
    void leavesAPodAloneThatWasNeverThePrimary() {
        annotation = Optional.empty();

        assertThat(disconnections(LongStream.range(0, 60))).isEmpty();
    }

    @Test
    void stopsWhenThePodIsThePrimaryAgain() {
        disconnections(LongStream.of(0, 1));

        assertThat(DisconnectSchedule.decide(true, annotation, DEMOTION.plusSeconds(3)))
                .isEqualTo(new Decision(false, Optional.of(DisconnectSchedule.PRIMARY), Optional.empty()));
    }

    @Test
    void asksForAReconciliationAtTheNextRound() {
        disconnections(LongStream.of(0, 1, 3));

        assertThat(DisconnectSchedule.decide(false, annotation, DEMOTION.plusSeconds(5))
                        .nextRound())
                .contains(Duration.ofSeconds(2));
    }

    private List<Long> disconnections(LongStream seconds) {
        List<Long> times = new ArrayList<>();
        seconds.forEach(second -> {
            Decision decision = DisconnectSchedule.decide(false, annotation, DEMOTION.plusSeconds(second));
            annotation = decision.annotation();
            if (decision.disconnect()) {
                times.add(second);
            }
        });
        return times;
    }
}
