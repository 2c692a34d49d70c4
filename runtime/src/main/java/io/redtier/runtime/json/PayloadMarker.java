package io.redtier.runtime.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;

/** Whitespace after a payload that selects the mapper which reads it. Other readers skip it (dev/stored-formats.md). */
enum PayloadMarker {
    /** The application's mapper has written the payload. */
    APPLICATION(" \t \t"),
    /** The library's mapper has written the payload, and the other mappers would alter it. */
    LIBRARY(" \t\t ");

    private final String suffix;

    PayloadMarker(String suffix) {
        this.suffix = suffix;
    }

    byte[] appendTo(byte[] json) {
        return ByteBuffer.allocate(json.length + suffix.length())
                .put(json)
                .put(suffix.getBytes(UTF_8))
                .array();
    }

    boolean isOn(byte[] stored) {
        int start = stored.length - suffix.length();
        return start > 0 && stored[start] == ' ' && suffix.equals(new String(stored, start, suffix.length(), UTF_8));
    }
}
