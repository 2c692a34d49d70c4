package io.redtier.sidecar.api;

import io.redtier.runtime.document.values.Durations;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * The decoded path and query of a request. Decoding is strict, because two different keys must never become the same one.
 *
 * @param segments of the path, also empty ones
 */
record Target(List<String> segments, Map<String, List<String>> query) {

    /** @throws ApiException if the target is not percent-encoded UTF-8 */
    static Target parse(String target) {
        int mark = target.indexOf('?');
        List<String> segments = new ArrayList<>();
        for (String segment :
                target.substring(1, mark < 0 ? target.length() : mark).split("/", -1)) {
            segments.add(decode(segment));
        }
        if (mark < 0) {
            return new Target(segments, Map.of());
        }
        Map<String, List<String>> query = new HashMap<>();
        for (String pair : target.substring(mark + 1).replace('+', ' ').split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty()) {
                query.computeIfAbsent(decode(parts[0]), name -> new ArrayList<>())
                        .add(parts.length == 1 ? "" : decode(parts[1]));
            }
        }
        return new Target(segments, query);
    }

    private static String decode(String text) {
        if (isPlain(text)) {
            return text;
        }
        ByteBuffer bytes = ByteBuffer.allocate(text.length());
        try {
            int at = 0;
            while (at < text.length()) {
                boolean escaped = text.charAt(at) == '%';
                bytes.put((byte) (escaped ? HexFormat.fromHexDigits(text, at + 1, at + 3) : text.charAt(at)));
                at += escaped ? 3 : 1;
            }
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.flip()).toString();
        } catch (CharacterCodingException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw ApiException.badRequest("the URL is not percent-encoded UTF-8; encode each key, ID and parameter");
        }
    }

    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == '%' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    List<String> values(String name) {
        return query.getOrDefault(name, List.of());
    }

    /** Returns a query parameter, or null. */
    String text(String name) {
        List<String> values = values(name);
        if (values.size() > 1) {
            throw ApiException.badRequest("the parameter " + name + " is repeated; send it once");
        }
        return values.isEmpty() ? null : values.get(0);
    }

    boolean flag(String name, boolean otherwise) {
        String value = text(name);
        if (value != null && !value.equals("true") && !value.equals("false")) {
            throw ApiException.badRequest("the parameter " + name + " is \"" + value + "\"; use true or false");
        }
        return value == null ? otherwise : value.equals("true");
    }

    int number(String name, int lowest, int highest, int otherwise) {
        String value = text(name);
        if (value == null) {
            return otherwise;
        }
        long number = value.matches("[0-9]{1,10}") ? Long.parseLong(value) : -1;
        if (number < lowest || number > highest) {
            throw ApiException.badRequest("the parameter " + name + " is \"" + value + "\"; use a whole number from "
                    + lowest + " to " + highest);
        }
        return (int) number;
    }

    Duration duration(String name, Duration otherwise) {
        String value = text(name);
        try {
            return value == null ? otherwise : Durations.parseExtended(value);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("the parameter " + name + ": " + e.getMessage());
        }
    }
}
