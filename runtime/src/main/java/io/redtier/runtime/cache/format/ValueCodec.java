package io.redtier.runtime.cache.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.document.CacheEntry.Storage;
import io.redtier.runtime.json.JsonCopy;
import io.redtier.runtime.json.RawValues;
import io.redtier.runtime.json.WholeJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes cached values: a String of JSON, or a Hash with a field for each property. Both may start with
 * {@link EntryMetadata}. JSON {@code null} stands for a cached absence.
 */
public final class ValueCodec<T> implements EntryCodec<T> {
    private static final byte[] NOTHING = {'n', 'u', 'l', 'l'};

    private final ObjectMapper json;
    private final JavaType type;
    private final WholeJson<T> values;
    private final StructureLabel label;
    private final FieldOrder order;
    private final @Nullable UnpackLimit unpackLimit;
    private volatile byte @Nullable [] labeledField;

    public ValueCodec(ObjectMapper json, JavaType type) {
        this.json = RawValues.mapperFor(type, json);
        this.type = type;
        this.values = new WholeJson<>(json, type);
        this.label = new StructureLabel(json, type);
        this.order = new FieldOrder(json, type);
        this.unpackLimit = null;
    }

    private ValueCodec(ValueCodec<T> codec, @Nullable UnpackLimit unpackLimit) {
        this.json = codec.json;
        this.type = codec.type;
        this.values = codec.values;
        this.label = codec.label;
        this.order = codec.order;
        this.unpackLimit = unpackLimit;
    }

    @Override
    public ValueCodec<T> unpacking(@Nullable UnpackLimit limit) {
        return new ValueCodec<>(this, limit);
    }

    @Override
    public @Nullable UnpackLimit unpackLimit() {
        return unpackLimit;
    }

    /**
     * A value that was read from the cache, with its metadata.
     *
     * @param value null: the cache remembers that there is none
     */
    public record Decoded<T>(@Nullable T value, EntryMetadata metadata) {}

    @Override
    public List<byte[]> encode(@Nullable T value, EntryMetadata metadata, Storage storage) throws IOException {
        byte[] plain = value == null ? NOTHING : values.write(value);
        if (storage.format() == Storage.Format.Hash) {
            return fields(value == null ? null : plain, metadata, storage);
        }
        byte[] packed = Compression.pack(value == null ? plain : label.appendTo(plain), storage.compressAbove());
        return List.of(metadata.equals(EntryMetadata.NONE) ? packed : metadata.before(packed));
    }

    private List<byte[]> fields(byte @Nullable [] object, EntryMetadata metadata, Storage storage) throws IOException {
        List<byte[]> parts =
                new ArrayList<>(HashFields.split(json.getFactory(), metadata, object, storage.compressAbove()));
        if (object != null) {
            labeledField = label.appendToField(parts, storage.compressAbove());
        }
        return parts;
    }

    @Override
    public @Nullable Decoded<T> decode(List<byte[]> parts) throws IOException {
        if (parts.isEmpty()) {
            return null;
        }
        Unpacker unpacker = Unpacker.of(parts, unpackLimit);
        if (parts.size() == 1) {
            byte[] stored = parts.get(0);
            boolean hasMetadata = EntryMetadata.isAtStartOf(stored);
            int start = hasMetadata ? EntryMetadata.LENGTH : 0;
            byte[] plain = unpacker.unpack(stored, start);
            label.checkEndOf(plain);
            return new Decoded<>(values.read(plain), hasMetadata ? EntryMetadata.read(stored) : EntryMetadata.NONE);
        }
        label.checkFields(parts);
        Decoded<byte[]> joined = HashFields.join(order.sort(parts), unpacker);
        return new Decoded<>(joined.value() == null ? null : values.read(joined.value()), joined.metadata());
    }

    /** Returns whether a read of one field must also check the label of its Hash. */
    public boolean checksLabel() {
        return label.isChecked();
    }

    /** Returns the field that probably has the label of a Hash; null if that is unknown. */
    public byte @Nullable [] labeledField() {
        return labeledField;
    }

    /** Returns whether some fields of a Hash include its label, and fails if that label belongs to another structure. */
    public boolean hasLabel(List<byte[]> someFields) throws IOException {
        return label.checkFields(someFields) != null;
    }

    /** Fails if a Hash has the label of another structure, and remembers which field has the label. */
    public void checkLabel(List<byte[]> allFields) throws IOException {
        labeledField = label.checkFields(allFields);
    }

    /** Decodes a field of a stored Hash. */
    public <F> @Nullable F decodeField(byte @Nullable [] stored, Class<F> fieldType) throws IOException {
        return stored == null ? null : read(Compression.unpack(stored, 0), json.readerFor(fieldType));
    }

    /** Returns a property of a decoded value, as {@link #decodeField} would from a Hash; null if there is no such property. */
    public <F> @Nullable F field(T value, String field, Class<F> fieldType) throws IOException {
        byte[] object = value instanceof RawJson raw
                ? raw.toBytes()
                : json.writerFor(type).writeValueAsBytes(value);
        byte[] found = null;
        try (JsonParser parser = json.createParser(object)) {
            boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
            while (isObject && parser.nextToken() == JsonToken.FIELD_NAME) {
                boolean matches = parser.currentName().equals(field);
                parser.nextToken();
                if (matches) {
                    found = JsonCopy.toBytes(parser, json.getFactory());
                } else {
                    parser.skipChildren();
                }
            }
        }
        return found == null ? null : read(found, json.readerFor(fieldType));
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // The reader knows the type, though its own says nothing of it.
    private static <V> V read(byte[] plain, ObjectReader target) throws IOException {
        try {
            return target.readValue(plain);
        } catch (JsonProcessingException e) {
            // Jackson's message would quote the value.
            throw new IOException("the stored value is not valid JSON for "
                    + target.getValueType().toCanonical() + " (" + e.getClass().getSimpleName() + ")");
        }
    }
}
