package io.redtier.operator.rediscluster.config;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.NodeMemoryLimit;
import io.redtier.operator.rediscluster.model.RedisContainer;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides the {@code maxmemory} of each Redis pod, which depends on the memory limit that its container runs with. Pure.
 *
 * @param set the StatefulSet of the Redis pods; empty before it exists
 */
public record MaxMemory(RedisCluster cluster, Optional<StatefulSet> set) {

    /** On a Redis pod: its memory limit was raised to make room for a fork, and not for more data. */
    public static final String RESIZED_FOR_FORK = "redtier.io/resized-for-fork";

    public static MaxMemory of(RedisCluster cluster, Context<RedisCluster> context) {
        return new MaxMemory(cluster, ClusterPods.redisSet(cluster, context.getSecondaryResources(StatefulSet.class)));
    }

    /**
     * Returns the value for a pod in bytes; empty if it is the one in {@code redis.conf}.
     *
     * @param present the value that the pod's Redis has; empty if that is unknown
     */
    public Optional<Long> forPod(Pod pod, Optional<Long> present) {
        return RedisContainer.memoryLimit(pod).map(BigDecimal::longValue).flatMap(running -> {
            boolean forFork = pod.getMetadata().getAnnotations().containsKey(RESIZED_FOR_FORK);
            // After a rollback, the data has to fit into the other pods.
            long limit = forFork ? Math.min(running, templateLimit().orElse(running)) : running;
            long wanted = NodeMemoryLimit.of(cluster).orElse(0L);
            Optional<Long> safe = present.filter(bytes -> bytes > 0 && bytes < limit);
            if (safe.isPresent() && (awaitsHigherLimit(pod, limit) || (forFork && !hasCurrentTemplate(pod)))) {
                // A lower percentage of the new limit must not evict keys while the old limit still applies.
                return Optional.of(Math.min(safe.get(), wanted));
            }
            Optional<Integer> percent = cluster.getSpec().getMemory().percentOfLimit();
            if (percent.isPresent()) {
                return Optional.of(limit * percent.get() / 100);
            }
            // The container would be killed before it had used what the spec gives it.
            return wanted >= limit ? Optional.of(safe.orElse(limit * 3 / 4)) : Optional.empty();
        });
    }

    /** Returns whether the spec has a lower memory limit than the pod template, so that all pods will be replaced. */
    public boolean isLimitLowered() {
        return set.isPresent()
                && specifiedLimit()
                        .filter(limit -> templateLimit()
                                .filter(before -> before <= limit)
                                .isEmpty())
                        .isPresent();
    }

    /** A lower limit of a pod that has the current template was set by another controller, and lasts. */
    private boolean awaitsHigherLimit(Pod pod, long limit) {
        return specifiedLimit().filter(specified -> specified > limit).isPresent()
                && !(specifiedLimit().equals(templateLimit()) && hasCurrentTemplate(pod));
    }

    private boolean hasCurrentTemplate(Pod pod) {
        return set.filter(found -> found.getStatus() != null)
                .filter(found -> Objects.equals(
                        found.getStatus().getObservedGeneration(),
                        found.getMetadata().getGeneration()))
                .map(found -> found.getStatus().getUpdateRevision())
                .filter(revision ->
                        revision.equals(pod.getMetadata().getLabels().get(ClusterPods.REVISION)))
                .isPresent();
    }

    private Optional<Long> specifiedLimit() {
        return Amounts.limit(cluster.getSpec().getResources(), Amounts.MEMORY).map(BigDecimal::longValue);
    }

    private Optional<Long> templateLimit() {
        return set.flatMap(found ->
                        RedisContainer.memoryLimit(found.getSpec().getTemplate().getSpec()))
                .map(BigDecimal::longValue);
    }
}
