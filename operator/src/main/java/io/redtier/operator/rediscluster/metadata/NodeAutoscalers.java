package io.redtier.operator.rediscluster.metadata;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.redtier.crds.rediscluster.AutoRecoverySpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The pod annotations that decide whether the Cluster Autoscaler or Karpenter may remove a pod's Kubernetes node. The Cluster
 * Autoscaler spares a pod with an {@code emptyDir} unless an annotation releases the pod. Karpenter spares only a pod that an
 * annotation protects. Pure.
 */
public final class NodeAutoscalers {

    private static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict";
    private static final String SAFE_VOLUMES = SAFE_TO_EVICT + "-local-volumes";
    private static final String RUN_VOLUME = "run";

    static final String DO_NOT_DISRUPT = "karpenter.sh/do-not-disrupt";

    private NodeAutoscalers() {}

    /** Returns the metadata of a pod that Karpenter must not evict. A value that the user has chosen stays. */
    public static ObjectMeta protect(ObjectMeta pod) {
        Map<String, String> annotations = new TreeMap<>(pod.getAnnotations());
        annotations.putIfAbsent(DO_NOT_DISRUPT, "true");
        return new ObjectMetaBuilder(pod).withAnnotations(annotations).build();
    }

    /**
     * Returns the annotations of a Redis or sentinel pod. A Redis pod is evictable only if a replica can take over and its
     * data is persistent or may be lost, or if the user has released it.
     */
    static Map<String, String> annotations(RedisCluster cluster, String component) {
        if (component.equals(Labels.SENTINEL)
                || (ClusterSpec.isPersistent(cluster) && cluster.getSpec().getReplicas() > 0)) {
            return Map.of(SAFE_VOLUMES, RUN_VOLUME);
        }
        if (isReplicatedCache(cluster) && !isProtectedByUser(cluster)) {
            return Map.of(SAFE_VOLUMES, RUN_VOLUME + "," + ClusterNames.DATA_VOLUME);
        }
        return isReleased(cluster) ? Map.of() : Map.of(DO_NOT_DISRUPT, "true");
    }

    /** Only the PodDisruptionBudgets keep an autoscaler from evicting all copies together, or the last one. */
    private static boolean isReplicatedCache(RedisCluster cluster) {
        return AutoRecoverySpec.isEnabledIn(cluster.getSpec())
                && cluster.getSpec().getReplicas() > 0
                && ClusterSpec.managesDisruptionBudgets(cluster);
    }

    /** Returns whether the user's annotations keep the Cluster Autoscaler from discarding the volumes. */
    private static boolean isProtectedByUser(RedisCluster cluster) {
        Map<String, String> given = AddedMetadata.ofPodTemplate(cluster)
                .withDefaults(AddedMetadata.of(cluster).annotations())
                .annotations();
        return "false".equals(given.get(SAFE_TO_EVICT))
                || (given.containsKey(SAFE_VOLUMES) && !releases(cluster, given));
    }

    /** Returns whether {@code spec.podTemplate} lets the Cluster Autoscaler discard Redtier's {@code emptyDir} volumes. */
    private static boolean isReleased(RedisCluster cluster) {
        return releases(cluster, AddedMetadata.ofPodTemplate(cluster).annotations());
    }

    private static boolean releases(RedisCluster cluster, Map<String, String> given) {
        List<String> volumes = List.of(given.getOrDefault(SAFE_VOLUMES, "").split(","));
        return "true".equals(given.get(SAFE_TO_EVICT))
                || (volumes.contains(RUN_VOLUME)
                        && (ClusterSpec.isPersistent(cluster) || volumes.contains(ClusterNames.DATA_VOLUME)));
    }
}
