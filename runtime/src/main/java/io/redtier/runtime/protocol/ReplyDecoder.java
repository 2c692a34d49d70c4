package io.redtier.runtime.protocol;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Decodes RESP 2 replies from bytes that arrive in pieces of any size. Arrays are not supported. Not thread-safe, and
 * unusable after an exception.
 */
public final class ReplyDecoder {
    /** The result of {@link #next} if the input ends before the reply does. */
    public static final Object INCOMPLETE = new Object();

    /** Longer error messages are truncated. */
    private static final int MAX_LINE_BYTES = 1024;

    private final int maxStringBytes;
    private final byte[] line = new byte[MAX_LINE_BYTES];
    private int lineLength;

    /** The bulk string that is being read, or null. */
    private byte[] string;

    private int filled;

    public ReplyDecoder(int maxStringBytes) {
        this.maxStringBytes = maxStringBytes;
    }

    /**
     * Consumes the input up to the end of the next reply.
     *
     * @return a byte[], a Long, null, an {@link ErrorReplyException}, or {@link #INCOMPLETE}
     */
    public Object next(ByteBuffer input) throws ProtocolException {
        if (string != null) {
            return restOfString(input);
        }
        if (!readLine(input)) {
            return INCOMPLETE;
        }
        int length = lineLength;
        lineLength = 0;
        if (length == 0) {
            throw notResp();
        }
        String text = new String(line, 1, length - 1, StandardCharsets.UTF_8);
        return switch (line[0]) {
            case '+' -> text.getBytes(StandardCharsets.UTF_8);
            case '-' -> new ErrorReplyException(text);
            case ':' -> number(text);
            case '$' -> startString(number(text), input);
            default -> throw notResp();
        };
    }

    private Object startString(long length, ByteBuffer input) throws ProtocolException {
        if (length < 0) {
            return null;
        }
        if (length > maxStringBytes) {
            throw new ProtocolException("a reply has " + length + " bytes, but the limit is " + maxStringBytes);
        }
        string = new byte[(int) length];
        filled = 0;
        return restOfString(input);
    }

    private Object restOfString(ByteBuffer input) throws ProtocolException {
        int count = Math.min(input.remaining(), string.length - filled);
        input.get(string, filled, count);
        filled += count;
        if (!readLine(input)) {
            return INCOMPLETE;
        }
        if (lineLength != 0) {
            throw notResp();
        }
        byte[] complete = string;
        string = null;
        return complete;
    }

    /** Returns whether the line has ended. */
    private boolean readLine(ByteBuffer input) {
        while (input.hasRemaining()) {
            byte next = input.get();
            if (next == '\n') {
                return true;
            }
            if (next != '\r' && lineLength < line.length) {
                line[lineLength++] = next;
            }
        }
        return false;
    }

    private static long number(String text) throws ProtocolException {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw notResp();
        }
    }

    private static ProtocolException notResp() {
        return new ProtocolException("the reply is not a string, a number or an error of the Redis protocol");
    }
}
