package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.FeatureConditions.NetworkIsolated;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.NetworkPolicySpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.network.AllowedPeers;
import java.util.List;
import java.util.Optional;

/**
 * Whether the operator keeps a NetworkPolicy for a RedisCluster. Where the spec does not say, a new one has it, and all
 * others stay as they are: clients of a RedisCluster that was open may be anywhere. Its condition remembers which it
 * is. Pure.
 */
public final class NetworkIsolation {

    private NetworkIsolation() {}

    public static StatusCondition report(RedisCluster cluster, OperatorConfig config, Context<RedisCluster> context) {
        String name = ClusterNames.networkPolicy(cluster);
        if (holdsFirstPods(cluster, context)) {
            return NetworkIsolated.NOT_APPLIED.with("Redis does not start until the NetworkPolicy " + name
                    + " exists; see the condition ConfigurationApplied, or set spec.networkPolicy: {enabled: false}");
        }
        Optional<NetworkPolicy> policy = ClientNetworkPolicy.find(cluster, context);
        if (policy.isPresent()
                && !AllowedPeers.match(policy.get(), ClientNetworkPolicy.withValidPorts(cluster, config, context))) {
            return NetworkIsolated.OUTDATED.with("NetworkPolicy " + name
                    + " does not match spec.access.allowedNamespaces; if this persists, see the condition"
                    + " ConfigurationApplied");
        }
        return condition(cluster, policy.isPresent());
    }

    /** Returns whether the RedisCluster should have a NetworkPolicy, and has none. */
    public static boolean isMissing(RedisCluster cluster, Context<RedisCluster> context) {
        return ClientNetworkPolicy.find(cluster, context).isEmpty() && isWanted(cluster, false);
    }

    /** Only a new RedisCluster waits for its NetworkPolicy. A repair never does. */
    static boolean holdsFirstPods(RedisCluster cluster, Context<RedisCluster> context) {
        return isMissing(cluster, context) && Preconditions.isNew(cluster, context);
    }

    /** @param there whether it has one now */
    public static boolean isWanted(RedisCluster cluster, boolean there) {
        Optional<Boolean> given =
                Optional.ofNullable(cluster.getSpec().getNetworkPolicy()).map(NetworkPolicySpec::getEnabled);
        List<Condition> before = ClusterSpec.conditions(cluster);
        // A stored status may lack the condition although the NetworkPolicy exists.
        return given.orElseGet(() -> NetworkIsolated.TYPE
                .findIn(before)
                .map(condition -> !NetworkIsolated.NETWORK_OPEN.matches(condition)
                        && !NetworkIsolated.DISABLED.matches(condition))
                .orElse(there || before.isEmpty()));
    }

    /** @param there whether it has one now */
    public static StatusCondition condition(RedisCluster cluster, boolean there) {
        String name = ClusterNames.networkPolicy(cluster);
        if (there) {
            return NetworkIsolated.APPLIED.with(
                    "NetworkPolicy " + name + " allows pods in this namespace and in spec.access.allowedNamespaces; "
                            + "the Kubernetes network plugin must enforce it");
        }
        if (isWanted(cluster, false)) {
            return NetworkIsolated.NOT_APPLIED.with("there is no NetworkPolicy " + name
                    + " yet; if this persists, see the condition ConfigurationApplied");
        }
        String open = "any pod can connect unless another NetworkPolicy blocks it";
        boolean given = cluster.getSpec().getNetworkPolicy() != null
                && cluster.getSpec().getNetworkPolicy().getEnabled() != null;
        return given
                ? NetworkIsolated.DISABLED.with("spec.networkPolicy.enabled is false: " + open)
                : NetworkIsolated.NETWORK_OPEN.with(
                        open + ". Set spec.networkPolicy: {enabled: true} to allow only this namespace and "
                                + "spec.access.allowedNamespaces, or set enabled: false");
    }
}
