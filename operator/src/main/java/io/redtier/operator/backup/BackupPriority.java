package io.redtier.operator.backup;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.redtier.operator.Labels;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.admission.NamespaceLimits;
import java.math.BigDecimal;
import java.util.Objects;

/**
 * Keeps the pod of a backup from delaying primaries. Between pods, Linux weighs only their CPU requests: {@code nice} and
 * {@code SCHED_IDLE} rank processes within one cgroup. Pure.
 */
final class BackupPriority {

    /** In cores. Two such containers together have a fifth of the default weight of a Redis container. */
    private static final BigDecimal CPU_REQUEST = new BigDecimal("0.01");

    private static final int MAX_AFFINITY_WEIGHT = 100;

    private BackupPriority() {}

    /** Returns {@code resources}, which may be null, with a low CPU request that is enough for the minimum of a pod. */
    static ResourceRequirements withLowCpuRequest(ResourceRequirements resources, NamespaceLimits limits) {
        BigDecimal request = limits.podMin(Amounts.CPU).map(CPU_REQUEST::max).orElse(CPU_REQUEST);
        return builder(resources)
                .addToRequests(Amounts.CPU, new Quantity(Amounts.format(Amounts.CPU, request)))
                .build();
    }

    /** Keeps a CPU request that a user has set. Without any request, Kubernetes would use the limit or the namespace's default. */
    static ResourceRequirements withDefaultCpuRequest(ResourceRequirements given, NamespaceLimits limits) {
        return Amounts.request(given, Amounts.CPU).isPresent() ? given : withLowCpuRequest(given, limits);
    }

    /** Returns {@code resources}, which may be null, without their CPU request. */
    static ResourceRequirements withoutCpuRequest(ResourceRequirements resources) {
        return builder(resources).removeFromRequests(Amounts.CPU).build();
    }

    private static ResourceRequirementsBuilder builder(ResourceRequirements resources) {
        return new ResourceRequirementsBuilder(Objects.requireNonNullElseGet(resources, ResourceRequirements::new));
    }

    /**
     * Returns a preference for Kubernetes nodes without a primary of any RedisCluster in the namespace. It is no requirement,
     * because the volume or the size of the cluster may leave no choice.
     */
    static Affinity awayFromPrimaries() {
        return new AffinityBuilder()
                .withNewPodAntiAffinity()
                .addNewPreferredDuringSchedulingIgnoredDuringExecution()
                .withWeight(MAX_AFFINITY_WEIGHT)
                .withNewPodAffinityTerm()
                .withTopologyKey("kubernetes.io/hostname")
                .withNewLabelSelector()
                .addToMatchLabels(Labels.COMPONENT, Labels.REDIS)
                .addToMatchLabels(Labels.ROLE, Labels.PRIMARY)
                .endLabelSelector()
                .endPodAffinityTerm()
                .endPreferredDuringSchedulingIgnoredDuringExecution()
                .endPodAntiAffinity()
                .build();
    }
}
