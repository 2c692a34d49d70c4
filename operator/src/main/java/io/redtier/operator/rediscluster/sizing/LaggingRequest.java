package io.redtier.operator.rediscluster.sizing;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.conditions.FeatureConditions.MemoryAtRisk;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.rediscluster.model.NodeMemoryLimit;
import io.redtier.operator.rediscluster.model.RedisContainer;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects a default memory request that {@code maxMemory} has outgrown. Such a request stays until the pod template
 * changes, because a new default restarts no pod. Pure.
 */
public final class LaggingRequest {

    private LaggingRequest() {}

    /** Returns the condition if the operator's default request is too low both in the pod template and in a pod. */
    public static Optional<StatusCondition> of(
            RedisCluster cluster, Collection<StatefulSet> sets, Collection<Pod> pods) {
        ResourceRequirements specified = cluster.getSpec().getResources();
        if (Amounts.request(specified, Amounts.MEMORY).isPresent()
                || Amounts.limit(specified, Amounts.MEMORY).isPresent()) {
            return Optional.empty();
        }
        long maxMemory = NodeMemoryLimit.of(cluster).orElse(0L);
        long current = MemoryAdvice.requestFor(maxMemory);
        // Rounding can leave the default for a tiny maxMemory below that size.
        long enough = Math.min(maxMemory, current);
        // A request that only the pods have comes from a LimitRange or an autoscaler.
        return lowestBelow(
                        enough,
                        sets.stream().map(set -> set.getSpec().getTemplate().getSpec()))
                .flatMap(_ -> lowestBelow(enough, pods.stream().map(Pod::getSpec)))
                .map(request -> MemoryAtRisk.REQUEST_TOO_LOW.with("maxMemory is " + MemoryCondition.size(maxMemory)
                        + ", but Redis pods still request " + MemoryCondition.size(request)
                        + " of memory, so a Kubernetes node under memory pressure may evict them. Set"
                        + " spec.resources.requests.memory to " + MemoryCondition.size(current)
                        + ", which resizes the pods in place if possible. The next rolling update also raises the"
                        + " request"));
    }

    private static Optional<Long> lowestBelow(long bytes, Stream<PodSpec> pods) {
        return pods.flatMap(pod -> RedisContainer.specified(pod).stream())
                .flatMap(resources -> Amounts.request(resources, Amounts.MEMORY).stream())
                .map(BigDecimal::longValue)
                .filter(request -> request < bytes)
                .min(Comparator.naturalOrder());
    }
}
