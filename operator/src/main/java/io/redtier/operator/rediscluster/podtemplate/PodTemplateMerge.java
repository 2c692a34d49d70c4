package io.redtier.operator.rediscluster.podtemplate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.redtier.crds.rediscluster.PodTemplate;
import io.redtier.crds.rediscluster.PodUser;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.metadata.MeshMembership;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/**
 * The pod template of a StatefulSet with {@code spec.podTemplate}, in which {@link PodTemplateRules} have found no
 * fault. More containers are for the data pods alone: an exporter, say, has nothing to ask a sentinel. Pure.
 */
public final class PodTemplateMerge {

    /** On pods: the names of the containers that the spec adds, with commas between; webhooks may have added others. */
    public static final String CONTAINERS = "redtier.io/containers";

    private static final List<String> USER_FIELDS = List.of("runAsUser", "runAsGroup", "fsGroup");
    private static final List<String> CONTAINER_LISTS = List.of("initContainers", "containers");

    private PodTemplateMerge() {}

    /**
     * {@code own} with what the spec adds, including the settings for service meshes.
     *
     * @param own what the operator makes for its pods
     * @param component {@link Labels#REDIS} or {@link Labels#SENTINEL}, which is also the name of its container
     */
    public static PodTemplateSpec merge(PodTemplateSpec own, RedisCluster cluster, String component) {
        PodTemplate given = cluster.getSpec().getPodTemplate();
        return MeshMembership.addTo(given == null ? own : merge(own, given, component), cluster);
    }

    /** The same for pods without Redis: their user, labels and annotations, and how their images are pulled. */
    public static PodTemplateSpec mergeCommon(PodTemplateSpec own, RedisCluster cluster, String component) {
        PodTemplate given = cluster.getSpec().getPodTemplate();
        if (given == null) {
            return MeshMembership.addTo(own, cluster);
        }
        PodTemplate common = new PodTemplate();
        common.setUserId(given.getUserId());
        common.setMetadata(given.getMetadata());
        Map<String, Object> spec = new HashMap<>(orEmpty(given.getSpec()));
        spec.keySet().retainAll(Set.of("imagePullSecrets"));
        common.setSpec(spec);
        return MeshMembership.addTo(merge(own, common, component), cluster);
    }

    private static PodTemplateSpec merge(PodTemplateSpec own, PodTemplate given, String component) {
        ObjectNode base = GivenPodSpec.JSON.convertValue(own, ObjectNode.class);
        if (given.getUserId() == PodUser.FromCluster) {
            ((ObjectNode) base.at("/spec/securityContext")).remove(USER_FIELDS);
        }
        ObjectNode patch = base.objectNode();
        StringJoiner added = new StringJoiner(",");
        ObjectNode metadata = patch.putObject("metadata");
        Optional.ofNullable(given.getMetadata()).ifPresent(more -> {
            metadata.set("labels", GivenPodSpec.JSON.convertValue(orEmpty(more.getLabels()), ObjectNode.class));
            metadata.set(
                    "annotations", GivenPodSpec.JSON.convertValue(orEmpty(more.getAnnotations()), ObjectNode.class));
        });
        patch.set("spec", forPods(GivenPodSpec.of(given), component, added));
        if (added.length() > 0) {
            metadata.withObjectProperty("annotations").put(CONTAINERS, added.toString());
        }
        ObjectNode merged = StrategicMerge.merge(base, patch);
        // Whatever is given, Redtier finds its pods.
        ((ObjectNode) merged.at("/metadata/labels")).setAll((ObjectNode) base.at("/metadata/labels"));
        try {
            return GivenPodSpec.JSON.convertValue(merged, PodTemplateSpec.class);
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException("spec.podTemplate passed validation but is not a valid pod template", e);
        }
    }

    private static <V> Map<String, V> orEmpty(Map<String, V> map) {
        return map == null ? Map.of() : map;
    }

    /** The part of {@code spec} that these pods get. */
    private static ObjectNode forPods(ObjectNode spec, String component, StringJoiner added) {
        for (String list : CONTAINER_LISTS) {
            ArrayNode kept = spec.arrayNode();
            for (JsonNode container : spec.path(list)) {
                String name = container.path("name").asText();
                if (name.equals(component)) {
                    kept.add(complete((ObjectNode) container));
                } else if (component.equals(Labels.REDIS) && !name.equals(Labels.SENTINEL)) {
                    kept.add(complete(confined((ObjectNode) container)));
                    added.add(name);
                }
            }
            spec.set(list, kept);
        }
        if (spec.path("initContainers").isEmpty()) {
            spec.remove("initContainers");
        }
        return spec;
    }

    /** With what Pod Security asks of every container, so that nobody has to write it. */
    private static ObjectNode confined(ObjectNode container) {
        ObjectNode least = container.objectNode();
        ObjectNode security = least.putObject("securityContext").put("allowPrivilegeEscalation", false);
        security.putObject("capabilities").putArray("drop").add("ALL");
        return StrategicMerge.merge(least, container);
    }

    /** With what the API server makes of a missing divisor; else the object would never be as it is wanted. */
    private static ObjectNode complete(ObjectNode container) {
        for (JsonNode variable : container.path("env")) {
            if (variable.at("/valueFrom/resourceFieldRef") instanceof ObjectNode field && !field.has("divisor")) {
                field.put("divisor", "0");
            }
        }
        return container;
    }
}
