package io.redtier.operator.admission;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adjusts the default resources of a container so that the LimitRanges and ResourceQuotas of its namespace accept them.
 * Values that a user has set never change, and neither do defaults that already fit. Does no I/O.
 *
 * @param given the values that a user has set; may be null
 * @param fallback the values to use where the namespace requires a request or limit that the container lacks
 */
public record ResourceFit(NamespaceLimits namespace, ResourceRequirements given, ResourceRequirements fallback) {

    /** Returns a fallback with the given CPU and memory quantities. */
    public static ResourceRequirements fallback(
            String cpuRequest, String cpuLimit, String memoryRequest, String memoryLimit) {
        return new ResourceRequirementsBuilder()
                .addToRequests(Amounts.CPU, new Quantity(cpuRequest))
                .addToRequests(Amounts.MEMORY, new Quantity(memoryRequest))
                // The order of the entries is part of the hash of existing pod templates.
                .addToLimits(Amounts.MEMORY, new Quantity(memoryLimit))
                .addToLimits(Amounts.CPU, new Quantity(cpuLimit))
                .build();
    }

    /** Fits the container with this name, in place. */
    public void applyTo(PodSpec pod, String name) {
        ResourceFit scoped = new ResourceFit(namespace.forPod(pod), given, fallback);
        Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
                .filter(container -> container.getName().equals(name))
                .forEach(container -> container.setResources(scoped.apply(container.getResources())));
    }

    /** Returns {@code current}, which includes the given values and may be null, with the necessary changes. */
    public ResourceRequirements apply(ResourceRequirements current) {
        ResourceRequirementsBuilder fitted =
                new ResourceRequirementsBuilder(Objects.requireNonNullElseGet(current, ResourceRequirements::new));
        for (String resource : List.of(Amounts.CPU, Amounts.MEMORY, Amounts.STORAGE)) {
            Optional<BigDecimal> request = Amounts.request(current, resource);
            Optional<BigDecimal> limit = Amounts.limit(current, resource);
            Optional<BigDecimal> newLimit = limit(resource, request, limit);
            // Kubernetes copies a limit to a missing request, which would reserve more than the container needs.
            boolean needsRequest = limit.isEmpty()
                    && (newLimit.isPresent()
                            || namespace.requiresRequest(resource)
                                    && namespace.defaultRequest(resource).isEmpty());
            Optional<BigDecimal> newRequest = request.or(
                            () -> Amounts.request(fallback, resource).filter(amount -> needsRequest))
                    .map(amount -> request(resource, amount, newLimit.or(() -> namespace.defaultLimit(resource))));
            changed(limit, newLimit).ifPresent(amount -> fitted.addToLimits(resource, quantity(resource, amount)));
            changed(request, newRequest)
                    .ifPresent(amount -> fitted.addToRequests(resource, quantity(resource, amount)));
        }
        return fitted.build();
    }

    private Optional<BigDecimal> limit(String resource, Optional<BigDecimal> request, Optional<BigDecimal> limit) {
        if (Amounts.limit(given, resource).isPresent()) {
            return limit;
        }
        return limit.or(() -> missingLimit(resource, request)).map(amount -> bounded(resource, amount));
    }

    /** Returns the limit to add; empty if none is required, or if the default of the namespace is enough. */
    private Optional<BigDecimal> missingLimit(String resource, Optional<BigDecimal> request) {
        BigDecimal requested = request.orElse(BigDecimal.ZERO);
        Optional<BigDecimal> wanted = Amounts.limit(fallback, resource).map(requested::max);
        Optional<BigDecimal> inherited = namespace.defaultLimit(resource);
        if (inherited.isEmpty()) {
            return wanted.filter(amount -> namespace.requiresLimit(resource));
        }
        // A low CPU limit slows a container down, but a low memory limit kills it.
        BigDecimal needed = resource.equals(Amounts.MEMORY) ? wanted.orElse(requested) : requested;
        return inherited.get().compareTo(needed) < 0
                ? wanted
                : inherited.filter(amount -> bounded(resource, amount).compareTo(amount) < 0);
    }

    private BigDecimal bounded(String resource, BigDecimal limit) {
        Optional<BigDecimal> request = Amounts.request(given, resource);
        BigDecimal raised = namespace.min(resource).map(limit::max).orElse(limit);
        BigDecimal lowered = namespace.max(resource).map(raised::min).orElse(raised);
        BigDecimal inRatio = request.flatMap(
                        amount -> namespace.maxRatio(resource).map(amount::multiply))
                .map(highest -> Amounts.round(resource, highest, RoundingMode.DOWN))
                .map(lowered::min)
                .orElse(lowered);
        return request.map(inRatio::max).orElse(inRatio);
    }

    private BigDecimal request(String resource, BigDecimal request, Optional<BigDecimal> limit) {
        if (Amounts.request(given, resource).isPresent()) {
            return request;
        }
        BigDecimal raised = namespace.min(resource).map(request::max).orElse(request);
        BigDecimal inRatio = limit.flatMap(amount ->
                        namespace.maxRatio(resource).map(ratio -> amount.divide(ratio, MathContext.DECIMAL64)))
                .filter(lowest -> lowest.compareTo(raised) > 0)
                .map(lowest -> Amounts.round(resource, lowest, RoundingMode.UP))
                .orElse(raised);
        return limit.map(inRatio::min).orElse(inRatio);
    }

    private static Optional<BigDecimal> changed(Optional<BigDecimal> before, Optional<BigDecimal> after) {
        return after.filter(amount -> before.isEmpty() || before.get().compareTo(amount) != 0);
    }

    private static Quantity quantity(String resource, BigDecimal amount) {
        return new Quantity(Amounts.format(resource, amount));
    }
}
