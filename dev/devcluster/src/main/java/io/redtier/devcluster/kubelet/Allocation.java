package io.redtier.devcluster.kubelet;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The resources that the kubelet has granted to the containers of a pod. They differ from the pod's spec while a resize is
 * infeasible. Immutable.
 *
 * @param byContainer the resources of each main container, by its name
 * @param infeasible why the resources in the pod's spec were not granted; empty if they were
 */
record Allocation(Map<String, ResourceRequirements> byContainer, Optional<String> infeasible) {

    static final String PENDING = "PodResizePending";

    /** Returns the allocation of a pod that the scheduler has placed. */
    static Allocation of(Pod pod) {
        return new Allocation(
                pod.getSpec().getContainers().stream()
                        .collect(Collectors.toMap(
                                Container::getName,
                                container -> Objects.requireNonNullElseGet(
                                        container.getResources(), ResourceRequirements::new))),
                Optional.empty());
    }

    /** Returns the allocation after a change of the pod. Like the scheduler, it compares requests with the host's capacity. */
    Allocation next(Pod pod) {
        Allocation wanted = of(pod);
        if (wanted.byContainer.equals(byContainer)) {
            return wanted;
        }
        return Stream.of("cpu", "memory")
                .filter(resource -> wanted.requested(resource)
                                .compareTo(NodeCapacity.of(resource).getNumericalAmount())
                        > 0)
                .findFirst()
                .map(resource ->
                        new Allocation(byContainer, Optional.of("Node didn't have enough capacity: " + resource)))
                .orElse(wanted);
    }

    private BigDecimal requested(String resource) {
        return byContainer.values().stream()
                .map(resources -> resources
                        .getRequests()
                        .getOrDefault(resource, resources.getLimits().get(resource)))
                .filter(Objects::nonNull)
                .map(Quantity::getNumericalAmount)
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Returns the container with its granted resources. */
    Container applyTo(Container container) {
        return new ContainerBuilder(container)
                .withResources(byContainer.getOrDefault(container.getName(), container.getResources()))
                .build();
    }

    /** Returns the pod with the granted resources. */
    Pod applyTo(Pod pod) {
        return new PodBuilder(pod)
                .editSpec()
                .withContainers(pod.getSpec().getContainers().stream()
                        .map(this::applyTo)
                        .toList())
                .endSpec()
                .build();
    }

    /** Adds the granted resources and the condition of a pending resize to a new status. */
    void report(PodStatus status) {
        status.getContainerStatuses()
                .forEach(container -> container.setResources(byContainer.get(container.getName())));
        status.getConditions().removeIf(condition -> PENDING.equals(condition.getType()));
        infeasible.ifPresent(message -> status.getConditions()
                .add(new PodConditionBuilder()
                        .withType(PENDING)
                        .withStatus("True")
                        .withReason("Infeasible")
                        .withMessage(message)
                        .withObservedGeneration(status.getObservedGeneration())
                        .build()));
    }
}
