package io.redtier.operator.connection;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;

/**
 * The form in which {@link BoundedReplies} delivers a long bulk string: its first {@link #LIMIT} bytes, followed by its
 * length. A key name can have 512 MB, and SCAN cannot be told to leave it out. Pure.
 */
public final class ShortenedStrings {
    /** Longer strings are shortened. A reply to INFO is far below this. */
    public static final int LIMIT = 64 << 10;

    private static final int SHORTENED = LIMIT + Long.BYTES;

    private ShortenedStrings() {}

    /** Returns the length that a string had before it was shortened; empty if it is complete. */
    public static OptionalLong originalLength(byte[] string) {
        return string.length == SHORTENED
                ? OptionalLong.of(ByteBuffer.wrap(string).getLong(LIMIT))
                : OptionalLong.empty();
    }

    /** Returns the bulk string that replaces a long one. */
    static ByteBuffer encode(byte[] start, long length) {
        byte[] header = ("$" + SHORTENED + "\r\n").getBytes(StandardCharsets.US_ASCII);
        ByteBuffer string = ByteBuffer.allocate(header.length + SHORTENED + 2);
        return string.put(header)
                .put(start)
                .putLong(length)
                .put((byte) '\r')
                .put((byte) '\n')
                .flip();
    }
}
