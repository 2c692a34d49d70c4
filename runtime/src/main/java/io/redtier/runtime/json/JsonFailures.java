package io.redtier.runtime.json;

import com.fasterxml.jackson.databind.JsonMappingException;
import java.util.Map;

/** Describes why a value cannot be written as JSON, without quoting its data. Pure. */
public final class JsonFailures {
    private static final int MAX_STEPS = 5;

    private JsonFailures() {}

    /** Returns the value's type, the property and the kind of failure. */
    public static String describe(Object value, Throwable failure) {
        String type = value.getClass().getName();
        return failure instanceof JsonMappingException mapping
                ? type + path(mapping) + " cannot be written as JSON ("
                        + mapping.getClass().getSimpleName()
                        + "); cache a record without cycles, or configure the ObjectMapper for this type"
                : type + " cannot be written as JSON: " + (failure == null ? "invalid value" : failure.getMessage());
    }

    /** Returns the first steps to the failed property. Keys of maps are data, and are left out. */
    static String path(JsonMappingException failure) {
        StringBuilder path = new StringBuilder();
        failure.getPath().stream()
                .limit(MAX_STEPS)
                .forEach(step -> path.append(
                        step.getFieldName() == null || step.getFrom() instanceof Map
                                ? "[]"
                                : "." + step.getFieldName()));
        return path.toString();
    }
}
