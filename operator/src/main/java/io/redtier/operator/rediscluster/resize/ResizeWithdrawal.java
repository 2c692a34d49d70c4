package io.redtier.operator.rediscluster.resize;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.rediscluster.model.RedisContainer;
import io.redtier.operator.rediscluster.rollout.ResourceChange;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which part of a pod's pending resize a reverted spec withdraws. Pure.
 *
 * @param specified the values in the pod's spec
 * @param running the values that the kubelet has applied
 */
record ResizeWithdrawal(ResourceRequirements specified, ResourceRequirements running) {

    /** Returns empty unless a resize of the pod is pending. */
    static Optional<ResizeWithdrawal> of(Pod pod) {
        ResourceRequirements specified = RedisContainer.specified(pod.getSpec()).orElseThrow();
        return RedisContainer.running(pod)
                .filter(running -> !PodResize.has(specified, running, Map.of()))
                .map(running -> new ResizeWithdrawal(specified, running));
    }

    /**
     * Returns the running values, except for a resource that another controller has changed.
     *
     * @param requested the values in the pod template for which the operator made its request
     */
    ResourceRequirements target(ResourceRequirements requested) {
        ResourceRequirements target = new ResourceRequirementsBuilder(running).build();
        for (String resource : ResourceChange.RESIZABLE) {
            if (!isOwnRequest(requested, resource)) {
                target.getRequests().compute(resource, (name, value) -> specified
                        .getRequests()
                        .get(name));
                target.getLimits()
                        .compute(
                                resource, (name, value) -> specified.getLimits().get(name));
            }
        }
        return target;
    }

    /** {@link PodResize#target} takes each value from the template or from the running container. */
    private boolean isOwnRequest(ResourceRequirements requested, String resource) {
        return values(specified, resource)
                .allMatch(value -> Stream.concat(values(requested, resource), values(running, resource))
                        .anyMatch(value::equals));
    }

    /** Returns the request and the limit, rounded as in a request: 1.1Gi is not a whole number of bytes. */
    private static Stream<String> values(ResourceRequirements resources, String resource) {
        return Stream.concat(Amounts.request(resources, resource).stream(), Amounts.limit(resources, resource).stream())
                .map(value -> Amounts.format(resource, value));
    }
}
