package io.redtier.crdschema;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the message that a schema has for a missing field, which shows a value to paste. Pure. */
final class FieldExamples {

    private FieldExamples() {}

    /** Returns the message of the innermost required field on a path, unless the path continues into a map. */
    static Optional<String> of(JSONSchemaProps root, String path) {
        Optional<String> example = Optional.empty();
        JSONSchemaProps schema = root;
        for (String name : BrokenFields.dotted(path).split("\\.", -1)) {
            if (schema.getItems() != null) {
                schema = schema.getItems().getSchema();
            } else if (schema.getAdditionalProperties() != null) {
                example = Optional.empty();
                schema = schema.getAdditionalProperties().getSchema();
            } else {
                Optional<String> own = message(schema, name);
                example = own.isPresent() ? own : example;
                schema = schema.getProperties() == null
                        ? null
                        : schema.getProperties().get(name);
            }
            if (schema == null) {
                break;
            }
        }
        return example;
    }

    private static Optional<String> message(JSONSchemaProps parent, String name) {
        return Stream.ofNullable(parent.getXKubernetesValidations())
                .flatMap(List::stream)
                .filter(rule -> rule.getRule().equals("has(self." + name + ")"))
                .map(ValidationRule::getMessage)
                .findFirst();
    }
}
