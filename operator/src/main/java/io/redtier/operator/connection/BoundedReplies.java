package io.redtier.operator.connection;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/**
 * Bounds the replies of a server: fails when one is larger, deeper or slower than any that is asked for. Jedis makes
 * room for as much as a server announces, and waits for as long as something comes; a Redis belongs to those who
 * may start pods there, and must not be able to fill the memory of the operator or to keep its threads. Follows the
 * <a href="https://redis.io/docs/latest/develop/reference/protocol-spec/">protocol</a> as far as that needs. Not
 * thread-safe.
 */
final class BoundedReplies extends FilterInputStream {

    private static final int DEEPEST = 16;
    /** What a reference takes, and the least that stands behind one. */
    private static final int BYTES_OF_ELEMENT = 20;
    /** Lines are numbers, or texts of a sentence. */
    private static final int LONGEST_LINE = 64 << 10;

    private final long largest;
    private final long longest;
    /** How many values are still to come on each level; the first one holds one reply. */
    private final long[] awaited = new long[DEEPEST];

    private int level = -1;
    private long size;
    private long begun;
    /** Bytes of a text that are still to come, with the end of its line. */
    private long text;
    /** The sign with which a value begins; 0 between two values. */
    private int kind;

    private int inLine;
    private long number;

    /**
     * @param largest bytes that a reply may take in memory
     * @param longest from the first byte of a reply to its last
     */
    BoundedReplies(InputStream in, long largest, Duration longest) {
        super(in);
        this.largest = largest;
        this.longest = longest.toNanos();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = super.read(buffer, offset, length);
        if (level >= 0 && System.nanoTime() - begun > longest) {
            throw new IOException("the Redis reply took longer than "
                    + Duration.ofNanos(longest).toSeconds() + " s");
        }
        int at = offset;
        while (at < offset + count) {
            if (text > 0) {
                long skipped = Math.min(text, offset + count - at);
                text -= skipped;
                at += (int) skipped;
                if (text == 0) {
                    endValue();
                }
            } else {
                take(buffer[at++]);
            }
        }
        return count;
    }

    private void take(byte sign) throws IOException {
        if (kind == 0) {
            if (level < 0) {
                level = 0;
                awaited[0] = 1;
                size = 0;
                begun = System.nanoTime();
            }
            kind = sign;
            inLine = 0;
            number = 0;
        } else if (sign == '\n') {
            endLine();
        } else {
            if (++inLine > LONGEST_LINE) {
                throw new IOException("a line of the Redis reply is longer than " + LONGEST_LINE + " bytes");
            }
            if (sign == '-') {
                number = -1;
            } else if (number >= 0 && sign >= '0' && sign <= '9') {
                number = Math.min(10 * number + sign - '0', largest + 1);
            }
        }
    }

    private void endLine() throws IOException {
        int ended = kind;
        kind = 0;
        switch (ended) {
            case '$' -> {
                if (number < 0) {
                    endValue();
                } else {
                    grow(number);
                    text = number + 2;
                }
            }
            case '*' -> open(number);
            case '+', '-', ':' -> {
                grow(inLine);
                endValue();
            }
            // Jedis would read on after what RESP3 may send unasked, for as long as it comes.
            default -> throw new IOException("the reply is not valid RESP2");
        }
    }

    private void open(long elements) throws IOException {
        if (elements <= 0) {
            endValue();
            return;
        }
        grow(elements * BYTES_OF_ELEMENT);
        if (++level == DEEPEST) {
            throw new IOException("the Redis reply is nested deeper than " + DEEPEST + " levels");
        }
        awaited[level] = elements;
    }

    private void grow(long bytes) throws IOException {
        size += bytes;
        if (size > largest) {
            throw new IOException("the Redis reply is larger than " + largest + " bytes");
        }
    }

    private void endValue() {
        while (level >= 0 && --awaited[level] == 0) {
            level--;
        }
    }
}
