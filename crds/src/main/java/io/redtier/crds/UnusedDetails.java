package io.redtier.crds;

import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.TreeMap;

/**
 * Declares {@code status.details}, which the Java types lack. The operator of 1.4.0 runs against these CRDs during an upgrade,
 * and applies that field with each long message. Server-side apply rejects an undeclared field, so that operator could not
 * record a failover or ask for an approval.
 */
public final class UnusedDetails implements SchemaCustomizer.Customizer {

    private static final String SCHEMA = """
            description: Unused. The conditions have the full messages.
            type: array
            x-kubernetes-list-type: map
            x-kubernetes-list-map-keys: [type]
            items:
              type: object
              required: [type]
              properties:
                message: {type: string, description: Unused.}
                type: {type: string, description: Unused.}
            """;

    @Override
    public JSONSchemaProps apply(JSONSchemaProps schema, String input, KubernetesSerialization serialization) {
        schema.setProperties(new TreeMap<>(schema.getProperties()));
        schema.getProperties().put("details", serialization.unmarshal(SCHEMA, JSONSchemaProps.class));
        return schema;
    }
}
