package io.redtier.devcluster.apiserver.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.redtier.devcluster.apiserver.kinds.Kind;
import io.redtier.devcluster.apiserver.object.ApiException;
import io.redtier.devcluster.apiserver.object.Causes;
import io.redtier.devcluster.apiserver.object.Metadata;
import java.util.ArrayList;
import java.util.List;

/** The rules of a pod's subresource {@code resize}. Pure. */
final class PodResize {

    private PodResize() {}

    /**
     * Drops all changes from {@code wanted} but those of the containers' resources.
     *
     * @throws ApiException 422 if the resize removes a value or changes the QoS class
     */
    static void restrict(Kind kind, ObjectNode wanted, ObjectNode old) {
        ObjectNode spec = old.withObjectProperty("spec").deepCopy();
        List<StatusCause> causes = new ArrayList<>();
        for (int i = 0; i < spec.path("containers").size(); i++) {
            ObjectNode container = (ObjectNode) spec.path("containers").get(i);
            JsonNode resources = wanted.at("/spec/containers/" + i + "/resources");
            for (String path : List.of("/limits/cpu", "/limits/memory", "/requests/cpu", "/requests/memory")) {
                if (!container.at("/resources" + path).isMissingNode()
                        && resources.at(path).isMissingNode()) {
                    causes.add(Causes.forbidden("spec.containers[" + i + "].resources", "resources cannot be removed"));
                }
            }
            if (resources.isObject()) {
                container.set("resources", resources);
            }
        }
        if (!PodDefaults.qosClass(spec).equals(PodDefaults.qosClass(old.withObjectProperty("spec")))) {
            causes.add(Causes.forbidden("spec", "Pod QOS Class may not change as a result of resizing"));
        }
        if (!causes.isEmpty()) {
            throw ApiException.invalid(kind, old.at("/metadata/name").asText(), causes);
        }
        wanted.set("spec", spec);
        ObjectNode metadata = Metadata.of(old).deepCopy();
        metadata.set("managedFields", wanted.at("/metadata/managedFields"));
        wanted.set("metadata", metadata);
    }
}
