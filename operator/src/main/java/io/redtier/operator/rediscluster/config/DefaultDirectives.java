package io.redtier.operator.rediscluster.config;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.RedisContainer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The live directives that the operator sets unless {@code spec.config} does. Pure.
 *
 * @param backlogAfter the {@code maxmemory} that has to rise before the backlog is set; empty if it is set now
 */
public record DefaultDirectives(ReplicationBuffers buffers, Optional<Long> backlogAfter) {

    /** Annotation of the ConfigMap: {@link #backlogAfter} in bytes. */
    static final String BACKLOG_AFTER = "redtier.io/backlog-after-maxmemory";

    /**
     * Lazy eviction is left out, because Redis keeps evicting other keys until a large key is freed. So is
     * {@code replica-lazy-flush}, with which a replica holds two data sets.
     */
    private static final List<String> LAZY_FREEING = List.of(
            "lazyfree-lazy-expire", "lazyfree-lazy-server-del", "lazyfree-lazy-user-del", "lazyfree-lazy-user-flush");

    /** Directives that never need a restart, although a stored {@link ConfigChange#LEARNED} may name them. */
    static final List<String> ALWAYS_LIVE = Stream.concat(LAZY_FREEING.stream(), Stream.of(ReplicationBuffers.BACKLOG))
            .toList();

    /** Returns the defaults of a RedisCluster without pods. */
    public static DefaultDirectives initial(RedisCluster cluster) {
        return new DefaultDirectives(ReplicationBuffers.of(cluster), Optional.empty());
    }

    /**
     * Returns the defaults that fit both the spec and the running containers.
     *
     * @param pods the Redis pods
     * @param present the directives of the Redis nodes that answer, by pod name
     * @param inForce the directives in the ConfigMap
     * @param notes the annotations of the ConfigMap
     */
    public static DefaultDirectives of(
            MaxMemory maxMemory,
            Collection<Pod> pods,
            Map<String, Map<String, String>> present,
            Map<String, String> inForce,
            Map<String, String> notes) {
        ReplicationBuffers specified = ReplicationBuffers.of(maxMemory.cluster());
        ReplicationBuffers buffers = specified;
        for (Pod pod : pods) {
            Optional<Long> current = Optional.ofNullable(
                            present.get(pod.getMetadata().getName()))
                    .map(directives -> directives.get(RedisConf.MAXMEMORY))
                    .map(Long::valueOf);
            buffers = buffers.min(ReplicationBuffers.of(
                    maxMemory.forPod(pod, current).orElse(specified.maxMemory()), RedisContainer.memoryLimit(pod)));
        }
        long now = buffers.maxMemory();
        long backlog = ReplicationBuffers.backlogFor(now);
        long before = Optional.ofNullable(notes.get(BACKLOG_AFTER))
                .filter(bytes -> bytes.matches("\\d{1,18}"))
                .map(Long::valueOf)
                .orElse(now);
        boolean isNew = inForce.isEmpty() && maxMemory.set().isEmpty();
        // The Redis nodes still have the value after the ConfigMap was deleted.
        boolean isSet = inForce.containsKey(ReplicationBuffers.BACKLOG)
                || (!present.isEmpty()
                        && present.values().stream().allMatch(node -> String.valueOf(backlog)
                                .equals(node.get(ReplicationBuffers.BACKLOG))));
        // A larger backlog must not take memory that existing data may use.
        return new DefaultDirectives(
                buffers,
                isNew || isSet || now - backlog >= before ? Optional.empty() : Optional.of(Math.min(before, now)));
    }

    /** Returns {@code spec.config} with the defaults for what it does not set. */
    public Map<String, String> addTo(Map<String, String> config) {
        Map<String, String> all = new TreeMap<>(config);
        LAZY_FREEING.forEach(name -> all.putIfAbsent(name, "yes"));
        all.compute(
                ReplicationBuffers.OUTPUT_LIMIT,
                (name, value) -> buffers.outputLimits(Objects.requireNonNullElse(value, "")));
        if (backlogAfter.isEmpty()) {
            all.putIfAbsent(
                    ReplicationBuffers.BACKLOG, String.valueOf(ReplicationBuffers.backlogFor(buffers.maxMemory())));
        }
        return all;
    }

    /** Records what the backlog waits for. If it is due but no Redis node could be asked, any {@code maxmemory} will do. */
    public AcceptedConfig recordIn(AcceptedConfig accepted) {
        return accepted.live().containsKey(ReplicationBuffers.BACKLOG)
                ? accepted
                : accepted.withNote(BACKLOG_AFTER, String.valueOf(backlogAfter.orElse(0L)));
    }
}
