package io.redtier.operator.rediscluster.podtemplate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Finds what is no field of a pod, or no value of it; the definition does not know what is in the fields of a pod.
 * Pure.
 */
final class StrictPodSpec {

    /** The types of Kubernetes keep what they do not know, unless nobody tells them to. */
    private static final ObjectMapper STRICT = JsonMapper.builder()
            .annotationIntrospector(new JacksonAnnotationIntrospector() {
                private static final long serialVersionUID = 1;

                @Override
                public Boolean hasAnySetter(Annotated annotated) {
                    return false;
                }
            })
            .build();

    private StrictPodSpec() {}

    /** The first fault in {@code spec}; empty when there is none. */
    static Optional<Fault> fault(JsonNode spec) {
        try {
            STRICT.treeToValue(spec, PodSpec.class);
            return Optional.empty();
        } catch (JsonMappingException e) {
            return Optional.of(fault(e));
        } catch (JsonProcessingException e) {
            return Optional.of(
                    new Fault("", "the value cannot be parsed; see kubectl explain pod.spec for the format"));
        }
    }

    private static Fault fault(JsonMappingException e) {
        StringBuilder path = new StringBuilder();
        StringBuilder type = new StringBuilder("pod.spec");
        for (JsonMappingException.Reference step : e.getPath()) {
            if (step.getFieldName() == null) {
                path.append('[').append(step.getIndex()).append(']');
            } else {
                path.append(path.isEmpty() ? "" : ".").append(step.getFieldName());
                type.append('.').append(step.getFieldName());
            }
        }
        if (e instanceof UnrecognizedPropertyException unknown) {
            return new Fault(
                    path.toString(),
                    "unknown field; valid fields are "
                            + String.join(
                                    ", ",
                                    new TreeSet<>(unknown.getKnownPropertyIds().stream()
                                            .map(Object::toString)
                                            .toList())));
        }
        return new Fault(
                path.toString(), "the value has the wrong type; kubectl explain " + type + " shows the expected type");
    }
}
