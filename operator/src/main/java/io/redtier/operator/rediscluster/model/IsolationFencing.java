package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.conditions.FeatureConditions.Fencing;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SentinelSpec;
import java.util.List;
import java.util.Optional;

/**
 * Whether an isolated primary in Sentinel mode rejects writes; {@code fence.sh} enforces it. The default is on for a new
 * RedisCluster, and off for one from a version before 1.0.0. The condition records which of the two applies. Pure.
 */
public final class IsolationFencing {

    /** The name of the connection over which the operator queries a Redis node. {@code fence.sh} looks for it. */
    public static final String OPERATOR_CLIENT = "redtier-operator";

    private IsolationFencing() {}

    public static boolean isOn(RedisCluster cluster) {
        // Without replicas no failover can discard writes, and sentinels that are still starting would look like a
        // partition.
        return setting(cluster).orElse(false) && !ClusterSpec.isBecomingSentinel(cluster);
    }

    /** Returns the condition; empty in other modes, and for an earlier RedisCluster that does not set the field. */
    public static Optional<StatusCondition> condition(RedisCluster cluster) {
        return setting(cluster)
                .map(on -> on
                        ? Fencing.ENABLED.with(
                                "a primary that has no replica, and reaches neither a majority of the sentinels nor"
                                        + " the operator, rejects writes")
                        : Fencing.DISABLED.with("an isolated primary accepts writes, which a failover discards; set"
                                + " spec.sentinel.fenceIsolatedPrimary to true to reject them"));
    }

    private static Optional<Boolean> setting(RedisCluster cluster) {
        if (!ClusterSpec.hasSentinels(cluster)) {
            return Optional.empty();
        }
        List<Condition> before = ClusterSpec.conditions(cluster);
        boolean onByDefault = before.isEmpty()
                || ClusterSpec.isBecomingSentinel(cluster)
                || Fencing.TYPE.findIn(before).isPresent();
        return Optional.ofNullable(cluster.getSpec().getSentinel())
                .map(SentinelSpec::getFenceIsolatedPrimary)
                .or(() -> onByDefault ? Optional.of(true) : Optional.empty());
    }
}
