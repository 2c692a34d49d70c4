package io.redtier.operator.rediscluster.metadata;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.ClusterNames;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import org.jboss.logging.Logger;

/**
 * Updates labels and annotations in place on the objects that are not applied again when the spec changes: Redis and
 * sentinel pods, PersistentVolumeClaims, the generated password and the Secrets of workloads' users. Stateless.
 */
public final class LiveMetadata {

    private static final Logger LOG = Logger.getLogger(LiveMetadata.class);

    private static final AddedMetadata NOTHING = new AddedMetadata(Map.of(), Map.of());

    private LiveMetadata() {}

    /** Patches the objects that differ. A failed patch is repeated by the next reconciliation. */
    public static void update(RedisCluster cluster, Context<RedisCluster> context) {
        for (Class<? extends HasMetadata> type : List.of(Pod.class, PersistentVolumeClaim.class, Secret.class)) {
            context.getSecondaryResourcesAsStream(type)
                    .forEach(object -> send(object, patch(cluster, object), context));
        }
    }

    /** Protects pods from node autoscalers while the spec cannot be applied, and changes nothing else. */
    public static void protect(RedisCluster cluster, Context<RedisCluster> context) {
        context.getSecondaryResourcesAsStream(Pod.class).forEach(pod -> send(pod, protection(cluster, pod), context));
    }

    /**
     * Returns a JSON merge patch that sets {@link Labels#BUDGET} on this version of a pod, or removes the label if {@code value}
     * is null. Pure.
     */
    public static String budgetPatch(Pod pod, String value) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObjectProperty("metadata")
                .put("resourceVersion", pod.getMetadata().getResourceVersion())
                .withObjectProperty("labels")
                .put(Labels.BUDGET, value);
        return patch.toString();
    }

    private static void send(
            HasMetadata object, Map<String, Map<String, String>> patch, Context<RedisCluster> context) {
        if (patch.isEmpty()) {
            return;
        }
        try {
            context.getClient()
                    .resources(object.getClass())
                    .inNamespace(object.getMetadata().getNamespace())
                    .withName(object.getMetadata().getName())
                    .patch(PatchContext.of(PatchType.JSON_MERGE), json(patch).toString());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                LOG.warnf(
                        "Cannot update the labels and annotations of %s %s: %s",
                        object.getKind(), object.getMetadata().getName(), e.getMessage());
            }
        }
    }

    /** Keeps null values, which the Kubernetes client's serializer would leave out. */
    private static ObjectNode json(Map<String, Map<String, String>> patch) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        ObjectNode metadata = root.putObject("metadata");
        patch.forEach((field, changes) -> changes.forEach(metadata.putObject(field)::put));
        return root;
    }

    /** Returns the {@code metadata} of a JSON merge patch for {@code object}; empty if it needs none. Pure. */
    static Map<String, Map<String, String>> patch(RedisCluster cluster, HasMetadata object) {
        ObjectMeta metadata = object.getMetadata();
        if (metadata.getDeletionTimestamp() != null) {
            return Map.of();
        }
        if (object instanceof PersistentVolumeClaim) {
            return AddedMetadata.ofKept(cluster).patch(metadata, NOTHING);
        }
        if (object instanceof Secret) {
            boolean appliedElsewhere = metadata.getName().equals(ClusterNames.authSecret(cluster))
                    || metadata.getAnnotations().containsKey("redtier.io/user-of");
            return appliedElsewhere ? AddedMetadata.of(cluster).patch(metadata, NOTHING) : Map.of();
        }
        Pod pod = (Pod) object;
        String component = metadata.getLabels().get(Labels.COMPONENT);
        return Labels.REDIS.equals(component) || Labels.SENTINEL.equals(component)
                ? AddedMetadata.of(cluster)
                        .withDefaults(NodeAutoscalers.annotations(cluster, pod))
                        // The budget label belongs to node drains, even if the pod records it as added.
                        .patch(metadata, AddedMetadata.ofPodTemplate(cluster).withLabel(Labels.BUDGET, ""))
                : protection(cluster, pod);
    }

    /** Returns a patch that only protects a pod from node autoscalers, and keeps everything that was added before. Pure. */
    static Map<String, Map<String, String>> protection(RedisCluster cluster, Pod pod) {
        ObjectMeta metadata = pod.getMetadata();
        Map<String, String> missing = NodeAutoscalers.missingProtection(cluster, pod);
        return metadata.getDeletionTimestamp() != null || missing.isEmpty()
                ? Map.of()
                : AddedMetadata.recordedIn(metadata).withDefaults(missing).patch(metadata, NOTHING);
    }
}
