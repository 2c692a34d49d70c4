package io.redtier.sample.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sample.page.Timeline.Second;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimelineTest {
    private final Timeline timeline = new Timeline();

    private static Map<String, Map<String, Map<String, Double>>> products(Map<String, Double> results) {
        return Map.of("redtier.cache.calls", Map.of("products", results, "searches", Map.of("hit", 99.0)));
    }

    @Test
    void aSecondHasWhatWasGainedInIt() {
        timeline.add(10, products(Map.of("hit", 2.0)), true);
        timeline.add(10, products(Map.of("hit", 5.0)), false);
        timeline.add(11, products(Map.of("hit", 5.0)), false);
        timeline.add(12, products(Map.of("hit", 5.0, "bypass", 1.0, "shared", 3.0)), false);

        assertThat(timeline.seconds())
                .containsExactly(
                        new Second(10, Map.of("reads", 5L, "hits", 5L), true),
                        new Second(12, Map.of("reads", 4L, "queries", 1L, "shared", 3L), false));
    }

    @Test
    void oldSecondsAreForgotten() {
        timeline.add(10, products(Map.of("hit", 2.0)), false);
        timeline.add(200, products(Map.of("hit", 2.0)), true);

        assertThat(timeline.seconds()).containsExactly(new Second(200, Map.of(), true));
    }
}
