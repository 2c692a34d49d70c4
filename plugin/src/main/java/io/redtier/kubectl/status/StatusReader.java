package io.redtier.kubectl.status;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/** Reads the status of Redtier's resources. A spec is not read as a whole: that would load the classes of all pods. Pure. */
public final class StatusReader {

    /** A later operator may write fields and words that this plugin does not know. */
    private static final ObjectMapper JSON = new ObjectMapper()
            .configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false)
            .configure(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL, true);

    private StatusReader() {}

    /** The status of an object; an empty one if it has none yet. */
    public static <T> T read(JsonNode object, Class<T> type) {
        try {
            JsonNode status = object.path("status");
            return JSON.treeToValue(status.isObject() ? status : JSON.createObjectNode(), type);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("cannot parse the status of the resource: " + e.getOriginalMessage(), e);
        }
    }
}
