package io.redtier.runtime.json;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.RawJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Writes and reads values of the type {@link RawJson}, which are JSON even if the mapper has another format. */
public final class RawValues {
    private RawValues() {}

    /** Created on first use, because most apps never need it. */
    private static final class Plain {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }

    /** Returns the mapper that can take the stored values of a type apart. */
    public static ObjectMapper mapperFor(JavaType type, ObjectMapper configured) {
        return isRaw(type) ? Plain.MAPPER : configured;
    }

    static boolean isRaw(JavaType type) {
        return type.hasRawClass(RawJson.class);
    }

    static byte[] write(Object value) {
        return value == null ? "null".getBytes(StandardCharsets.UTF_8) : ((RawJson) value).toBytes();
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The caller has checked isRaw.
    static <T> T read(byte[] stored) throws IOException {
        try {
            return (T) RawJson.parse(stored);
        } catch (IllegalArgumentException e) {
            throw new IOException("the stored value is not valid JSON: " + e.getMessage(), e);
        }
    }
}
