package io.redtier.runtime.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.redtier.runtime.reflect.Equivalence;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Writes and reads one type as JSON without altering values: it rejects a value that would not come back whole, and JSON
 * that lacks properties of the type. Mappers of other formats, such as the sidecar's CBOR, are not checked. Thread-safe.
 */
public final class WholeJson<T> {
    private final ObjectMapper json;
    private final JavaType type;
    private final ObjectReader reader;
    private final ObjectWriter writer;
    private final ObjectWriter writerWithZones;
    private final boolean checked;
    private final boolean exact;
    private final boolean base64;

    public WholeJson(ObjectMapper json, JavaType type) {
        this.json = json;
        this.type = type;
        this.reader = json.readerFor(type).without(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
        this.writer = json.writerFor(type);
        this.writerWithZones = withZones(writer);
        this.checked = JsonFactory.FORMAT_NAME_JSON.equals(json.getFactory().getFormatName());
        this.exact = JsonShape.of(type)
                .filter(shape -> shape.fidelity() == JsonShape.Fidelity.EXACT)
                .isPresent();
        this.base64 = checked && Base64Json.standsInFor(reader);
    }

    /** Returns a writer whose dates are ISO 8601 strings with their zone. */
    static ObjectWriter withZones(ObjectWriter writer) {
        return writer.without(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .without(SerializationFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE)
                .with(SerializationFeature.WRITE_DATES_WITH_ZONE_ID);
    }

    /** Returns a copy of a mapper that reads sets in their stored order, or the mapper itself if it cannot be copied. */
    public static ObjectMapper keepingOrder(ObjectMapper json) {
        try {
            return json.copy()
                    .registerModule(new SimpleModule("redtier-set-order")
                            .addAbstractTypeMapping(Set.class, LinkedHashSet.class));
        } catch (IllegalStateException subclassWithoutCopy) {
            return json;
        }
    }

    /**
     * Returns the JSON of a value. Dates become ISO 8601 strings if the mapper's own format would lose their zone.
     *
     * @throws NotWholeException if reading the JSON would give another value
     * @throws IOException       if the value cannot be written at all
     */
    public byte[] write(T value) throws IOException {
        if (RawValues.isRaw(type)) {
            return RawValues.write(value);
        }
        return exact || !checked ? writer.writeValueAsBytes(value) : writeVerified(value);
    }

    /** As {@link #write}, and reads the JSON back even for types that are known to survive. */
    public byte[] writeVerified(T value) throws IOException {
        byte[] usual = writer.writeValueAsBytes(value);
        if (loss(value, usual).isEmpty()) {
            return usual;
        }
        byte[] withZones = writerWithZones.writeValueAsBytes(value);
        Optional<String> lost = loss(value, withZones);
        if (lost.isEmpty()) {
            return withZones;
        }
        throw new NotWholeException(
                value.getClass(),
                lost.get(),
                "changes when it is serialized as JSON and read back as " + type.toCanonical()
                        + "; cache a record with exact property types, or configure the ObjectMapper for this type");
    }

    private Optional<String> loss(T value, byte[] written) throws IOException {
        try {
            return Equivalence.firstDifference(value, parse(written));
        } catch (JsonMappingException e) {
            return Optional.of(JsonFailures.path(e));
        } catch (IllegalArgumentException closedModule) {
            return Optional.of(" (" + closedModule.getMessage() + ")");
        }
    }

    /**
     * Returns the value of JSON that any writer may have stored.
     *
     * @throws IOException if it is JSON of another type, so that properties would be made up or converted
     */
    public T read(byte[] stored) throws IOException {
        if (RawValues.isRaw(type)) {
            return RawValues.read(stored);
        }
        T value = readTrusted(stored);
        if (checked && value != null) {
            try {
                byte[] again = writer.writeValueAsBytes(value);
                if (!startsWith(stored, again) && !covers(json.readTree(stored), json.readTree(again))) {
                    throw notOfType("a property is missing or has another type");
                }
            } catch (JsonProcessingException e) {
                throw notOfType(e.getClass().getSimpleName());
            }
        }
        return value;
    }

    /** Returns the value of JSON that is known to have been written for this type. */
    public T readTrusted(byte[] stored) throws IOException {
        try {
            return parse(stored);
        } catch (JsonProcessingException e) {
            if (e.getCause() instanceof OutOfMemoryError shortage) {
                // It says nothing about the JSON.
                throw shortage;
            }
            // Jackson's message would quote the value.
            throw notOfType(e.getClass().getSimpleName());
        }
    }

    @SuppressWarnings("unchecked")
    private T parse(byte[] stored) throws IOException {
        byte[] binary = base64 ? Base64Json.read(stored) : null;
        return binary == null ? reader.readValue(stored) : (T) binary;
    }

    private IOException notOfType(String reason) {
        return new IOException("the stored value is not valid JSON for " + type.toCanonical() + " (" + reason + ")");
    }

    /** Whether {@code stored} is {@code json}, possibly followed by whitespace. */
    private static boolean startsWith(byte[] stored, byte[] json) {
        return stored.length >= json.length
                && Arrays.equals(stored, 0, json.length, json, 0, json.length)
                && (stored.length == json.length || Character.isWhitespace(stored[json.length]));
    }

    /** Whether everything in the decoded value comes from the stored JSON. Dates may be in another notation. */
    private static boolean covers(JsonNode stored, JsonNode decoded) {
        if (stored.isObject() && decoded.isObject()) {
            for (Map.Entry<String, JsonNode> property : decoded.properties()) {
                JsonNode source = stored.get(property.getKey());
                if (source == null || !covers(source, property.getValue())) {
                    return false;
                }
            }
            return true;
        }
        if (stored.isArray() && decoded.isArray()) {
            boolean same = stored.size() == decoded.size();
            for (int i = 0; same && i < stored.size(); i++) {
                same = covers(stored.get(i), decoded.get(i));
            }
            return same;
        }
        if (stored.isNumber() && decoded.isNumber()) {
            return stored.doubleValue() == decoded.doubleValue()
                    || stored.floatValue() == decoded.floatValue() && decoded.isFloatingPointNumber();
        }
        if (stored.isNull() || decoded.isNull()) {
            return stored.isNull() && decoded.isNull();
        }
        // The same characters in another type, such as 7 and "7", were converted.
        return stored.getNodeType() == decoded.getNodeType() || !stored.asText().equals(decoded.asText());
    }
}
