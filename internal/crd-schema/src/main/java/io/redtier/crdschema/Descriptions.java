package io.redtier.crdschema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Removes the descriptions from an OpenAPI schema. They have no effect on validation, pruning or defaulting. Pure. */
public final class Descriptions {

    private Descriptions() {}

    /** Returns a copy of the schema without descriptions. A property that is named {@code description} stays. */
    public static JsonNode removeFrom(JsonNode schema) {
        JsonNode copy = schema.deepCopy();
        remove(copy);
        return copy;
    }

    private static void remove(JsonNode node) {
        if (node instanceof ObjectNode schema) {
            schema.remove("description");
            schema.path("properties").forEach(Descriptions::remove);
            List.of("items", "additionalProperties").forEach(keyword -> remove(schema.path(keyword)));
        }
    }
}
