package io.redtier.operator.rediscluster.metadata;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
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
 * Autoscaler spares a pod with an {@code emptyDir} unless an annotation releases the pod. On GKE and AKS, it spares only a pod
 * that an annotation protects, as Karpenter does. Pure.
 */
public final class NodeAutoscalers {

    private static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict";
    private static final String SAFE_VOLUMES = SAFE_TO_EVICT + "-local-volumes";
    private static final String RUN_VOLUME = "run";

    private static final String DO_NOT_DISRUPT = "karpenter.sh/do-not-disrupt";

    private NodeAutoscalers() {}

    /** Returns the metadata of a pod that Karpenter must not evict. A value that the user has chosen stays. */
    public static ObjectMeta protect(ObjectMeta pod) {
        Map<String, String> annotations = new TreeMap<>(pod.getAnnotations());
        annotations.putIfAbsent(DO_NOT_DISRUPT, "true");
        return new ObjectMetaBuilder(pod).withAnnotations(annotations).build();
    }

    /** Returns the annotations that protect an existing pod, and that it lacks. */
    static Map<String, String> missingProtection(RedisCluster cluster, Pod pod) {
        Map<String, String> missing = new TreeMap<>(annotations(cluster, pod));
        missing.remove(SAFE_VOLUMES);
        missing.keySet().removeAll(pod.getMetadata().getAnnotations().keySet());
        return missing;
    }

    /** Returns the annotations to add to an existing pod, without the keys that the user has set on the pod itself. */
    static Map<String, String> annotations(RedisCluster cluster, Pod pod) {
        ObjectMeta metadata = pod.getMetadata();
        String component = metadata.getLabels().get(Labels.COMPONENT);
        if (!Labels.REDIS.equals(component) && !Labels.SENTINEL.equals(component)) {
            Map<String, String> present = metadata.getAnnotations();
            boolean protect = "backup".equals(metadata.getLabels().get("app.kubernetes.io/component"))
                    && isRunning(pod)
                    && !present.containsKey(SAFE_TO_EVICT)
                    && !present.containsKey(SAFE_VOLUMES);
            return protect ? Map.of(SAFE_TO_EVICT, "false") : Map.of();
        }
        Map<String, String> own = new TreeMap<>(metadata.getAnnotations());
        own.keySet().removeAll(AddedMetadata.recordedIn(metadata).annotations().keySet());
        Map<String, String> given = new TreeMap<>(own);
        given.putAll(given(cluster));
        Map<String, String> wanted = new TreeMap<>(annotations(cluster, component));
        if (wanted.containsKey(DO_NOT_DISRUPT)
                && isRunning(pod)
                && !given.containsKey(SAFE_TO_EVICT)
                && !releases(cluster, given)) {
            wanted.put(SAFE_TO_EVICT, "false");
        }
        wanted.keySet().removeAll(own.keySet());
        return wanted;
    }

    /**
     * Returns whether the pod is scheduled and has not finished. If a pod has {@code safe-to-evict: "false"} earlier, GKE
     * Autopilot raises its requests, and provides no Spot node for it.
     */
    private static boolean isRunning(Pod pod) {
        return pod.getSpec() != null
                && pod.getSpec().getNodeName() != null
                && (pod.getStatus() == null
                        || !("Succeeded".equals(pod.getStatus().getPhase())
                                || "Failed".equals(pod.getStatus().getPhase())));
    }

    /**
     * Returns the annotations of a Redis or sentinel pod. A Redis pod is evictable only if a replica can take over and its
     * data is persistent or may be lost, or if the user has released it.
     */
    private static Map<String, String> annotations(RedisCluster cluster, String component) {
        if (component.equals(Labels.SENTINEL)
                || (ClusterSpec.isDurable(cluster) && cluster.getSpec().getReplicas() > 0)) {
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
        Map<String, String> given = given(cluster);
        return "false".equals(given.get(SAFE_TO_EVICT))
                || (given.containsKey(SAFE_VOLUMES) && !releases(cluster, given));
    }

    private static Map<String, String> given(RedisCluster cluster) {
        return AddedMetadata.ofPodTemplate(cluster)
                .withDefaults(AddedMetadata.of(cluster).annotations())
                .annotations();
    }

    /** Returns whether {@code spec.podTemplate} lets the Cluster Autoscaler discard Redtier's {@code emptyDir} volumes. */
    private static boolean isReleased(RedisCluster cluster) {
        return releases(cluster, AddedMetadata.ofPodTemplate(cluster).annotations());
    }

    private static boolean releases(RedisCluster cluster, Map<String, String> given) {
        List<String> volumes = List.of(given.getOrDefault(SAFE_VOLUMES, "").split(","));
        return "true".equals(given.get(SAFE_TO_EVICT))
                || (volumes.contains(RUN_VOLUME)
                        && (ClusterSpec.isDurable(cluster) || volumes.contains(ClusterNames.DATA_VOLUME)));
    }
}
