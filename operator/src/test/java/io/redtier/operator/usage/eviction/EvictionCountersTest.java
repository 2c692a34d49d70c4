package io.redtier.operator.usage.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.operator.usage.Owner;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EvictionCountersTest {

    @Test
    void theStatusCountsTheLastMinuteAndTheMetricCountsEverything() {
        MeterRegistry registry = new SimpleMeterRegistry();
        EvictionCounters counters = new EvictionCounters(registry, "shop", "redis");
        Owner cache = FixedScope.cache("products").owner();
        counters.show(Set.of(cache));
        for (int second = 0; second < 100; second++) {
            counters.lastMinute(Instant.ofEpochSecond(second));
            counters.increment(cache);
        }

        assertThat(counters.lastMinute(Instant.ofEpochSecond(100))).containsEntry(cache, 60L);
        assertThat(registry.get("redtier.policy.evicted.values").counter().count())
                .isEqualTo(100);
        counters.show(Set.of());
        assertThat(registry.getMeters()).isEmpty();
    }
}
