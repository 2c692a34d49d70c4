package io.redtier.operator.apiclient;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Reads a custom resource without the values that do not fit its Java type, and marks it. The object therefore stays known,
 * and what depends on it keeps running. Its controller must not apply the spec of a marked object. Stateless.
 */
public final class UnreadableFields {

    /** Users cannot set this field, because the API server stores no unknown fields in metadata. */
    private static final String FIELD = "unreadableField";

    /** After this many values, whole top-level fields of the spec are dropped, so that the time stays linear. */
    private static final int SINGLE_VALUES = 20;

    private UnreadableFields() {}

    /** Returns the first field of the spec that could not be read, with the problem and the remedy. */
    public static Optional<String> problem(HasMetadata object) {
        return Optional.ofNullable(
                (String) object.getMetadata().getAdditionalProperties().get(FIELD));
    }

    static SimpleModule module() {
        return new SimpleModule().setDeserializerModifier(new BeanDeserializerModifier() {
            @Override
            public JsonDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> standard) {
                return CustomResource.class.isAssignableFrom(bean.getBeanClass()) ? new Tolerant(standard) : standard;
            }
        });
    }

    private static final class Tolerant extends DelegatingDeserializer {

        Tolerant(JsonDeserializer<?> standard) {
            super(standard);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
            return new Tolerant(standard);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            JsonNode tree = context.readTree(parser);
            Optional<String> problem = SpecLimits.enforce(tree.path("spec"));
            for (int dropped = 0; ; dropped++) {
                try (JsonParser values = tree.traverse(parser.getCodec())) {
                    values.nextToken();
                    HasMetadata object = (HasMetadata) _delegatee.deserialize(values, context);
                    problem.ifPresent(text -> object.getMetadata().setAdditionalProperty(FIELD, text));
                    return object;
                } catch (JsonMappingException e) {
                    String field = drop(
                            tree,
                            e.getPath().stream()
                                    .limit(dropped < SINGLE_VALUES ? Long.MAX_VALUE : 2)
                                    .toList());
                    if (field.isEmpty()) {
                        throw e;
                    }
                    // The operator writes the status anew.
                    if (problem.isEmpty() && field.startsWith("spec")) {
                        problem = Optional.of(field + ": " + describe(e));
                    }
                }
            }
        }
    }

    private static String describe(JsonMappingException error) {
        return String.valueOf(error.getOriginalMessage()).contains("out of range")
                ? "the number is out of range; use a smaller number"
                : "this version of the operator cannot read the value; correct or remove it";
    }

    /** Removes the innermost existing field of a path, and returns its name; empty if there is none. */
    private static String drop(JsonNode tree, List<JsonMappingException.Reference> path) {
        JsonNode value = tree;
        Runnable removal = () -> {};
        StringBuilder name = new StringBuilder();
        for (JsonMappingException.Reference step : path) {
            if (value instanceof ObjectNode parent && parent.has(step.getFieldName())) {
                removal = () -> parent.remove(step.getFieldName());
                name.append(name.isEmpty() ? "" : ".").append(step.getFieldName());
                value = parent.get(step.getFieldName());
            } else if (value.isArray() && value.has(step.getIndex())) {
                name.append('[').append(step.getIndex()).append(']');
                value = value.get(step.getIndex());
            } else {
                break;
            }
        }
        removal.run();
        return name.toString();
    }
}
