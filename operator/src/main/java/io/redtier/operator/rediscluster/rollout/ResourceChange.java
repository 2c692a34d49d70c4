package io.redtier.operator.rediscluster.rollout;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.operator.Labels;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.rediscluster.model.RedisContainer;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Decides whether running Redis pods can get a new pod template by an in-place resize. Pure. */
public final class ResourceChange {

    public static final List<String> RESIZABLE = List.of(Amounts.CPU, Amounts.MEMORY);

    /** The variable with the memory limit. Only the start script reads it, and the operator sets {@code maxmemory} too. */
    public static final String LIMIT_VARIABLE = "MEMORY_LIMIT";

    private ResourceChange() {}

    /** Returns whether {@code wanted} only resizes the last template with which the pods of {@code actual} have worked. */
    public static boolean isResize(StatefulSet actual, StatefulSet wanted) {
        PodTemplateSpec before = TemplateRollback.lastWorking(actual);
        return TemplateRollback.hasWorked(actual)
                && isResize(before, wanted.getSpec().getTemplate(), RedisContainer.memoryLimit(before.getSpec()));
    }

    /**
     * Returns whether the templates differ only in the CPU and memory of Redis, remove no value, and do not lower the memory
     * limit. The API server checks the QoS class.
     *
     * @param inheritedLimit the memory limit that applies if {@code before} has none, such as that of a LimitRange
     */
    public static boolean isResize(PodTemplateSpec before, PodTemplateSpec after, Optional<BigDecimal> inheritedLimit) {
        ResourceRequirements old = RedisContainer.specified(before.getSpec()).orElse(null);
        ResourceRequirements now = RedisContainer.specified(after.getSpec()).orElse(null);
        if (old == null || now == null) {
            return false;
        }
        boolean removes = RESIZABLE.stream()
                .anyMatch(resource -> (Amounts.limit(old, resource).isPresent()
                                && Amounts.limit(now, resource).isEmpty())
                        || (request(old, resource).isPresent()
                                && request(now, resource).isEmpty()));
        Optional<BigDecimal> oldLimit = Amounts.limit(old, Amounts.MEMORY).or(() -> inheritedLimit);
        boolean lowers = Amounts.limit(now, Amounts.MEMORY)
                .filter(limit ->
                        oldLimit.filter(was -> was.compareTo(limit) <= 0).isEmpty())
                .isPresent();
        return !removes && !lowers && withoutSize(before).equals(withoutSize(after));
    }

    /** Returns the request that a pod gets from a template, which defaults to the limit. */
    public static Optional<BigDecimal> request(ResourceRequirements template, String resource) {
        return Amounts.request(template, resource).or(() -> Amounts.limit(template, resource));
    }

    /** Returns JSON, in which an empty list equals a missing one. */
    private static Map<?, ?> withoutSize(PodTemplateSpec template) {
        PodTemplateSpec copy = Serialization.clone(template);
        for (Container container : copy.getSpec().getContainers()) {
            if (Labels.REDIS.equals(container.getName())) {
                ResourceRequirements rest =
                        Objects.requireNonNullElseGet(container.getResources(), ResourceRequirements::new);
                rest.getRequests().keySet().removeAll(RESIZABLE);
                rest.getLimits().keySet().removeAll(RESIZABLE);
                container.setResources(rest);
                container.getEnv().removeIf(variable -> LIMIT_VARIABLE.equals(variable.getName()));
            }
        }
        return Serialization.unmarshal(Serialization.asJson(copy), Map.class);
    }
}
