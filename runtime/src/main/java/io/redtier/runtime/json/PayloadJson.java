package io.redtier.runtime.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes and reads the jobs or write-behind changes of one type. Redis holds their only copy, so a value whose JSON would
 * lack data is rejected. Mappers of other formats are not checked. Thread-safe.
 */
public final class PayloadJson<T> {
    private final String owner;
    private final ObjectMapper json;
    private final JavaType type;
    private final boolean allowsLoss;
    private final Consumer<String> allowedLosses;
    private final ObjectReader reader;
    private final ObjectWriter writer;
    private final ObjectWriter writerWithZones;
    private final boolean checked;
    private volatile boolean consumedHere;

    /**
     * @param owner         begins each message, such as {@code queue "mail"}
     * @param allowedLosses is told what a value has lost, if the format allows losses
     */
    public PayloadJson(String owner, PayloadFormat format, JavaType type, Consumer<String> allowedLosses) {
        this.owner = owner;
        this.json = format.mapper();
        this.type = type;
        this.allowsLoss = format.allowsLoss();
        this.allowedLosses = allowedLosses;
        this.reader = json.readerFor(type).without(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
        this.writer = json.writerFor(type);
        this.writerWithZones = WholeJson.withZones(writer);
        this.checked = JsonFactory.FORMAT_NAME_JSON.equals(json.getFactory().getFormatName())
                && JsonShape.of(type)
                        .filter(shape -> shape.fidelity() == JsonShape.Fidelity.EXACT)
                        .isEmpty();
    }

    /** Notes that this process reads what it writes, so that it must not write a value that it cannot read. */
    public void noteConsumer() {
        consumedHere = true;
    }

    /**
     * Returns the JSON of a value. Dates become ISO 8601 strings if the mapper's own format would lose data.
     *
     * @throws IllegalArgumentException if the value cannot be written, or would lose data
     */
    public byte[] write(T value) {
        if (RawValues.isRaw(type)) {
            return RawValues.write(value);
        }
        try {
            byte[] usual = writer.writeValueAsBytes(value);
            if (!checked || value == null || loss(value, usual).isEmpty()) {
                return usual;
            }
            byte[] withZones = writerWithZones.writeValueAsBytes(value);
            Optional<String> loss = loss(value, withZones);
            if (loss.isEmpty()) {
                return withZones;
            }
            String problem = value.getClass().getName() + loss.get();
            if (!allowsLoss) {
                throw new IllegalArgumentException(owner + " rejects a value that would lose data as JSON: " + problem
                        + ". To accept the loss, set allowLossyPayloads(true) or REDTIER_ALLOW_LOSSY_PAYLOADS=true");
            }
            allowedLosses.accept(problem);
            return usual;
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    owner + " cannot serialize a value of this type as JSON: " + e.getMessage(), e);
        }
    }

    private Optional<String> loss(T value, byte[] written) throws IOException {
        try {
            return DataLoss.find(json, value, decode(written));
        } catch (JsonProcessingException e) {
            Optional<String> subclass = lostSubclass(value, written);
            if (subclass.isPresent()) {
                return subclass;
            }
            if (consumedHere && !(e.getCause() instanceof OutOfMemoryError)) {
                return Optional.of(
                        path(e) + " cannot be read back (" + e.getClass().getSimpleName()
                                + "); use a record, or add @JsonCreator to a class and @JsonTypeInfo to an abstract type");
            }
            // The consumer may have another class for this JSON.
            return DataLoss.find(json, value, DataLoss.parse(written));
        }
    }

    /** The properties of a subclass make JSON unreadable for the declared class. */
    private Optional<String> lostSubclass(T value, byte[] written) throws IOException {
        try {
            return DataLoss.findSubclass(json, value, readLeniently(written));
        } catch (JsonProcessingException unreadableForAnotherReason) {
            return Optional.empty();
        }
    }

    /**
     * Returns the value of stored JSON; null for JSON null.
     *
     * @throws IOException if the JSON does not fit the type, for example because it has a property that the type lacks
     */
    public T read(byte[] stored) throws IOException {
        try {
            return decode(stored);
        } catch (JsonProcessingException e) {
            if (e.getCause() instanceof OutOfMemoryError shortage) {
                // It says nothing about the JSON.
                throw shortage;
            }
            // Jackson's message would quote the value.
            throw new IOException("the stored value is not valid JSON for " + type.toCanonical() + path(e) + " ("
                    + e.getClass().getSimpleName() + ")");
        }
    }

    /**
     * As {@link #read}, but skips properties that the type lacks. Only for callers that leave the stored JSON in place.
     *
     * @throws IOException if a property of the type is missing or has another type
     */
    public T readKnownProperties(byte[] stored) throws IOException {
        try {
            return read(stored);
        } catch (IOException unreadable) {
            try {
                T value = readLeniently(stored);
                JsonNode tree = json.readTree(stored);
                if (contains(tree, tree(writer, value)) || contains(tree, tree(writerWithZones, value))) {
                    return value;
                }
            } catch (JsonProcessingException alsoUnreadable) {
                throw unreadable;
            }
            throw unreadable;
        }
    }

    private T decode(byte[] stored) throws IOException {
        try {
            return readWith(reader, stored);
        } catch (UnrecognizedPropertyException e) {
            // A computed property, such as that of isEmpty(), may be skipped if the value computes it again.
            T value = readLeniently(stored);
            JsonNode tree = json.readTree(stored);
            if (contains(tree(writer, value), tree) || contains(tree(writerWithZones, value), tree)) {
                return value;
            }
            throw e;
        }
    }

    private T readLeniently(byte[] stored) throws IOException {
        return readWith(reader.without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES), stored);
    }

    private T readWith(ObjectReader configured, byte[] stored) throws IOException {
        if (RawValues.isRaw(type)) {
            return RawValues.read(stored);
        }
        if (allowsLoss || !JsonFactory.FORMAT_NAME_JSON.equals(json.getFactory().getFormatName())) {
            return configured.readValue(stored);
        }
        try (JsonParser parser = new WholeNumbers(configured.createParser(stored))) {
            return configured.readValue(parser);
        }
    }

    private JsonNode tree(ObjectWriter format, T value) throws IOException {
        return json.readTree(format.writeValueAsBytes(value));
    }

    /** Returns whether {@code whole} has every property of {@code part}, with the same value. */
    private static boolean contains(JsonNode whole, JsonNode part) {
        if (whole.isObject() && part.isObject()) {
            for (Map.Entry<String, JsonNode> property : part.properties()) {
                if (!contains(whole.path(property.getKey()), property.getValue())) {
                    return false;
                }
            }
            return true;
        }
        if (whole.isArray() && part.isArray()) {
            boolean same = whole.size() == part.size();
            for (int i = 0; same && i < whole.size(); i++) {
                same = contains(whole.get(i), part.get(i));
            }
            return same;
        }
        return whole.equals(part);
    }

    private static String path(JsonProcessingException failure) {
        String path = failure instanceof JsonMappingException mapping ? JsonFailures.path(mapping) : "";
        return failure instanceof InvalidDefinitionException definition && definition.getType() != null
                ? path + " (" + definition.getType().getRawClass().getName() + ")"
                : path;
    }
}
