package io.redtier.redisgateway;

import io.vertx.core.buffer.Buffer;

/**
 * Finds where values of the Redis protocol (RESP 2 and 3) end in a stream, without keeping any of it. A command is such a value,
 * too, also one that a person types into a terminal. Confined to one connection.
 */
final class RespFramer {
    /** Values that are missing until the one that was begun is whole. */
    private long missing;
    /** Bytes that are missing of a string, with the end of its line. */
    private long payload;
    /** What kind of value the line tells of that is being read; 0 between lines. */
    private byte type;

    private long number;
    private boolean negative;
    private long items;

    /** Whether the next byte begins a value. */
    boolean isBetween() {
        return missing == 0;
    }

    /** {@return the number on the last line of the value that has ended} */
    long lastNumber() {
        return number;
    }

    /** {@return the length of the last array; for a command, the number of its words} */
    long items() {
        return items;
    }

    /** {@return the index after the value that is at {@code from}, or -1 if it goes on in the next chunk} */
    int end(Buffer chunk, int from) {
        if (missing == 0) {
            missing = 1;
        }
        int at = from;
        while (at < chunk.length()) {
            if (payload > 0) {
                int part = (int) Math.min(payload, chunk.length() - at);
                payload -= part;
                at += part;
                if (payload == 0 && --missing == 0) {
                    return at;
                }
            } else if (readHeader(chunk.getByte(at++)) && missing == 0) {
                return at;
            }
        }
        return -1;
    }

    /** {@return whether the line is at its end} */
    private boolean readHeader(byte next) {
        if (type == 0) {
            type = next;
            number = 0;
            negative = false;
            if (next != '\n') {
                return false;
            }
        }
        if (next == '\n') {
            endHeader(negative ? 0 : number);
            type = 0;
            return true;
        }
        if (next == '-') {
            negative = true;
        } else if (next >= '0' && next <= '9') {
            number = Math.min(number * 10 + next - '0', Integer.MAX_VALUE);
        }
        return false;
    }

    private void endHeader(long length) {
        switch (type) {
            case '$', '!', '=' -> {
                if (negative) {
                    missing--;
                } else {
                    payload = length + 2;
                }
            }
            case '*', '~', '>' -> {
                items = length;
                missing += length - 1;
            }
            case '%' -> missing += 2 * length - 1;
            case '|' -> missing += 2 * length; // says something about the value that follows
            default -> missing--;
        }
    }
}
