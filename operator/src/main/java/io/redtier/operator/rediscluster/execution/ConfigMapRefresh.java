package io.redtier.operator.rediscluster.execution;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Makes the kubelet refresh the mounted ConfigMap of pods whose Redis rejects the operator's connection, because such a
 * pod raises {@code maxclients} itself. The kubelet's periodic refresh takes a minute or more. Stateless.
 */
public final class ConfigMapRefresh {

    /** On a Redis pod: the resource version of the ConfigMap, or a value of {@link CertificateDelivery}. */
    static final String ANNOTATION = "redtier.io/config-refreshed";

    private static final Logger LOG = Logger.getLogger(ConfigMapRefresh.class);

    private ConfigMapRefresh() {}

    /** Call this before the ConfigMap is applied, so that the kubelet has had a reconciliation's time to see a change. */
    public static void request(RedisCluster cluster, List<NodeView> nodes, Context<RedisCluster> context) {
        if (nodes.isEmpty()) {
            return;
        }
        Set<String> uids = nodes.stream().map(NodeView::uid).collect(Collectors.toSet());
        context.getSecondaryResources(ConfigMap.class).stream()
                .map(ConfigMap::getMetadata)
                .filter(map -> map.getName().equals(ClusterNames.configMap(cluster)))
                .findFirst()
                .ifPresent(map -> context.getSecondaryResources(Pod.class).stream()
                        .filter(pod -> uids.contains(pod.getMetadata().getUid()))
                        .forEach(pod -> annotate(pod, map.getResourceVersion(), context.getClient())));
    }

    static void annotate(Pod pod, String version, KubernetesClient client) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        if (annotations != null && version.equals(annotations.get(ANNOTATION))) {
            return;
        }
        try {
            client.pods()
                    .resource(pod)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            Serialization.asJson(
                                    Map.of("metadata", Map.of("annotations", Map.of(ANNOTATION, version)))));
        } catch (KubernetesClientException e) {
            LOG.debugf("%s could not be annotated: %s", pod.getMetadata().getName(), e.getMessage());
        }
    }
}
