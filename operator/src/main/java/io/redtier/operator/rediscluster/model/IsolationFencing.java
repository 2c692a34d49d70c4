package io.redtier.operator.rediscluster.model;

import static io.redtier.operator.status.StatusCondition.isFalse;
import static io.redtier.operator.status.StatusCondition.isTrue;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SentinelSpec;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.StatusCondition;
import java.util.List;
import java.util.Optional;

/**
 * Whether an isolated primary in Sentinel mode rejects writes; {@code fence.sh} enforces it. The default is on for a new
 * RedisCluster, and off for one from a version before 1.0.0. The condition records which of the two applies. Pure.
 */
public final class IsolationFencing {

    /** The name of the connection over which the operator queries a Redis node. {@code fence.sh} looks for it. */
    public static final String OPERATOR_CLIENT = "redtier-operator";

    static final String TYPE = "IsolationFencing";

    private IsolationFencing() {}

    public static boolean isOn(RedisCluster cluster) {
        return setting(cluster).orElse(false);
    }

    /** Returns the condition; empty in other modes, and for an earlier RedisCluster that does not set the field. */
    public static Optional<StatusCondition> condition(RedisCluster cluster) {
        return setting(cluster)
                .map(on -> on
                        ? isTrue(
                                TYPE,
                                "Enabled",
                                "a primary that has no replica, and reaches neither a majority of the sentinels nor"
                                        + " the operator, rejects writes")
                        : isFalse(
                                TYPE,
                                "Disabled",
                                "an isolated primary accepts writes, which a failover discards; set"
                                        + " spec.sentinel.fenceIsolatedPrimary to true to reject them"));
    }

    private static Optional<Boolean> setting(RedisCluster cluster) {
        if (!ClusterSpec.hasSentinels(cluster)) {
            return Optional.empty();
        }
        List<Condition> before = Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getConditions)
                .orElse(List.of());
        boolean onByDefault = before.isEmpty() || Conditions.find(before, TYPE).isPresent();
        return Optional.ofNullable(cluster.getSpec().getSentinel())
                .map(SentinelSpec::getFenceIsolatedPrimary)
                .or(() -> onByDefault ? Optional.of(true) : Optional.empty());
    }
}
