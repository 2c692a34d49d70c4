package io.redtier.sidecar.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class Http2OverloadTest {
    private final Http2Overload overload = new Http2Overload();
    private long now;

    @Test
    void slowRoundsWithFewLossesAreNoOverload() {
        for (int i = 0; i < 20; i++) {
            round(2000, 3, 0);
            assertThat(overload.isOverloaded(now)).isFalse();
        }
    }

    @Test
    void lossesCountAsAShareOfTheRecentRequests() {
        IntStream.range(0, 1500).forEach(i -> overload.requestStarted());
        for (int i = 0; i < 20; i++) {
            for (int answered = 0; answered < 500; answered++) {
                overload.requestEnded();
                overload.requestStarted();
            }
            round(2000, 60, 0);
            assertThat(overload.isOverloaded(now)).isFalse();
        }

        round(2000, 500, 0);

        assertThat(overload.isOverloaded(now)).isTrue();
    }

    @Test
    void aPauseOfTheProcessOrASlowAppIsNoOverload() {
        round(100, 500, 0);
        round(10_000, 500, 0);
        round(200, 500, 0);

        assertThat(overload.isOverloaded(now)).isFalse();
        assertThat(overload.isSettled()).isTrue();
    }

    @Test
    void anOverloadIsDetectedWithinARound() {
        round(600, 16, 0);

        assertThat(overload.isRoundFull(now + TimeUnit.MILLISECONDS.toNanos(400)))
                .isFalse();
        assertThat(overload.isRoundFull(now + TimeUnit.MILLISECONDS.toNanos(600)))
                .isTrue();
    }

    @Test
    void admissionsGrowWithFastRoundsAndNeverStop() {
        becomeOverloaded();

        assertThat(IntStream.of(100, 100, 100, 800, 800, 800, 800, 100).map(millis -> round(millis, 0, 50)))
                .containsExactly(1, 2, 3, 0, 0, 1, 0, 1);
    }

    @Test
    void anOverloadEndsFiveSecondsAfterTheLastConnectionWaited() {
        becomeOverloaded();
        IntStream.range(0, 100).forEach(i -> round(300, 0, 50));
        IntStream.range(0, 49).forEach(i -> round(100, 0, 0));
        assertThat(overload.isOverloaded(now)).isTrue();

        round(100, 0, 0);

        assertThat(overload.isSettled()).isTrue();
    }

    private void becomeOverloaded() {
        round(600, 8, 0);
        round(600, 8, 0);
    }

    private int round(int millis, int losses, int waiting) {
        IntStream.range(0, losses).forEach(i -> overload.requestLost());
        now += TimeUnit.MILLISECONDS.toNanos(millis);
        return overload.nextRound(now, waiting);
    }
}
