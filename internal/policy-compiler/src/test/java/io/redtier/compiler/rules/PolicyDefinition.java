package io.redtier.compiler.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crdschema.CrdSchema;
import io.redtier.crdschema.InvalidObjectException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * A kind of policy as its checked-in CustomResourceDefinition has it, and two examples.
 *
 * @param definition schemas of the fields of its spec
 * @param shortest with what the decoder of documents demands and nothing else
 * @param complete with every field that has bounds, so that each can be changed alone
 */
record PolicyDefinition(
        Class<?> type, JsonNode definition, CrdSchema schema, ObjectNode shortest, ObjectNode complete) {

    private static final ObjectMapper JSON = new ObjectMapper();

    static PolicyDefinition of(String resource, Class<?> type, String shortest, String complete) {
        String crd = read(Path.of("../../crds/" + resource + ".redtier.io-v1.yml"));
        return new PolicyDefinition(
                type,
                yaml(crd).at("/spec/versions/1/schema/openAPIV3Schema/properties/spec/properties"),
                CrdSchema.of(Serialization.unmarshal(crd, CustomResourceDefinition.class), "v1alpha1"),
                policy(shortest),
                policy(complete));
    }

    private static ObjectNode policy(String spec) {
        return (ObjectNode) yaml("""
                metadata: {namespace: shop, name: catalog}
                spec:
                  clusterRef: {name: shop}
                  targetRefs: [{kind: Deployment, name: catalog}]
                """ + spec.indent(2));
    }

    /** As the operator reads it, by the decoder of documents. */
    Policy read(ObjectNode policy) {
        Object object = JSON.convertValue(policy, type);
        return object instanceof CachePolicy caches
                ? PolicyReader.read(caches)
                : PolicyReader.read((RateLimitPolicy) object);
    }

    boolean isValid(ObjectNode policy) {
        try {
            schema.admit(policy, null);
            return true;
        } catch (InvalidObjectException e) {
            return false;
        }
    }

    /** The fields of an entry, by their path such as {@code caches/nearCache/ttl}, with their schemas. */
    Map<String, JsonNode> fields(String section) {
        Map<String, JsonNode> fields = new TreeMap<>();
        collect(section, definition.at("/" + section + "/additionalProperties/properties"), fields);
        return fields;
    }

    private static void collect(String path, JsonNode properties, Map<String, JsonNode> fields) {
        properties.properties().forEach(property -> {
            String field = path + "/" + property.getKey();
            fields.put(field, property.getValue());
            collect(field, property.getValue().path("properties"), fields);
        });
    }

    static JsonNode yaml(String text) {
        return Serialization.unmarshal(text, JsonNode.class);
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
