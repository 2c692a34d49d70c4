package io.redtier.operator.rediscluster.sizing;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.crds.conditions.FeatureConditions.MemoryAtRisk;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.rediscluster.model.NodeMemoryLimit;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The condition MemoryAtRisk, which exists only while a container has too little memory. Pure. */
public final class MemoryCondition {

    private static final Duration KILL_REPORTED_FOR = Duration.ofDays(1);

    private MemoryCondition() {}

    /** @param pods the Redis, sentinel and exporter pods */
    public static Optional<StatusCondition> of(RedisCluster cluster, Collection<Pod> pods, Instant now) {
        Optional<Long> specified =
                Amounts.limit(cluster.getSpec().getResources(), Amounts.MEMORY).map(BigDecimal::longValue);
        Optional<Long> inherited = lowestLimit(pods).filter(limit -> specified.isEmpty());
        return inherited
                .flatMap(limit -> lowered(cluster, limit))
                .or(() -> killed(cluster, pods, now))
                .or(() -> specified.or(() -> inherited).flatMap(limit -> lowHeadroom(cluster, limit)));
    }

    private static Optional<Long> lowestLimit(Collection<Pod> pods) {
        return pods.stream()
                .flatMap(pod -> pod.getSpec().getContainers().stream())
                .filter(container -> Labels.REDIS.equals(container.getName()))
                .flatMap(container -> Amounts.limit(container.getResources(), Amounts.MEMORY).stream())
                .map(BigDecimal::longValue)
                .min(Comparator.naturalOrder());
    }

    /** Redis gets a lower {@code maxmemory} in such a pod; see {@code RedisConf.byPod}. */
    private static Optional<StatusCondition> lowered(RedisCluster cluster, long limit) {
        return NodeMemoryLimit.of(cluster)
                .filter(maxMemory -> maxMemory >= limit)
                .map(maxMemory -> MemoryAtRisk.MAX_MEMORY_LOWERED.with(
                        "maxMemory " + size(maxMemory) + " is not in effect: a LimitRange or ResourceQuota left Redis"
                                + " a memory limit of " + size(limit) + ". " + remedy(cluster, maxMemory)));
    }

    private static Optional<StatusCondition> lowHeadroom(RedisCluster cluster, long limit) {
        MemoryAdvice advice = MemoryAdvice.of(cluster);
        return NodeMemoryLimit.of(cluster)
                .filter(maxMemory -> !advice.isSafe(maxMemory, limit))
                .map(maxMemory -> MemoryAtRisk.LOW_HEADROOM.with(
                        "maxmemory is over " + advice.highest() + "% of the memory limit " + size(limit)
                                + ", so Redis may be OOM-killed under heavy writes. " + remedy(cluster, maxMemory)));
    }

    private static String remedy(RedisCluster cluster, long maxMemory) {
        MemoryAdvice advice = MemoryAdvice.of(cluster);
        return cluster.getSpec().getMemory().getMaxMemory() == null
                ? "Set spec.memory.maxMemoryPercentOfLimit to " + advice.recommended() + " or less"
                : "Set spec.resources.limits.memory to " + size(advice.limitFor(maxMemory)) + ", or lower maxMemory";
    }

    private static Optional<StatusCondition> killed(RedisCluster cluster, Collection<Pod> pods, Instant now) {
        return pods.stream()
                .filter(pod -> pod.getStatus() != null)
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .flatMap(pod -> pod.getStatus().getContainerStatuses().stream()
                        .filter(container -> wasKilled(container, now))
                        .flatMap(container -> remedyAfterKill(cluster, container.getName()).stream()
                                .map(remedy -> MemoryAtRisk.OOM_KILLED.with("Container " + container.getName()
                                        + " of pod " + pod.getMetadata().getName() + " was OOM-killed. " + remedy))))
                .findFirst();
    }

    private static boolean wasKilled(ContainerStatus container, Instant now) {
        return Stream.of(container.getState(), container.getLastState())
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(end -> end != null && "OOMKilled".equals(end.getReason()))
                .anyMatch(end -> end.getFinishedAt() == null
                        || Instant.parse(end.getFinishedAt())
                                .plus(KILL_REPORTED_FOR)
                                .isAfter(now));
    }

    /** Empty for containers that are not Redtier's. */
    private static Optional<String> remedyAfterKill(RedisCluster cluster, String container) {
        return switch (container) {
            case Labels.REDIS ->
                Optional.of("Raise spec.resources.limits.memory or lower spec.memory, and keep maxmemory at or below "
                        + MemoryAdvice.of(cluster).recommended() + "% of the limit");
            case Labels.SENTINEL -> Optional.of("Raise spec.sentinel.resources.limits.memory");
            case Labels.EXPORTER -> Optional.of("Raise spec.exporter.resources.limits.memory");
            default -> Optional.empty();
        };
    }

    static String size(long bytes) {
        return Amounts.format(Amounts.MEMORY, BigDecimal.valueOf(bytes));
    }
}
