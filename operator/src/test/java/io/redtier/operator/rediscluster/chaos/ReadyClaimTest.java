package io.redtier.operator.rediscluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadyClaimTest {
    private final ReadyClaim claim = new ReadyClaim(0);

    /** Checks once a second while writes have failed from the start, and returns the seconds of the violations. */
    private int[] violations(int first, int last, boolean ready) {
        return IntStream.rangeClosed(first, last)
                .filter(second -> claim.isOverdue(TimeUnit.SECONDS.toNanos(second), ready, 0))
                .toArray();
    }

    @Test
    void reportsAWrongReadyAfterEachDelay() {
        assertThat(violations(1, 40, true)).containsExactly(16, 32);
    }

    @Test
    void aPausePostponesTheReportOnlyByItsLength() {
        assertThat(violations(1, 10, true)).isEmpty();
        assertThat(violations(15, 30, true)).containsExactly(21);
    }

    @Test
    void theDelayStartsWhenReadyBecomesTrue() {
        assertThat(violations(1, 20, false)).isEmpty();
        assertThat(violations(21, 40, true)).containsExactly(36);
    }
}
