package io.redtier.operator.rediscluster.autoscaling;

import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.PeakStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import java.util.List;
import java.util.function.ToIntFunction;

/** Says what the loads of the last days would have needed. Pure. */
public final class RightSize {

    /** How full and how busy nodes are to be, in percent. */
    private static final int MEMORY = 80;

    private static final int CPU = 70;
    /** Below this share of what is to be, in percent, less would do. */
    private static final int TOO_MUCH = 50;

    private static final long MEBIBYTE = 1 << 20;
    private static final long STEP = 64;

    private RightSize() {}

    /**
     * In a sentence for people.
     *
     * @param peaks of some days
     * @param maxBytes what a node may use for data; 0 if that is not known
     */
    public static String advice(RedisCluster cluster, List<PeakStatus> peaks, long maxBytes) {
        int memory = highest(peaks, PeakStatus::getMemoryPercent);
        int cpu = highest(peaks, PeakStatus::getCpuPercent);
        String seen = "peak usage was " + memory + " % of the memory and " + cpu + " % of a CPU core";
        if (cpu > CPU) {
            return seen + ": "
                    + (cluster.getSpec().getMode() == Mode.Cluster
                            ? "shards: " + (cluster.getSpec().getShards() * cpu + CPU - 1) / CPU
                            : "Cluster mode, or more replicas for reads,")
                    + " would have spread the load";
        }
        boolean fits = memory <= MEMORY && memory * 100 >= MEMORY * TOO_MUCH;
        return maxBytes == 0 || fits
                ? seen + ": the size is appropriate"
                : seen + ": maxMemory: " + mebibytes(maxBytes * memory / MEMORY)
                        + (memory > MEMORY ? " would have left enough headroom" : " would have been enough");
    }

    private static int highest(List<PeakStatus> peaks, ToIntFunction<PeakStatus> of) {
        return peaks.stream().mapToInt(of).max().orElse(0);
    }

    private static String mebibytes(long bytes) {
        return Math.max(1, (bytes / MEBIBYTE + STEP - 1) / STEP) * STEP + "Mi";
    }
}
