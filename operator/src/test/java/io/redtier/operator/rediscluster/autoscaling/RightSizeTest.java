package io.redtier.operator.rediscluster.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.PeakStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.ManualClock;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RightSizeTest {

    private static final long GIBIBYTE = 1L << 30;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Sentinel | 60 | 20 | the size is appropriate
            Sentinel | 20 | 20 | maxMemory: 256Mi would have been enough
            Sentinel | 100 | 20 | maxMemory: 1280Mi would have left enough headroom
            Sentinel | 60 | 90 | Cluster mode, or more replicas for reads, would have spread the load
            Cluster | 60 | 95 | shards: 5 would have spread the load
            """)
    void isSaidInTheWordsOfTheSpec(String mode, int memory, int cpu, String advice) {
        RedisCluster cluster =
                Serialization.unmarshal("spec: {mode: %s, shards: 3}".formatted(mode), RedisCluster.class);

        assertThat(RightSize.advice(
                        cluster, List.of(peak("2026-12-21", 10, 5), peak("2026-12-22", memory, cpu)), GIBIBYTE))
                .startsWith("peak usage was " + memory + " % of the memory and " + cpu + " % of a CPU core")
                .endsWith(advice);
    }

    @Test
    void eachDayKeepsItsHighestLoadForAWeek() {
        ManualClock clock = new ManualClock(Instant.parse("2026-12-22T23:58:00Z"));
        PeakMeter meter = new PeakMeter(new ClusterMemory(), clock);

        List<PeakStatus> peaks = meter.add("uid", List.of(), load(890, 0));
        assertThat(meter.add("uid", peaks, load(1000, 0))).as("once a minute").isEqualTo(peaks);
        clock.advance(Duration.ofMinutes(1));
        peaks = meter.add("uid", peaks, load(100, 30));
        assertThat(peaks).containsExactly(peak("2026-12-22", 90, 50));

        for (int day = 0; day < 7; day++) {
            clock.advance(Duration.ofDays(1));
            peaks = meter.add("uid", peaks, load(100, 30));
        }
        assertThat(peaks).hasSize(7).startsWith(peak("2026-12-23", 10, 0)).endsWith(peak("2026-12-29", 10, 0));
    }

    /** Else the status of every RedisCluster is written once more, a minute after it is Ready. */
    @Test
    void aNodeThatOnlyAnswersProbesIsNotBusy() {
        ManualClock clock = new ManualClock(Instant.parse("2026-12-22T10:00:00Z"));
        PeakMeter meter = new PeakMeter(new ClusterMemory(), clock);
        List<PeakStatus> first = meter.add("uid", List.of(), load(400, 1.0));
        clock.advance(Duration.ofMinutes(1));
        List<PeakStatus> second = meter.add("uid", first, load(400, 2.2));
        assertThat(second).isEqualTo(first);

        clock.advance(Duration.ofMinutes(1));
        assertThat(meter.add("uid", second, load(400, 4.2))).containsExactly(peak("2026-12-22", 40, 5));
    }

    private static Map<String, NodeLoad> load(long used, double cpu) {
        return Map.of("pod", new NodeLoad(0, 0, cpu, used, 1000));
    }

    private static PeakStatus peak(String day, int memory, int cpu) {
        PeakStatus peak = new PeakStatus();
        peak.setDay(day);
        peak.setMemoryPercent(memory);
        peak.setCpuPercent(cpu);
        return peak;
    }
}
