package io.redtier.operator.rediscluster.conversion;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.Labels;
import io.redtier.operator.connection.PodOwnership;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.AppliedTopology;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps a former Standalone RedisCluster without replicas until they are safe. With its Standalone {@code start.env}, the first
 * pod would come back from a crash as an empty primary, and the replicas would copy that. The rest of the change is a scale-out
 * and a rolling update. The stage follows from the Kubernetes objects, so any operator can continue. Thread-safe.
 */
@Singleton
public final class SentinelConversion {

    /** The directive by which {@code start-fence.sh} confirms the new {@code start.env}. The value changes nothing. */
    public static final String CONFIRMATION = "replica-announce-port";

    private final Slot<Boolean> released;

    SentinelConversion(ClusterMemory memory) {
        this.released = memory.slot();
    }

    /** Returns whether the effective spec must have no replicas. */
    public boolean holdsReplicas(RedisCluster cluster, Context<RedisCluster> context) {
        String uid = cluster.getMetadata().getUid();
        if (!ClusterSpec.hasSentinels(cluster) || released.getOrDefault(uid, false)) {
            return false;
        }
        Optional<StatefulSet> set = ClusterPods.redisSet(cluster, context.getSecondaryResources(StatefulSet.class));
        if (set.filter(found -> found.getSpec().getReplicas() > 1).isPresent()) {
            return false;
        }
        // Either the ConfigMap or the pod may have been deleted during the change.
        boolean hasConfigMap = context.getSecondaryResourcesAsStream(ConfigMap.class)
                .anyMatch(map -> map.getMetadata().getName().equals(ClusterNames.configMap(cluster))
                        && map.hasOwnerReferenceFor(uid));
        return (hasConfigMap
                        && AppliedTopology.inForce(cluster, context).getSpec().getReplicas() == 0)
                || PodOwnership.pods(set.stream().toList(), context.getSecondaryResources(Pod.class)).stream()
                        .anyMatch(pod -> pod.getSpec().getContainers().stream()
                                .anyMatch(container ->
                                        Labels.REDIS.equals(container.getName()) && container.getLifecycle() == null));
    }

    /**
     * Lets the next reconciliation add the replicas if they are safe, and otherwise returns what they wait for.
     *
     * @param directives those of the first Redis node
     * @param shortcomings what the sentinels and the first Redis node lack
     */
    public BlockingError advance(RedisCluster cluster, Map<String, String> directives, List<String> shortcomings) {
        List<String> missing = new ArrayList<>(shortcomings);
        if (!String.valueOf(RedisPorts.REDIS).equals(directives.get(CONFIRMATION))) {
            missing.add(ClusterNames.primary(cluster) + "-0 has not confirmed its new start-up configuration");
        }
        if (missing.isEmpty()) {
            released.put(cluster.getMetadata().getUid(), true);
        }
        return new BlockingError(
                ConfigurationApplied.CHANGING_MODE,
                "changing to Sentinel mode; "
                        + (missing.isEmpty()
                                ? "the replicas are added next"
                                : "no replica is added while " + String.join(", and ", missing)));
    }

    /** Returns the names of the outdated pods that must not be restarted, because a replica is about to take over. */
    public static Set<String> keptPods(RedisCluster cluster, RollingSet redis) {
        return redis.outdated().stream()
                .filter(pod -> ClusterSpec.hasSentinels(cluster) && redis.replicas() == 1 && !pod.isOutdatedAndFailed())
                .map(RollingPod::name)
                .collect(Collectors.toSet());
    }
}
