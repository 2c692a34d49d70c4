package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.redtier.operator.Labels;
import io.redtier.operator.admission.Amounts;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the resources of the container that runs Redis. Pure. */
public final class RedisContainer {

    private RedisContainer() {}

    /** Returns the resources in the spec of a pod or template; empty if it has no Redis container. */
    public static Optional<ResourceRequirements> specified(PodSpec pod) {
        return pod.getContainers().stream()
                .filter(container -> Labels.REDIS.equals(container.getName()))
                .findFirst()
                .map(container -> Objects.requireNonNullElseGet(container.getResources(), ResourceRequirements::new));
    }

    /** Returns the resources that the container runs with; empty if the kubelet does not report them. */
    public static Optional<ResourceRequirements> running(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getContainerStatuses().stream())
                .filter(container -> Labels.REDIS.equals(container.getName()))
                .findFirst()
                .map(ContainerStatus::getResources);
    }

    /** Returns the memory limit in the spec of a pod or template. */
    public static Optional<BigDecimal> memoryLimit(PodSpec pod) {
        return specified(pod).flatMap(resources -> Amounts.limit(resources, Amounts.MEMORY));
    }

    /** Returns the memory limit that Redis can rely on. During a resize, that is the lower of the old and the new limit. */
    public static Optional<BigDecimal> memoryLimit(Pod pod) {
        return Stream.of(
                        memoryLimit(pod.getSpec()),
                        running(pod).flatMap(resources -> Amounts.limit(resources, Amounts.MEMORY)))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
    }
}
