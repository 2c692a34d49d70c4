package io.redtier.operator.rediscluster.config;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.rediscluster.model.NodeMemoryLimit;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sizes of the replication buffers, in bytes. All Redis nodes get those of the smallest one, so that {@code redis.conf} is
 * safe for any container that restarts without the operator. Pure.
 *
 * @param maxMemory the lowest {@code maxmemory}
 * @param outputLimit the hard limit of the output buffer, which all replicas of a Redis node share
 */
public record ReplicationBuffers(long maxMemory, long outputLimit) {

    public static final String BACKLOG = "repl-backlog-size";
    static final String OUTPUT_LIMIT = "client-output-buffer-limit";

    private static final long MEBIBYTE = 1 << 20;
    private static final long SERVER_OUTPUT_LIMIT = 256 * MEBIBYTE;
    private static final long MIN_OUTPUT_LIMIT = 8 * MEBIBYTE;

    /** For the process, its clients and the pod scripts. */
    private static final long RESERVE = 32 * MEBIBYTE;

    /** Returns the sizes for the spec alone. */
    static ReplicationBuffers of(RedisCluster cluster) {
        return of(
                NodeMemoryLimit.of(cluster).orElse(0L),
                Amounts.limit(cluster.getSpec().getResources(), Amounts.MEMORY));
    }

    static ReplicationBuffers of(long maxMemory, Optional<BigDecimal> memoryLimit) {
        // Without a limit, the default request has a quarter of maxmemory to spare.
        long output = memoryLimit
                .map(limit -> outputLimitWithin(limit.longValue() - RESERVE, maxMemory))
                .orElse(Math.max(SERVER_OUTPUT_LIMIT, maxMemory / 4));
        return new ReplicationBuffers(maxMemory, Math.max(MIN_OUTPUT_LIMIT, output / MEBIBYTE * MEBIBYTE));
    }

    /**
     * The buffer grows while a fork copies pages. At the recommended 40%, a complete copy leaves a third of the headroom. The
     * server's default is lowered only if it does not fit next to such a copy.
     */
    private static long outputLimitWithin(long memory, long maxMemory) {
        return Math.max((memory - maxMemory) / 3, Math.min(SERVER_OUTPUT_LIMIT, memory - 2 * maxMemory));
    }

    ReplicationBuffers min(ReplicationBuffers other) {
        return new ReplicationBuffers(Math.min(maxMemory, other.maxMemory), Math.min(outputLimit, other.outputLimit));
    }

    /** Returns the size of the backlog, which counts toward {@code maxmemory}. */
    public static long backlogFor(long maxMemory) {
        return Math.max(1, maxMemory / 100 / MEBIBYTE) * MEBIBYTE;
    }

    /**
     * Completes the user's value of {@link #OUTPUT_LIMIT} with the other client classes, because Redis keeps the previous limits
     * of an omitted class. Replicas get no soft limit, which would abort every long synchronization.
     */
    String outputLimits(String specified) {
        String given = ConfigFile.unquoted(specified);
        List<String> words = List.of(
                given.toLowerCase(Locale.ROOT).replace("slave", "replica").split("\\W+"));
        return Stream.of("normal 0 0 0", "replica " + outputLimit + " 0 0", "pubsub 33554432 8388608 60")
                .filter(limits -> !words.contains(limits.substring(0, limits.indexOf(' '))))
                .collect(Collectors.joining(" ", given + " ", ""))
                .strip();
    }
}
