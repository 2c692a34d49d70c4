package io.redtier.operator.rediscluster.autoscaling;

import io.redtier.crds.rediscluster.PeakStatus;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the highest loads of each day, of what nodes say once a minute. Thread-safe. */
@Singleton
public final class PeakMeter {

    /** Shorter peaks are nobody's reason for another size. */
    private static final Duration EVERY = Duration.ofMinutes(1);

    private static final int DAYS = 7;
    /** In percent: a status that follows every write would be written all the time. */
    private static final int UNIT = 5;

    /** In percent of a processor: what probes and the operator's questions take at most. */
    private static final double AT_REST = 2.5;

    private final Clock clock;
    private final Slot<Look> looks;

    private record Look(Instant at, Map<String, NodeLoad> nodes) {}

    public PeakMeter(ClusterMemory memory, Clock clock) {
        this.looks = memory.slot();
        this.clock = clock;
    }

    /** Whether the nodes of a RedisCluster are to be asked for their load again. */
    public boolean isDue(String clusterUid) {
        Look last = looks.get(clusterUid);
        return last == null || !last.at().plus(EVERY).isAfter(clock.instant());
    }

    /**
     * The peaks with what nodes say now.
     *
     * @param before those of the last days, the latest last
     * @param nodes what the nodes say, by the UIDs of their pods; empty if they were not asked
     */
    public List<PeakStatus> add(String clusterUid, List<PeakStatus> before, Map<String, NodeLoad> nodes) {
        if (nodes.isEmpty() || !isDue(clusterUid)) {
            return before;
        }
        Instant now = clock.instant();
        Optional<Look> last = Optional.ofNullable(looks.put(clusterUid, new Look(now, nodes)));
        int memory = nodes.values().stream()
                .filter(node -> node.maxBytes() > 0)
                .mapToInt(node -> rounded(100.0 * node.usedBytes() / node.maxBytes()))
                .max()
                .orElse(0);
        int cpu = last.map(look -> cpu(look, nodes, now)).orElse(0);
        String today = now.atZone(ZoneOffset.UTC).toLocalDate().toString();
        List<PeakStatus> peaks = new ArrayList<>(before);
        PeakStatus peak = new PeakStatus();
        peak.setDay(today);
        peak.setMemoryPercent(memory);
        peak.setCpuPercent(cpu);
        if (!peaks.isEmpty() && today.equals(peaks.get(peaks.size() - 1).getDay())) {
            PeakStatus earlier = peaks.remove(peaks.size() - 1);
            peak.setMemoryPercent(Math.max(memory, earlier.getMemoryPercent()));
            peak.setCpuPercent(Math.max(cpu, earlier.getCpuPercent()));
        }
        peaks.add(peak);
        return List.copyOf(peaks.subList(Math.max(0, peaks.size() - DAYS), peaks.size()));
    }

    private static int cpu(Look before, Map<String, NodeLoad> nodes, Instant now) {
        double seconds = Duration.between(before.at(), now).toMillis() / 1000.0;
        return nodes.entrySet().stream()
                .filter(node -> before.nodes().containsKey(node.getKey()))
                .mapToDouble(node -> 100
                        * (node.getValue().cpuSeconds()
                                - before.nodes().get(node.getKey()).cpuSeconds())
                        / seconds)
                .mapToInt(percent -> percent < AT_REST ? 0 : rounded(percent))
                .max()
                .orElse(0);
    }

    private static int rounded(double percent) {
        return UNIT * (int) Math.ceil(Math.max(0, percent) / UNIT);
    }
}
