package io.redtier.operator.rediscluster.resize;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.config.MaxMemory;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.status.ServerRefusal;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The API requests of a resize. Those that change a pod fail with a conflict if it has changed since it was observed. */
record ResizeRequests(KubernetesClient client) {

    /** Returns the pod template of a revision of a StatefulSet; empty if it does not exist or may not be read. */
    Optional<PodTemplateSpec> template(String namespace, String revision) {
        try {
            return Optional.ofNullable(client.apps()
                            .controllerRevisions()
                            .inNamespace(namespace)
                            .withName(revision)
                            .get())
                    .map(found -> client.getKubernetesSerialization().convertValue(found.getData(), JsonNode.class))
                    .map(data -> data.path("spec").get("template"))
                    .map(template -> client.getKubernetesSerialization().convertValue(template, PodTemplateSpec.class));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Requests the resources, and records on the pod for which revision that was done. */
    void request(Pod pod, ResourceRequirements resources, String revision) {
        resize(pod, resources);
        annotate(pod, revision);
    }

    /** Restores the resources and removes the record of the request, so that a later resize is known to be another controller's. */
    void withdraw(Pod pod, ResourceRequirements running) {
        resize(pod, running);
        annotate(pod, null);
    }

    /** @param revision null removes the annotation */
    private void annotate(Pod pod, String revision) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ObjectNode metadata =
                patch.putObject("metadata").put("uid", pod.getMetadata().getUid());
        metadata.putObject("annotations").put(PodResize.ANNOTATION, revision);
        resource(pod).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
    }

    /** Requests the resources for a pod that stays outdated. The annotation names no revision, and only lets a revert withdraw them. */
    void requestForFork(Pod pod, ResourceRequirements resources) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .put("resourceVersion", pod.getMetadata().getResourceVersion())
                .putObject("annotations")
                .put(MaxMemory.RESIZED_FOR_FORK, "true")
                .put(PodResize.ANNOTATION, "fork");
        resize(resource(pod).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString()), resources);
    }

    private void resize(Pod pod, ResourceRequirements resources) {
        resource(pod)
                .subresource("resize")
                .patch(
                        PatchContext.of(PatchType.STRATEGIC_MERGE),
                        Serialization.asJson(Map.of(
                                "metadata",
                                Map.of("resourceVersion", pod.getMetadata().getResourceVersion()),
                                "spec",
                                Map.of("containers", List.of(Map.of("name", Labels.REDIS, "resources", resources))))));
    }

    /** Makes the pod one of the given revision, for Kubernetes and for every version of the operator. */
    void complete(Pod pod, String revision) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ObjectNode metadata = patch.putObject("metadata")
                .put("resourceVersion", pod.getMetadata().getResourceVersion());
        metadata.putObject("labels").put(ClusterPods.REVISION, revision);
        metadata.putObject("annotations").putNull(PodResize.ANNOTATION);
        resource(pod).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
    }

    /** Returns whether a failure means that Kubernetes cannot, or the operator may not, make this resize on any node. */
    static boolean isUnsupported(KubernetesClientException failure) {
        boolean podIsGone = failure.getStatus() != null
                && failure.getStatus().getDetails() != null
                && failure.getStatus().getDetails().getName() != null;
        return ServerRefusal.missingRight(failure).isPresent()
                || (failure.getCode() == HttpURLConnection.HTTP_NOT_FOUND && !podIsGone)
                || failure.getCode() == HttpURLConnection.HTTP_BAD_METHOD
                || failure.getCode() == 422;
    }

    private PodResource resource(Pod pod) {
        return client.pods().resource(pod);
    }
}
