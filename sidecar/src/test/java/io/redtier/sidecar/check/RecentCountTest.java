package io.redtier.sidecar.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecentCountTest {

    @Test
    void showsTheFirstEventImmediatelyThenChangesEachMinuteAndForgetsAfterTen() {
        RecentCount count = new RecentCount();
        assertThat(count.get(-1)).isZero();
        count.increment();
        assertThat(count.get(0)).isEqualTo(1);
        count.increment();
        assertThat(count.get(TimeUnit.SECONDS.toNanos(59))).isEqualTo(1);

        assertThat(LongStream.rangeClosed(1, 11).map(minute -> count.get(TimeUnit.MINUTES.toNanos(minute))))
                .containsExactly(2L, 2L, 2L, 2L, 2L, 2L, 2L, 2L, 2L, 1L, 0L);
    }
}
