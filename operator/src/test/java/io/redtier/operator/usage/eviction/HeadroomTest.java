package io.redtier.operator.usage.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeadroomTest {

    @Test
    void staysBelowTheReserveAndBelowMaxmemory() {
        assertThat(new Headroom(900, 1000, 10, 0, 0).excessBytes()).isEqualTo(18);
        assertThat(new Headroom(1000, 1000, 0, 0, 0).excessBytes()).isEqualTo(50);
    }

    @Test
    void followsTheFillRateIncludingWhatWasFreed() {
        Headroom idle = new Headroom(850, 1000, 10, 0, 0);
        assertThat(idle.excessBytes()).isNegative();
        assertThat(idle.pause()).isEqualTo(Headroom.LONGEST_PAUSE);

        Headroom filling = new Headroom(850, 1000, 10, 0, 100).since(idle, 20);
        assertThat(filling.excessBytes()).isEqualTo(50);
        assertThat(filling.pause()).isEqualTo(Headroom.SHORTEST_PAUSE);

        assertThat(new Headroom(850, 1000, 10, 0, 20_000).since(filling, 0).excessBytes())
                .isEqualTo(idle.excessBytes());
    }

    @Test
    void aBurstDoesNotEvictTheWholeCache() {
        assertThat(new Headroom(900, 1000, 10, 1e9, 0).excessBytes()).isEqualTo(135);
    }
}
