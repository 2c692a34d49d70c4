package io.redtier.operator.rediscluster.model;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import java.util.Optional;

/**
 * A bean that reports a condition of every RedisCluster. The reconciler finds all of them. {@code Observed.of} and
 * {@code ClusterState.of} return what the reconciliation has observed.
 */
public interface ConditionSource {

    /** Returns the condition; empty if the status should not have it. */
    Optional<StatusCondition> report(RedisCluster cluster, Context<RedisCluster> context);
}
