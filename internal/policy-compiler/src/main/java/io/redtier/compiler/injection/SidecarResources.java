package io.redtier.compiler.injection;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The resources that a pod's annotations set for its sidecar. Invalid values are ignored, so that the pod starts. Pure.
 *
 * @param mistakes a warning for each ignored annotation
 */
public record SidecarResources(ResourceRequirements given, List<String> mistakes) {

    private static final Map<String, String> REQUESTS =
            Map.of("cpu", "redtier.io/sidecar-cpu-request", "memory", "redtier.io/sidecar-memory-request");
    private static final Map<String, String> LIMITS =
            Map.of("cpu", "redtier.io/sidecar-cpu-limit", "memory", "redtier.io/sidecar-memory-limit");
    private static final Pattern CPU = Pattern.compile("\\d{1,5}m|\\d{1,2}(\\.\\d{1,3})?");
    private static final Pattern MEMORY = Pattern.compile("\\d{1,6}(\\.\\d{1,3})?[MG]i?");

    public static SidecarResources of(Pod pod) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of());
        ResourceRequirementsBuilder given = new ResourceRequirementsBuilder();
        List<String> mistakes = new ArrayList<>();
        for (String resource : List.of("cpu", "memory")) {
            Optional<Quantity> request = read(annotations, resource, REQUESTS.get(resource), mistakes);
            Optional<Quantity> limit = read(annotations, resource, LIMITS.get(resource), mistakes);
            limit.ifPresent(amount -> given.addToLimits(resource, amount));
            if (request.isPresent() && limit.isPresent() && request.get().compareTo(limit.get()) > 0) {
                mistakes.add("annotation " + REQUESTS.get(resource) + " is ignored: " + request.get()
                        + " exceeds the limit " + limit.get() + "; lower the request or raise the limit");
            } else {
                request.ifPresent(amount -> given.addToRequests(resource, amount));
            }
        }
        return new SidecarResources(given.build(), List.copyOf(mistakes));
    }

    private static Optional<Quantity> read(
            Map<String, String> annotations, String resource, String name, List<String> mistakes) {
        String value = annotations.get(name);
        if (value == null) {
            return Optional.empty();
        }
        boolean isCpu = resource.equals("cpu");
        if ((isCpu ? CPU : MEMORY).matcher(value).matches()
                && new Quantity(value).getNumericalAmount().compareTo(BigDecimal.ZERO) > 0) {
            return Optional.of(new Quantity(value));
        }
        mistakes.add("annotation " + name + " is ignored: \"" + value + "\" is not valid; use a quantity such as "
                + (isCpu ? "500m" : "256Mi"));
        return Optional.empty();
    }
}
