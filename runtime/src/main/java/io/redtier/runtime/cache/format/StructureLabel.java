package io.redtier.runtime.cache.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.json.TypeStructure;
import io.redtier.runtime.key.Digests;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The label of the plain library's entries: a fingerprint of the type's structure, in whitespace after the JSON. Readers
 * before 1.0.0 ignore it, because it is shorter than the label of format 2. Immutable.
 */
final class StructureLabel {
    private static final int LENGTH = 4;
    /** With its label, such a field still fits the compact encoding of a Hash, which holds values of up to 64 bytes. */
    private static final int SHORT_FIELD = 48;

    private static final byte[] NONE = {};

    private final JavaType type;
    private final byte[] label;
    private final boolean checked;

    StructureLabel(ObjectMapper json, JavaType type) {
        this.type = type;
        boolean isJson = JsonFactory.FORMAT_NAME_JSON.equals(json.getFactory().getFormatName());
        this.label = isJson ? of(json, type) : NONE;
        boolean mapOfNumbers = type.isMapLikeType() && type.getContentType().isTypeOrSubTypeOf(Number.class);
        this.checked = label.length > 0 && !mapOfNumbers;
    }

    private static byte[] of(ObjectMapper json, JavaType type) {
        try {
            return TypeStructure.isPlain(type)
                    ? NONE
                    : Arrays.copyOf(Digests.sha256(TypeStructure.of(json, type)), LENGTH);
        } catch (IllegalArgumentException | IllegalStateException | StackOverflowError noBeanOrSelfContaining) {
            // Only a custom serializer can write such a type.
            return NONE;
        }
    }

    /** Returns JSON followed by the label. */
    byte[] appendTo(byte[] json) {
        return label.length == 0 ? json : LabeledCodec.withLabel(json, label);
    }

    /** Fails if JSON ends with the label of another structure. */
    void checkEndOf(byte[] json) throws IOException {
        if (checked) {
            check(LabeledCodec.label(json, LabeledCodec.endOfJson(json)));
        }
    }

    /** Returns whether entries with another label are misses. */
    boolean isChecked() {
        return checked;
    }

    /**
     * Labels a Hash in its first short field, which a read of one field can fetch at little cost, or else in its last field.
     *
     * @return the name of that field; null if the Hash has no label
     */
    byte @Nullable [] appendToField(List<byte[]> parts, @Nullable Long compressAbove) throws IOException {
        int last = parts.size() - 1;
        if (label.length == 0 || last == 1) {
            return null;
        }
        int index = 3;
        while (index < last && (parts.get(index).length > SHORT_FIELD || Compression.isPacked(parts.get(index)))) {
            index += 2;
        }
        parts.set(index, Compression.pack(appendTo(Compression.unpack(parts.get(index), 0)), compressAbove));
        return parts.get(index - 1);
    }

    /**
     * Fails if a field of a Hash has the label of another structure.
     *
     * @return the name of the field with a label; null if there is none, or labels are not checked
     */
    byte @Nullable [] checkFields(List<byte[]> parts) throws IOException {
        byte[] labeled = checked ? checkFields(parts, false) : null;
        return labeled == null && checked ? checkFields(parts, true) : labeled;
    }

    private byte @Nullable [] checkFields(List<byte[]> parts, boolean compressed) throws IOException {
        for (int i = 1; i < parts.size(); i += 2) {
            if (Compression.isPacked(parts.get(i)) == compressed
                    && !Arrays.equals(parts.get(i - 1), HashFields.METADATA)) {
                byte[] json = Compression.unpack(parts.get(i), 0);
                int end = LabeledCodec.endOfJson(json);
                if (end < json.length) {
                    check(LabeledCodec.label(json, end));
                    return parts.get(i - 1);
                }
            }
        }
        return null;
    }

    /** Fails for the label of another structure. Accepts an empty label, and one of format 2. */
    private void check(byte[] stored) throws IOException {
        if (stored.length == LENGTH && !Arrays.equals(stored, label)) {
            throw new IOException(
                    "the stored value was written for a type with another structure than " + type.toCanonical());
        }
    }
}
