package io.redtier.operator.connection;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Replaces each long bulk string in a stream of RESP2 replies by its first {@link #LIMIT} bytes and its length. A key
 * name can have 512 MB, and SCAN cannot be told to leave it out. Not thread-safe.
 */
public final class ShortenedStrings extends InputStream {

    /** Longer strings are shortened. A reply to INFO is far below this. */
    public static final int LIMIT = 64 << 10;

    private static final int SHORTENED = LIMIT + Long.BYTES;
    private static final int LONGEST_HEADER = 32;
    private static final byte[] CRLF = {'\r', '\n'};

    private final InputStream in;
    private final Duration timeout;
    private ByteBuffer ready = ByteBuffer.allocate(0);
    private boolean atLineStart = true;

    /** @param timeout for discarding the rest of one string */
    ShortenedStrings(InputStream in, Duration timeout) {
        this.in = new BufferedInputStream(in);
        this.timeout = timeout;
    }

    /** Returns the length that a string had before it was shortened; empty if it is complete. */
    public static OptionalLong originalLength(byte[] string) {
        return string.length == SHORTENED
                ? OptionalLong.of(ByteBuffer.wrap(string).getLong(LIMIT))
                : OptionalLong.empty();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (!ready.hasRemaining()) {
            ready = ByteBuffer.wrap(next());
        }
        if (!ready.hasRemaining()) {
            return -1;
        }
        int count = Math.min(length, ready.remaining());
        ready.get(buffer, offset, count);
        return count;
    }

    /** Returns the next bulk string, or the next part of a line; nothing at the end of the stream. */
    private byte[] next() throws IOException {
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        boolean isHeader = atLineStart;
        atLineStart = false;
        while (!atLineStart && part.size() < LONGEST_HEADER) {
            int sign = in.read();
            if (sign < 0) {
                return part.toByteArray();
            }
            part.write(sign);
            atLineStart = sign == '\n';
        }
        String line = part.toString(StandardCharsets.ISO_8859_1);
        if (!isHeader || !line.startsWith("$") || line.startsWith("$-")) {
            return part.toByteArray();
        }
        long length = length(line);
        if (length > LIMIT) {
            return shortened(length);
        }
        part.writeBytes(readFully((int) length + CRLF.length, deadline()));
        return part.toByteArray();
    }

    private static long length(String header) throws IOException {
        try {
            return Integer.parseUnsignedInt(header.substring(1).strip()) & 0xffffffffL;
        } catch (NumberFormatException e) {
            throw new IOException("the reply is not valid RESP2", e);
        }
    }

    private byte[] shortened(long length) throws IOException {
        long deadline = deadline();
        byte[] header = ("$" + SHORTENED + "\r\n").getBytes(StandardCharsets.US_ASCII);
        byte[] start = readFully(LIMIT, deadline);
        byte[] discarded = new byte[LIMIT];
        for (long rest = length - LIMIT + CRLF.length; rest > 0; ) {
            rest -= readSome(discarded, 0, (int) Math.min(rest, LIMIT), deadline);
        }
        return ByteBuffer.allocate(header.length + SHORTENED + CRLF.length)
                .put(header)
                .put(start)
                .putLong(length)
                .put(CRLF)
                .array();
    }

    private long deadline() {
        return System.nanoTime() + timeout.toNanos();
    }

    private byte[] readFully(int length, long deadline) throws IOException {
        byte[] bytes = new byte[length];
        for (int at = 0; at < length; ) {
            at += readSome(bytes, at, length - at, deadline);
        }
        return bytes;
    }

    private int readSome(byte[] buffer, int offset, int length, long deadline) throws IOException {
        if (System.nanoTime() - deadline > 0) {
            throw new IOException("the Redis reply took longer than " + timeout.toSeconds() + " s");
        }
        int count = in.read(buffer, offset, length);
        if (count < 0) {
            throw new EOFException("Unexpected end of stream");
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
