package io.redtier.operator.rediscluster.resize;

import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import java.util.Optional;
import java.util.Set;

/**
 * What the rolling update has to know.
 *
 * @param kept names of the outdated pods that must not be replaced
 * @param pending why a pod does not get its resources
 * @param approval the request to replace a pod that holds the only copy of its data
 */
public record ResizeResult(Set<String> kept, Optional<BlockingError> pending, Optional<Problem> approval) {
    public static final ResizeResult NONE = new ResizeResult(Set.of(), Optional.empty(), Optional.empty());
}
