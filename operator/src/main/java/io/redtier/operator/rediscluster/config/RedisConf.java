package io.redtier.operator.rediscluster.config;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.MemorySpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.sharding.SourceLayout;
import io.redtier.runtime.protocol.Sha256;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Renders {@code redis.conf}, as far as it follows from the spec and is the same on every node. What differs by pod
 * (addresses, password, primary) is added by the start script. Pure.
 */
public final class RedisConf {

    public static final String MAXMEMORY = "maxmemory";

    /** Sentinels never promote a node where it is 0; Redis' default is 100. */
    public static final String PRIORITY = "replica-priority";

    /** Redis\' default. */
    public static final String USUAL_PRIORITY = "100";

    /**
     * With fewer connected replicas a primary takes no writes; planned failovers under Sentinel raise it for a moment.
     */
    public static final String REPLICAS_TO_WRITE = "min-replicas-to-write";

    public static final String REPLICAS_MAX_LAG = "min-replicas-max-lag";

    /** From this value on, {@link #REPLICAS_TO_WRITE} is the fence of a cut-over to another RedisCluster. */
    public static final long SOURCE_FENCE = 1_000_000_000;

    /** The directives that {@code spec.config} may override, and whose value differs from the server's default otherwise. */
    static final Map<String, String> OWN_DEFAULTS = Map.of("repl-diskless-sync-delay", "0");

    private RedisConf() {}

    /** Returns the directives that must not be reset on a node with these values, because they fence it as a source. */
    public static Set<String> ofSourceFence(Map<String, String> current) {
        String replicas = current.getOrDefault(REPLICAS_TO_WRITE, "");
        return replicas.matches("\\d{1,10}") && Long.parseLong(replicas) >= SOURCE_FENCE
                ? Set.of(REPLICAS_TO_WRITE, REPLICAS_MAX_LAG)
                : Set.of();
    }

    /** The text of {@code redis.conf}: what the operator sets itself, and {@code live}, see {@link #live}. */
    public static String render(RedisCluster cluster, SortedMap<String, String> live) {
        return fixed(cluster) + ConfigFile.render(live);
    }

    private static String fixed(RedisCluster cluster) {
        StringJoiner lines = new StringJoiner("\n", "", "\n");
        lines.add("# Rendered from the RedisCluster; changes made here are overwritten.");
        lines.add("protected-mode no");
        lines.add("daemonize no");
        lines.add("logfile \"\"");
        OWN_DEFAULTS.forEach((name, value) -> lines.add(name + " " + value));
        switch (cluster.getSpec().getPersistence().getMode()) {
            case None -> lines.add("save \"\"").add("appendonly no").add("rdb-del-sync-files yes");
            case Snapshot -> lines.add("save 3600 1 300 100 60 10000").add("appendonly no");
            case AppendOnly -> lines.add("save \"\"").add("appendonly yes").add("appendfsync everysec");
        }
        if (ClusterSpec.isSharded(cluster)) {
            lines.add("cluster-enabled yes");
            lines.add("cluster-config-file nodes.conf");
            // Who replicates whom is the operator's to decide: it knows machines and zones.
            lines.add("cluster-allow-replica-migration no");
        }
        return lines.toString();
    }

    /**
     * The directives that fields other than {@code spec.config} set and running nodes take, the same on every node.
     *
     * @param tls those by which nodes speak TLS, or no more
     */
    public static Map<String, String> live(RedisCluster cluster, Map<String, String> tls) {
        Map<String, String> live = new TreeMap<>(tls);
        MemorySpec memory = cluster.getSpec().getMemory();
        if (memory.getMaxMemory() != null) {
            live.put(MAXMEMORY, floor(Quantity.getAmountInBytes(memory.getMaxMemory())));
        }
        live.put("maxmemory-policy", word(memory.getPolicy()));
        if (ClusterSpec.isSharded(cluster)) {
            live.put(
                    "cluster-node-timeout",
                    Following.hasCopy(cluster)
                            ? SourceLayout.NODE_TIMEOUT_MILLIS
                            : String.valueOf(ClusterSpec.shards(cluster).nodeTimeoutMillis()));
            live.put("cluster-require-full-coverage", ClusterSpec.requiresFullCoverage(cluster) ? "yes" : "no");
        }
        return live;
    }

    /**
     * The directives that differ by pod, by its name: a percentage is of the memory limit that the pod itself has, which
     * may be an earlier one than that of the spec. The start script reckons the same.
     *
     * @param barred names of the pods that sentinels are not to promote
     * @param present the directives that the Redis of a pod has
     */
    public static Map<String, Map<String, String>> byPod(
            RedisCluster cluster,
            Collection<Pod> pods,
            Set<String> barred,
            Function<String, Optional<Map<String, String>>> present) {
        Integer percent = cluster.getSpec().getMemory().getMaxMemoryPercentOfLimit();
        Map<String, String> config = ClusterSpec.config(cluster);
        Map<String, Map<String, String>> all = new HashMap<>();
        for (Pod pod : pods) {
            String name = pod.getMetadata().getName();
            Map<String, String> own = new HashMap<>();
            if (percent != null) {
                limit(pod)
                        .ifPresent(limit -> own.put(
                                MAXMEMORY,
                                floor(limit.multiply(BigDecimal.valueOf(percent))
                                        .divide(BigDecimal.valueOf(100)))));
            }
            Optional.ofNullable(cluster.getSpec().getMemory().getMaxMemory())
                    .flatMap(wanted -> limit(pod)
                            .filter(limit -> Quantity.getAmountInBytes(wanted).compareTo(limit) >= 0))
                    .ifPresent(limit -> own.put(MAXMEMORY, untilReplaced(limit, present.apply(name))));
            if (ClusterSpec.hasSentinels(cluster)) {
                own.put(PRIORITY, barred.contains(name) ? "0" : USUAL_PRIORITY);
                own.put(REPLICAS_TO_WRITE, config.getOrDefault(REPLICAS_TO_WRITE, "0"));
            }
            all.put(name, own);
        }
        return all;
    }

    /** A pod that has a lower limit than its successor would be killed before it had used what the spec gives it. */
    private static String untilReplaced(BigDecimal limit, Optional<Map<String, String>> present) {
        return present.map(directives -> directives.get(MAXMEMORY))
                .map(BigDecimal::new)
                .filter(bytes -> bytes.signum() > 0 && bytes.compareTo(limit) < 0)
                .map(RedisConf::floor)
                .orElseGet(() -> floor(limit.multiply(BigDecimal.valueOf(3)).divide(BigDecimal.valueOf(4))));
    }

    private static Optional<BigDecimal> limit(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .filter(container -> Labels.REDIS.equals(container.getName()))
                .findFirst()
                .map(Container::getResources)
                .map(ResourceRequirements::getLimits)
                .map(limits -> limits.get("memory"))
                .map(limit -> Quantity.getAmountInBytes(limit).setScale(0, RoundingMode.FLOOR));
    }

    private static String floor(BigDecimal bytes) {
        return bytes.setScale(0, RoundingMode.FLOOR).toPlainString();
    }

    /** Changes whenever that part of {@link #render} does which running nodes don't take. */
    public static String checksum(RedisCluster cluster) {
        return Sha256.hex(fixed(cluster), 8);
    }

    /** How Redis spells the policy. */
    private static String word(EvictionPolicy policy) {
        return policy.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
