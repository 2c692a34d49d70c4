package io.redtier.operator.rediscluster.resize;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.rediscluster.model.RedisContainer;
import io.redtier.operator.rediscluster.rollout.ResourceChange;
import io.redtier.operator.status.Brief;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;

/**
 * The resize of one Redis pod from the template of its revision to the current template. Pure.
 *
 * @param revision the name of the StatefulSet's current revision
 */
record PodResize(Pod pod, PodTemplateSpec before, PodTemplateSpec after, String revision) {

    /** On a Redis pod: the revision whose resources were requested for it. */
    static final String ANNOTATION = "redtier.io/resizing-to";

    /** The kubelet derives the values in the status from the cgroup, whose units are coarser. */
    private static final Map<String, BigDecimal> ROUNDING =
            Map.of(Amounts.CPU, new BigDecimal("0.01"), Amounts.MEMORY, BigDecimal.valueOf(64 << 10));

    enum Action {
        /** Leave the pod to the rolling update. */
        REPLACE,
        /** Ask Kubernetes for {@link #target}. */
        REQUEST,
        /** Wait for the kubelet. */
        WAIT,
        /** Give the pod the label of the current revision. */
        COMPLETE
    }

    /** @param failing whether the pod cannot start */
    Action next(boolean failing) {
        boolean asked = revision.equals(requestedRevision(pod));
        Optional<ResourceRequirements> running = RedisContainer.running(pod);
        if (!asked
                && (running.isEmpty()
                        || failing
                        || !ResourceChange.isResize(before, after, RedisContainer.memoryLimit(pod)))) {
            return Action.REPLACE;
        }
        if (running.isEmpty()) {
            return Action.WAIT;
        }
        ResourceRequirements target = target();
        if (!isRequested()) {
            // If the request was made, another controller has changed the pod since, and keeps the last word.
            return asked ? Action.COMPLETE : Action.REQUEST;
        }
        if (has(running.get(), target, ROUNDING)) {
            return Action.COMPLETE;
        }
        return asked ? Action.WAIT : Action.REQUEST;
    }

    /** Returns the new template's values. A higher value from another controller stays, unless the template has lowered it. */
    ResourceRequirements target() {
        ResourceRequirements old = RedisContainer.specified(before.getSpec()).orElseThrow();
        ResourceRequirements now = RedisContainer.specified(after.getSpec()).orElseThrow();
        ResourceRequirements running = RedisContainer.running(pod).orElse(null);
        ResourceRequirements target = new ResourceRequirements();
        for (String resource : ResourceChange.RESIZABLE) {
            Optional<BigDecimal> limit = Amounts.limit(now, resource)
                    .map(value -> choose(value, Amounts.limit(old, resource), Amounts.limit(running, resource)));
            Optional<BigDecimal> granted =
                    Amounts.request(running, resource).map(value -> value.min(limit.orElse(value)));
            limit.ifPresent(value -> target.getLimits().put(resource, new Quantity(Amounts.format(resource, value))));
            ResourceChange.request(now, resource)
                    .map(value -> choose(value, ResourceChange.request(old, resource), granted))
                    .ifPresent(
                            value -> target.getRequests().put(resource, new Quantity(Amounts.format(resource, value))));
        }
        return target;
    }

    private static BigDecimal choose(BigDecimal wanted, Optional<BigDecimal> before, Optional<BigDecimal> running) {
        boolean lowered = before.filter(value -> value.compareTo(wanted) > 0).isPresent();
        return lowered ? wanted : wanted.max(running.orElse(wanted));
    }

    /** Returns whether {@code actual} has all values of {@code wanted}. */
    static boolean has(ResourceRequirements actual, ResourceRequirements wanted, Map<String, BigDecimal> tolerance) {
        return ResourceChange.RESIZABLE.stream().allMatch(resource -> {
            BigDecimal margin = tolerance.getOrDefault(resource, BigDecimal.ZERO);
            return isNear(Amounts.limit(actual, resource), Amounts.limit(wanted, resource), margin)
                    && isNear(Amounts.request(actual, resource), Amounts.request(wanted, resource), margin);
        });
    }

    private static boolean isNear(Optional<BigDecimal> actual, Optional<BigDecimal> wanted, BigDecimal margin) {
        return wanted.isEmpty()
                || actual.filter(value -> value.subtract(wanted.get()).abs().compareTo(margin) <= 0)
                        .isPresent();
    }

    /** Returns why the kubelet does not resize the pod; empty unless it has judged the latest request. */
    Optional<String> blocker() {
        return pending()
                .or(this::failure)
                .map(condition -> condition.getReason() + ": " + Brief.quote(condition.getMessage()));
    }

    /** Returns whether the kubelet has accepted the resize, and cannot apply it. */
    boolean hasFailed() {
        return pending().isEmpty() && failure().isPresent();
    }

    private Optional<PodCondition> failure() {
        return pod.getStatus().getConditions().stream()
                .filter(condition -> "PodResizeInProgress".equals(condition.getType())
                        && "True".equals(condition.getStatus())
                        && "Error".equals(condition.getReason()))
                .findAny();
    }

    private Optional<PodCondition> pending() {
        return pod.getStatus().getConditions().stream()
                .filter(condition ->
                        "PodResizePending".equals(condition.getType()) && "True".equals(condition.getStatus()))
                .filter(condition -> condition.getObservedGeneration() == null
                        || condition
                                .getObservedGeneration()
                                .equals(pod.getMetadata().getGeneration()))
                .findFirst();
    }

    /** Returns whether the new template has a higher memory limit than the pod runs with. */
    boolean raisesLimit() {
        return RedisContainer.memoryLimit(pod)
                .flatMap(limit -> RedisContainer.memoryLimit(after.getSpec())
                        .filter(next -> next.subtract(limit).compareTo(ROUNDING.get(Amounts.MEMORY)) > 0))
                .isPresent();
    }

    /** Returns whether the pod's spec has the {@link #target}. */
    boolean isRequested() {
        return has(RedisContainer.specified(pod.getSpec()).orElseThrow(), target(), Map.of());
    }

    /** Returns whether the replacement would request more than the pod runs with. */
    boolean grows() {
        ResourceRequirements now = RedisContainer.running(pod)
                .or(() -> RedisContainer.specified(pod.getSpec()))
                .orElseThrow();
        ResourceRequirements next = RedisContainer.specified(after.getSpec()).orElseThrow();
        return ResourceChange.RESIZABLE.stream()
                .anyMatch(resource -> ResourceChange.request(next, resource)
                                .orElse(BigDecimal.ZERO)
                                .compareTo(ResourceChange.request(now, resource).orElse(BigDecimal.ZERO))
                        > 0);
    }

    /** Returns the pod with the resources that its replacement would have. */
    Pod replacement() {
        ResourceRequirements template =
                RedisContainer.specified(after.getSpec()).orElseThrow();
        Pod copy = Serialization.clone(pod);
        RedisContainer.specified(copy.getSpec())
                .ifPresent(resources -> ResourceChange.RESIZABLE.forEach(
                        resource -> ResourceChange.request(template, resource).ifPresent(value -> resources
                                .getRequests()
                                .put(resource, new Quantity(Amounts.format(resource, value))))));
        return copy;
    }

    /** Returns the revision for which a resize of the pod was requested; null if none is pending. */
    static String requestedRevision(Pod pod) {
        return pod.getMetadata().getAnnotations().get(ANNOTATION);
    }
}
