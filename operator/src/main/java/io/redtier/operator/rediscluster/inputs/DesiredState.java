package io.redtier.operator.rediscluster.inputs;

import io.redtier.operator.rediscluster.config.AcceptedConfig;
import io.redtier.operator.rediscluster.rollout.RolloutProgress;
import java.util.Set;

/**
 * What the Redis nodes and pods have shown in one reconciliation, as far as the Kubernetes objects depend on it. Immutable.
 *
 * @param dataPods how many Redis pods there have to be
 * @param progress of the current rolling update
 * @param config the directives that the Redis nodes have accepted
 * @param restarts whether pods that serve may get another template now
 * @param sentinelRestarts whether sentinels may be restarted now for other CAs
 * @param queued names of the StatefulSets that must not get a template that the operator itself has changed
 */
public record DesiredState(
        int dataPods,
        RolloutProgress progress,
        AcceptedConfig config,
        boolean restarts,
        boolean sentinelRestarts,
        Set<String> queued) {}
