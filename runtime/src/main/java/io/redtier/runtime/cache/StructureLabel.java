package io.redtier.runtime.cache;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.json.TypeStructure;
import io.redtier.runtime.key.Digests;
import java.io.IOException;
import java.util.Arrays;

/**
 * The label of the plain library's entries: a fingerprint of the type's structure, in whitespace after the JSON. Readers
 * before 1.0.0 ignore it, because it is shorter than the label of format 2. Immutable.
 */
final class StructureLabel {
    private static final int LENGTH = 4;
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

    /** Fails for the label of another structure. Accepts an empty label, and one of format 2. */
    void check(byte[] stored) throws IOException {
        if (checked && stored.length == LENGTH && !Arrays.equals(stored, label)) {
            throw new IOException(
                    "the stored value was written for a type with another structure than " + type.toCanonical());
        }
    }
}
