package io.redtier.runtime.json;

import com.fasterxml.jackson.databind.ObjectReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Reads the JSON of a {@code byte[]} with the JDK's decoder, which is many times as fast as Jackson's. Pure. */
final class Base64Json {
    /** Has the digits in which the alphabets of Base64 differ, and padding. */
    private static final byte[] SAMPLE = "\"+/+/AAE=\"".getBytes(StandardCharsets.US_ASCII);

    private static final int DIGITS_PER_GROUP = 4;

    private Base64Json() {}

    /** Returns whether a reader gives a {@code byte[]} as {@link #read} does. The application may have configured another notation. */
    static boolean standsInFor(ObjectReader reader) {
        try {
            return reader.getValueType().hasRawClass(byte[].class)
                    && Arrays.equals(reader.<byte[]>readValue(SAMPLE), read(SAMPLE));
        } catch (IOException | RuntimeException otherNotation) {
            return false;
        }
    }

    /** Returns null unless the JSON is a string of padded Base64 without escapes. Whitespace may follow it. */
    static byte @Nullable [] read(byte[] json) {
        int last = json.length - 1;
        while (last > 0 && Character.isWhitespace(json[last])) {
            last--;
        }
        if (last < 1 || json[0] != '"' || json[last] != '"' || (last - 1) % DIGITS_PER_GROUP != 0) {
            return null;
        }
        try {
            return Base64.getDecoder()
                    .decode(ByteBuffer.wrap(json, 1, last - 1))
                    .array();
        } catch (IllegalArgumentException otherNotation) {
            return null;
        }
    }
}
