package io.redtier.operator.admission;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ScopedResourceSelectorRequirement;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Computes what a pod counts against a ResourceQuota. Pure.
 *
 * @param defaults the LimitRanges that will apply to the pod; {@link NamespaceLimits#NONE} for an existing pod
 */
public record PodUsage(PodSpec pod, NamespaceLimits defaults) {

    /** Returns how much of a resource an existing pod reserves on its Kubernetes node. */
    public static BigDecimal requested(PodSpec pod, String resource) {
        return new PodUsage(pod, NamespaceLimits.NONE).of(resource);
    }

    /** Returns the usage under a name of {@code spec.hard}, such as {@code limits.memory}. */
    BigDecimal of(String name) {
        if (name.equals("pods") || name.equals("count/pods")) {
            return BigDecimal.ONE;
        }
        boolean isLimit = name.startsWith("limits.");
        String resource = name.replaceFirst("^(limits|requests)\\.", "");
        return total(container ->
                        (isLimit ? limit(container, resource) : request(container, resource)).orElse(BigDecimal.ZERO))
                .add(Amounts.of(pod.getOverhead(), resource).orElse(BigDecimal.ZERO));
    }

    private Optional<BigDecimal> limit(Container container, String resource) {
        return Amounts.limit(container.getResources(), resource).or(() -> defaults.defaultLimit(resource));
    }

    private Optional<BigDecimal> request(Container container, String resource) {
        ResourceRequirements resources = container.getResources();
        return Amounts.request(resources, resource)
                .or(() -> Amounts.limit(resources, resource))
                .or(() -> defaults.defaultRequest(resource));
    }

    /** An init container runs alongside only the native sidecars that start before it. */
    private BigDecimal total(Function<Container, BigDecimal> amount) {
        BigDecimal sidecars = BigDecimal.ZERO;
        BigDecimal startup = BigDecimal.ZERO;
        for (Container init : pod.getInitContainers()) {
            BigDecimal running = sidecars.add(amount.apply(init));
            startup = startup.max(running);
            if ("Always".equals(init.getRestartPolicy())) {
                sidecars = running;
            }
        }
        return pod.getContainers().stream()
                .map(amount)
                .reduce(sidecars, BigDecimal::add)
                .max(startup);
    }

    /** Returns whether the pod is in all scopes of the quota. A scope that is unknown here never matches. */
    boolean isCoveredBy(ResourceQuota quota) {
        if (quota.getSpec() == null) {
            return true;
        }
        return Stream.concat(
                        quota.getSpec().getScopes().stream()
                                .map(scope -> new ScopedResourceSelectorRequirement("Exists", scope, List.of())),
                        Stream.ofNullable(quota.getSpec().getScopeSelector())
                                .flatMap(selector -> selector.getMatchExpressions().stream()))
                .allMatch(this::matches);
    }

    private boolean matches(ScopedResourceSelectorRequirement scope) {
        return switch (scope.getScopeName()) {
            case "Terminating" -> pod.getActiveDeadlineSeconds() != null;
            case "NotTerminating" -> pod.getActiveDeadlineSeconds() == null;
            case "BestEffort" -> isBestEffort();
            case "NotBestEffort" -> !isBestEffort();
            case "PriorityClass" -> matches(scope, Objects.toString(pod.getPriorityClassName(), ""));
            default -> false;
        };
    }

    private static boolean matches(ScopedResourceSelectorRequirement scope, String priorityClass) {
        return switch (scope.getOperator()) {
            case "In" -> scope.getValues().contains(priorityClass);
            case "NotIn" -> !scope.getValues().contains(priorityClass);
            case "Exists" -> !priorityClass.isEmpty();
            default -> priorityClass.isEmpty();
        };
    }

    private boolean isBestEffort() {
        return Stream.of("cpu", "memory", "limits.cpu", "limits.memory").allMatch(name -> of(name).signum() == 0);
    }
}
