package io.redtier.operator.rediscluster.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.ManualClock;
import io.redtier.operator.rediscluster.ResourceStep.LoadingPods;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LoadingPodsTest {

    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final ManualClock clock = new ManualClock(Instant.EPOCH);
    private final LoadingPods loads = new LoadingPods(new ClusterMemory(), clock);

    @Test
    void whoHasReadItsDataHasTheWholeTimeToBecomeReady() {
        assertThat(loads.with("c1", Set.of("shop-1"), PATIENCE)).containsExactly("shop-1");
        clock.advance(Duration.ofMinutes(30));
        assertThat(loads.with("c1", Set.of("shop-1"), PATIENCE)).containsExactly("shop-1");
        clock.advance(Duration.ofMinutes(9));
        assertThat(loads.with("c1", Set.of(), PATIENCE)).containsExactly("shop-1");
        assertThat(loads.with("c2", Set.of(), PATIENCE)).isEmpty();

        clock.advance(Duration.ofMinutes(1));
        assertThat(loads.with("c1", Set.of(), PATIENCE)).isEmpty();
    }
}
