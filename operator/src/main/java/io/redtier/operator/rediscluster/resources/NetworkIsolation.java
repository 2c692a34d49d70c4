package io.redtier.operator.rediscluster.resources;

import static io.redtier.operator.status.StatusCondition.isFalse;
import static io.redtier.operator.status.StatusCondition.isTrue;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.rediscluster.NetworkPolicySpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.StatusCondition;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Whether the operator keeps a NetworkPolicy for a RedisCluster. Where the spec does not say, a new one has it, and all
 * others stay as they are: clients of a RedisCluster that was open may be anywhere. Its condition remembers which it
 * is. Pure.
 */
public final class NetworkIsolation {

    public static final String TYPE = "NetworkIsolated";
    /** Also the reason of an Event. */
    public static final String OPEN = "NetworkOpen";

    private static final String DISABLED = "Disabled";

    private NetworkIsolation() {}

    /** @param there whether it has one now */
    public static boolean isWanted(RedisCluster cluster, boolean there) {
        Optional<Boolean> given =
                Optional.ofNullable(cluster.getSpec().getNetworkPolicy()).map(NetworkPolicySpec::getEnabled);
        List<Condition> before = Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getConditions)
                .orElse(List.of());
        // An earlier operator, which knows no such condition, leaves the object alone.
        return given.orElseGet(() -> Conditions.find(before, TYPE)
                .map(condition -> !Set.of(OPEN, DISABLED).contains(condition.getReason()))
                .orElse(there || before.isEmpty()));
    }

    /** @param there whether it has one now */
    public static StatusCondition condition(RedisCluster cluster, boolean there) {
        String name = ClusterNames.networkPolicy(cluster);
        if (there) {
            return isTrue(
                    TYPE,
                    "Applied",
                    "NetworkPolicy " + name + " allows pods in this namespace and in spec.access.allowedNamespaces; "
                            + "the Kubernetes network plugin must enforce it");
        }
        if (isWanted(cluster, false)) {
            return isFalse(
                    TYPE,
                    "NotApplied",
                    "there is no NetworkPolicy " + name
                            + " yet; if this persists, see the condition ConfigurationApplied");
        }
        String open = "any pod can connect unless another NetworkPolicy blocks it";
        boolean given = cluster.getSpec().getNetworkPolicy() != null
                && cluster.getSpec().getNetworkPolicy().getEnabled() != null;
        return given
                ? isFalse(TYPE, DISABLED, "spec.networkPolicy.enabled is false: " + open)
                : isFalse(
                        TYPE,
                        OPEN,
                        open + ". Set spec.networkPolicy: {enabled: true} to allow only this namespace and "
                                + "spec.access.allowedNamespaces, or set enabled: false");
    }
}
