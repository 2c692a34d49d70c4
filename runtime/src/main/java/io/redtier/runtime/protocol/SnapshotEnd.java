package io.redtier.runtime.protocol;

import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * Finds the end of a snapshot in a replication stream. A snapshot from disk is announced with its length, and a diskless
 * one with a mark that follows its last byte. Not thread-safe.
 */
public final class SnapshotEnd {
    private final byte[] mark;
    private final byte[] tail;
    private final long length;
    private long seen;

    /** Parses {@code $<length>} or {@code $EOF:<mark>}. */
    public SnapshotEnd(String announcement) throws ProtocolException {
        if (announcement.matches("\\$EOF:.{40}")) {
            mark = announcement.substring("$EOF:".length()).getBytes(StandardCharsets.UTF_8);
            length = -1;
        } else if (announcement.matches("\\$\\d{1,18}")) {
            mark = new byte[0];
            length = Long.parseLong(announcement.substring(1));
        } else {
            throw new ProtocolException("no snapshot follows");
        }
        tail = new byte[mark.length];
    }

    public OptionalLong length() {
        return length < 0 ? OptionalLong.empty() : OptionalLong.of(length);
    }

    /** Returns how many bytes can be read without reading past the snapshot. */
    public int readable(int capacity) {
        // After a mark, the source sends nothing until the replica has acknowledged the snapshot.
        return length < 0 ? capacity : (int) Math.min(capacity, length - seen);
    }

    public void consume(byte[] bytes, int count) {
        seen += count;
        int fresh = Math.min(count, tail.length);
        System.arraycopy(tail, fresh, tail, 0, tail.length - fresh);
        System.arraycopy(bytes, count - fresh, tail, tail.length - fresh, fresh);
    }

    public boolean isReached() {
        return length < 0 ? Arrays.equals(tail, mark) : seen >= length;
    }

    /** Copies the snapshot without its mark. The last bytes are held back until it is clear that they are not the mark. */
    public void copy(RespConnection from, OutputStream to) throws IOException {
        byte[] buffer = new byte[64 << 10];
        while (!isReached()) {
            int count = from.readBytes(buffer, readable(buffer.length));
            int held = (int) Math.min(seen, tail.length);
            int released = Math.max(0, held + count - tail.length);
            to.write(tail, tail.length - held, Math.min(held, released));
            to.write(buffer, 0, Math.max(0, released - held));
            consume(buffer, count);
        }
    }
}
