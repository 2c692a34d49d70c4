package io.redtier.runtime.redis.flow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PoolLimitTest {
    private final PoolLimit limit = new PoolLimit(0);
    private long now;

    /** Records a period of 1,000 reads. So many of every ten find other reads. */
    private void period(int ofTen, int others) {
        for (int i = 0; i < 1000; i++) {
            limit.record(true, 1, i % 10 < ofTen ? others : 0, 0, now);
        }
        now += PoolLimit.PERIOD_NANOS;
    }

    @Test
    void occasionalPeaksDoNotRaiseTheLimit() {
        period(4, 10);

        assertThat(limit.value()).isEqualTo(3);
    }

    @Test
    void theLimitRisesAsFarAsMostCallsNeed() {
        period(7, 4);

        assertThat(limit.value()).isEqualTo(6);
    }

    @Test
    void aBurstRaisesTheLimitWithinAFewBatches() {
        for (int i = 0; i < 5; i++) {
            limit.record(true, 32, 9, 0, now);
        }

        assertThat(limit.value()).isEqualTo(12);
    }

    @Test
    void aHighRateLiftsTheLimitUntilALightPeriodHasPassed() {
        limit.record(true, 10_000, 0, 0, now);
        now += PoolLimit.PERIOD_NANOS;
        period(2, 3);
        assertThat(limit.value()).isEqualTo(Integer.MAX_VALUE);

        period(2, 3);
        assertThat(limit.value()).isEqualTo(3);
    }

    @Test
    void callsThatResumeLongAfterABurstStartWithTheLowestLimit() {
        limit.record(true, 10_000, 0, 0, now);

        limit.record(true, 1, 0, 0, now + 20 * PoolLimit.PERIOD_NANOS);

        assertThat(limit.value()).isEqualTo(3);
    }

    @Test
    void aShortPauseKeepsTheLimitOfABurst() {
        limit.record(true, 10_000, 0, 0, now);

        limit.record(true, 1, 0, 0, now + 2 * PoolLimit.PERIOD_NANOS);

        assertThat(limit.value()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void aLoadNearTheThresholdKeepsTheHigherLimit() {
        limit.raise();
        period(4, 3);
        period(4, 3);

        assertThat(limit.value()).isEqualTo(6);
    }

    @Test
    void writesLeaveAConnectionToReads() {
        assertThat(limit.allows(false, 0, 2)).isFalse();
        assertThat(limit.allows(true, 0, 12)).isTrue();
        assertThat(limit.allows(true, 1, 2)).isFalse();
    }
}
