package io.redtier.operator.rediscluster.resources;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.config.AcceptedConfig;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.rollout.RolloutProgress;
import java.util.Set;

/**
 * What the Kubernetes objects of a RedisCluster depend on beside its spec: what its nodes and pods have shown in one
 * reconciliation. Immutable.
 *
 * @param dataPods how many data pods there have to be
 * @param progress how the rollout goes that is under way
 * @param config the directives that the nodes have taken
 * @param restarts whether pods that serve may be given another template now
 * @param sentinelRestarts whether sentinels may be restarted now for other CAs
 * @param queued names of the StatefulSets that must not get a template that the operator itself has changed
 */
public record DesiredState(
        int dataPods,
        RolloutProgress progress,
        AcceptedConfig config,
        boolean restarts,
        boolean sentinelRestarts,
        Set<String> queued) {

    /** Gives it to all objects that the workflow applies next. */
    public void passTo(Context<RedisCluster> context) {
        context.managedWorkflowAndDependentResourceContext().put(DesiredState.class, this);
    }

    /** What was passed; before there are nodes to observe, what follows from the spec alone. */
    public static DesiredState of(RedisCluster cluster, Context<RedisCluster> context) {
        return context.managedWorkflowAndDependentResourceContext()
                .get(DesiredState.class, DesiredState.class)
                .orElseGet(() -> new DesiredState(
                        ClusterSpec.dataPods(cluster),
                        RolloutProgress.none(),
                        NodeConfig.initial(cluster),
                        true,
                        true,
                        Set.of()));
    }
}
