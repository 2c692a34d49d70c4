package io.redtier.operator.rediscluster.config;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.MemorySpec;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.DataVolumes;
import io.redtier.operator.rediscluster.sharding.SourceLayout;
import io.redtier.runtime.protocol.Sha256;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.HashMap;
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

    public static final String EVICTION_POLICY = "maxmemory-policy";

    public static final String SAVE = "save";

    private static final String SNAPSHOT_SCHEDULE = "3600 1 300 100 60 10000";

    /** A schedule that is never due. With any schedule, Redis saves at shutdown, which needs no fork. */
    private static final String SAVE_AT_SHUTDOWN = "2000000000 1";

    /** While this directive of Redis 8.12 is on, Redis rejects {@code tls-cluster no}. */
    public static final String BUS_PROTECTION = "cluster-bus-port-protected-mode";

    /** Sentinels never promote a node where it is 0; Redis' default is 100. */
    public static final String PRIORITY = "replica-priority";

    /** Redis\' default. */
    public static final String USUAL_PRIORITY = "100";

    /**
     * With fewer connected replicas a primary takes no writes; planned failovers under Sentinel raise it for a moment.
     */
    public static final String REPLICAS_TO_WRITE = "min-replicas-to-write";

    public static final String REPLICAS_MAX_LAG = "min-replicas-max-lag";

    /** The directives that {@code spec.config} may override, and whose value differs from the server's default otherwise. */
    static final Map<String, String> OWN_DEFAULTS = Map.of("repl-diskless-sync-delay", "0");

    private RedisConf() {}

    /** Returns the directives that must not be reset on a node with these values, because they fence it as a source. */
    public static Set<String> ofSourceFence(Map<String, String> current) {
        return MinReplicas.of(current).isMigrationFence() ? Set.of(REPLICAS_TO_WRITE, REPLICAS_MAX_LAG) : Set.of();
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
            case Snapshot -> lines.add(SAVE + " " + SNAPSHOT_SCHEDULE).add("appendonly no");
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
        live.put(EVICTION_POLICY, EvictionPolicy.of(cluster.getSpec()).directiveValue());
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
     * The directives that differ by pod, by its name: see {@link MaxMemory}.
     *
     * @param barred names of the pods that sentinels are not to promote
     * @param present the directives that the Redis of a pod has
     */
    public static Map<String, Map<String, String>> byPod(
            RedisCluster cluster,
            MaxMemory maxMemory,
            Collection<Pod> pods,
            Set<String> barred,
            Function<String, Optional<Map<String, String>>> present) {
        Map<String, String> config = ClusterSpec.config(cluster);
        Map<String, Map<String, String>> all = new HashMap<>();
        for (Pod pod : pods) {
            String name = pod.getMetadata().getName();
            Map<String, String> own = new HashMap<>();
            maxMemory
                    .forPod(
                            pod,
                            present.apply(name)
                                    .map(directives -> directives.get(MAXMEMORY))
                                    .map(Long::valueOf))
                    .ifPresent(bytes -> own.put(MAXMEMORY, String.valueOf(bytes)));
            if (ClusterSpec.hasSentinels(cluster)) {
                own.put(PRIORITY, barred.contains(name) ? "0" : USUAL_PRIORITY);
                own.put(REPLICAS_TO_WRITE, config.getOrDefault(REPLICAS_TO_WRITE, "0"));
            }
            if (cluster.getSpec().getPersistence().getMode() == PersistenceMode.Snapshot
                    && !DataVolumes.isMissingIn(pod.getSpec())) {
                // Without a schedule, Redis does not save at shutdown either.
                own.put(SAVE, SNAPSHOT_SCHEDULE);
            }
            if (present.apply(name).orElse(Map.of()).containsKey(BUS_PROTECTION)) {
                // The start scripts of version 1.2.0 left it on.
                own.put(BUS_PROTECTION, "no");
            }
            all.put(name, own);
        }
        return all;
    }

    /** Returns whether a Redis node with these directives writes no periodic snapshots, against the spec. */
    public static boolean lacksSnapshots(RedisCluster cluster, Map<String, String> present) {
        return cluster.getSpec().getPersistence().getMode() == PersistenceMode.Snapshot
                && ("".equals(present.get(SAVE)) || SAVE_AT_SHUTDOWN.equals(present.get(SAVE)));
    }

    /** Returns the directives of each pod, changed so that the named pods save only at shutdown. */
    public static Map<String, Map<String, String>> withoutSnapshots(
            Map<String, Map<String, String>> byPod, Set<String> pods) {
        Map<String, Map<String, String>> all = new HashMap<>(byPod);
        for (String pod : pods) {
            Map<String, String> own = new HashMap<>(byPod.getOrDefault(pod, Map.of()));
            own.put(SAVE, SAVE_AT_SHUTDOWN);
            all.put(pod, own);
        }
        return all;
    }

    private static String floor(BigDecimal bytes) {
        return bytes.setScale(0, RoundingMode.FLOOR).toPlainString();
    }

    /** Changes whenever that part of {@link #render} does which running nodes don't take. */
    public static String checksum(RedisCluster cluster) {
        return Sha256.hex(fixed(cluster), 8);
    }
}
