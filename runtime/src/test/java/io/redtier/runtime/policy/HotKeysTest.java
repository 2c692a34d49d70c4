package io.redtier.runtime.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HotKeysTest {

    private final AtomicLong now = new AtomicLong();
    private final HotKeys keys = new HotKeys(now::get);

    @Test
    void findsKeysWithFivePercentOfTheReadsOfABusyCache() {
        for (int i = 0; i < 1_000_000; i++) {
            keys.read(i % 20 == 0 ? "hot" : i % 4 == 1 ? "hottest" : Integer.toString(i));
            now.addAndGet(50_000);
        }

        assertThat(keys.top()).containsOnlyKeys("hot", "hottest");
        assertThat(keys.top().get("hottest")).isCloseTo(250_000, withinPercentage(20));
    }

    @Test
    void countsAQuietCacheExactlyAlsoAfterABurstAndForgetsAfterAMinute() {
        for (int i = 0; i < 100_000; i++) {
            keys.read("burst");
        }
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(keys.top()).isEmpty();

        for (int i = 0; i < 7; i++) {
            keys.read("k ".repeat(500));
        }
        keys.read("once");
        assertThat(keys.top()).isEqualTo(Map.of("k ".repeat(100), 7L));
    }

    @Test
    void masksCredentials() {
        for (int i = 0; i < 7; i++) {
            keys.read("/files?token=hunter2");
        }

        assertThat(keys.top()).isEqualTo(Map.of("/files?token=***f5", 7L));
    }

    @Test
    void reportsWithoutHotKeysStayReadable() {
        String earlier = """
                {"instance":"a","revision":"r","caches":{"c":{"hits":1,"misses":2,"loads":2,"stampedesAverted":0}}}""";

        assertThat(InstanceReport.read(earlier).orElseThrow().caches())
                .isEqualTo(Map.of("c", new CacheCounts(1, 2, 2, 0, 0, Map.of(), Map.of(), 0, 0, 0, 0, 0, false)));
    }
}
