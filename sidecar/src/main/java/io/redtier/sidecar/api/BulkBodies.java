package io.redtier.sidecar.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.redis.KeyLength;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses the bodies that name many keys of a cache. Values keep their exact bytes. Pure. */
final class BulkBodies {
    static final int MAX_KEYS = 10_000;

    private static final String KEYS = "the body must be JSON in UTF-8, such as {\"keys\": [\"a\", \"b\"]}";
    private static final String VALUES = "the body must be JSON in UTF-8, such as {\"values\": {\"a\": 1, \"b\": 2}}";
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .build();

    private BulkBodies() {}

    /**
     * Returns the distinct keys, in their order.
     *
     * @throws ApiException if the body or a key is invalid
     */
    static List<String> keys(byte[] body) {
        RequestBodies.requireUtf8(body);
        Set<String> keys = new LinkedHashSet<>();
        try (JsonParser parser = JSON.createParser(body)) {
            require(begins(parser, "keys", JsonToken.START_ARRAY), KEYS);
            for (int i = 0; parser.nextToken() == JsonToken.VALUE_STRING; i++) {
                keys.add(checked(parser.getText(), i));
            }
            require(ends(parser, JsonToken.END_ARRAY), KEYS);
            return new ArrayList<>(keys);
        } catch (IOException e) {
            throw ApiException.badRequest(KEYS);
        }
    }

    /**
     * Returns the last value of each key; null for JSON {@code null}.
     *
     * @throws ApiException if the body, a key or a value is invalid
     */
    static Map<String, RawJson> values(byte[] body) {
        RequestBodies.requireUtf8(body);
        Map<String, RawJson> values = new LinkedHashMap<>();
        // A copy has its own table of member names, so that the keys do not stay in memory.
        try (JsonParser parser = JSON.copy().createParser(body)) {
            require(begins(parser, "values", JsonToken.START_OBJECT), VALUES);
            for (int i = 0; parser.nextToken() == JsonToken.FIELD_NAME; i++) {
                String key = checked(parser.currentName(), i);
                parser.nextToken();
                values.put(key, BulkJobs.raw(parser, body));
            }
            require(ends(parser, JsonToken.END_OBJECT), VALUES);
            return values;
        } catch (IOException | IllegalArgumentException e) {
            throw ApiException.badRequest(VALUES);
        }
    }

    private static boolean begins(JsonParser parser, String member, JsonToken start) throws IOException {
        return parser.nextToken() == JsonToken.START_OBJECT
                && member.equals(parser.nextFieldName())
                && parser.nextToken() == start;
    }

    private static boolean ends(JsonParser parser, JsonToken end) throws IOException {
        return parser.currentToken() == end && parser.nextToken() == JsonToken.END_OBJECT && parser.nextToken() == null;
    }

    private static void require(boolean condition, String expected) {
        if (!condition) {
            throw ApiException.badRequest(expected);
        }
    }

    private static String checked(String key, int index) {
        if (index == MAX_KEYS) {
            throw ApiException.tooLarge("the body has more than " + MAX_KEYS + " keys; send fewer in one call");
        }
        if (key.isEmpty() || key.length() > KeyLength.MAX) {
            throw ApiException.badRequest(
                    "the key at index " + index + " has " + key.length() + " characters; use 1 to " + KeyLength.MAX);
        }
        // Redis would store half a character as a question mark, so different keys would become the same.
        if (hasUnpairedSurrogate(key)) {
            throw ApiException.badRequest(
                    "the key at index " + index + " has an unpaired surrogate; use valid Unicode");
        }
        return key;
    }

    private static boolean hasUnpairedSurrogate(String text) {
        int at = 0;
        while (at < text.length()) {
            int character = text.codePointAt(at);
            if (character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE) {
                return true;
            }
            at += Character.charCount(character);
        }
        return false;
    }
}
