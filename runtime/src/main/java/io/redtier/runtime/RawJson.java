package io.redtier.runtime;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * One JSON value that a cache or a queue stores without an {@code ObjectMapper}, so that numbers keep all their digits. Use
 * it as the whole type of a cache's values or a queue's payloads, not as a property of another type. Immutable.
 */
public final class RawJson implements Sized {
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();

    private final byte[] utf8;

    private RawJson(byte[] utf8) {
        this.utf8 = utf8;
    }

    /** As {@link #parse(byte[])}, for a string. */
    public static RawJson parse(String json) {
        return parse(json.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns a copy of a JSON value without the whitespace around it, or null for JSON {@code null}.
     *
     * @throws IllegalArgumentException if the bytes are not exactly one JSON value in UTF-8; the message does not quote them
     */
    public static RawJson parse(byte[] json) {
        int start = 0;
        int end = json.length;
        while (start < end && isWhitespace(json[start])) {
            start++;
        }
        while (start < end && isWhitespace(json[end - 1])) {
            end--;
        }
        byte[] value = Arrays.copyOfRange(json, start, end);
        // Jackson would accept a byte order mark, UTF-16 and UTF-32.
        if (value.length == 0 || value[0] <= 0 || (value.length > 1 && value[1] == 0)) {
            throw new IllegalArgumentException("it is empty, or not UTF-8 without a byte order mark");
        }
        checkSyntax(value);
        return value[0] == 'n' ? null : new RawJson(value);
    }

    private static boolean isWhitespace(byte character) {
        return character == ' ' || character == '\n' || character == '\r' || character == '\t';
    }

    private static void checkSyntax(byte[] value) {
        try (JsonParser parser = JSON.createParser(value)) {
            parser.nextToken();
            parser.skipChildren();
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException("it contains more than one JSON value");
            }
        } catch (IOException e) {
            JsonLocation location = e instanceof JsonProcessingException syntax ? syntax.getLocation() : null;
            throw new IllegalArgumentException(
                    location == null
                            ? "it is nested too deeply, or has a number or name that is too long"
                            : "it has a syntax error near byte " + location.getByteOffset());
        }
    }

    /** Returns a copy of the JSON in UTF-8. */
    public byte[] toBytes() {
        return utf8.clone();
    }

    @Override
    public int bytes() {
        return utf8.length;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RawJson json && Arrays.equals(utf8, json.utf8);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(utf8);
    }

    /** Returns the JSON. */
    @Override
    public String toString() {
        return new String(utf8, StandardCharsets.UTF_8);
    }
}
