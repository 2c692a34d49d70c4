package io.redtier.backup;

import io.redtier.backup.BackupStorage.StoredFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads a plain RDB file. Only its header and its end are interpreted; a Redis server parses the rest. Stateless. */
final class RdbFile {
    private static final int BUFFER = 1 << 16;
    private static final int HEAD = 64;

    /** {@code redis-cli --rdb -} leaves the delimiter of a diskless transfer after the file. */
    private static final int DELIMITER = 40;

    private RdbFile() {}

    /**
     * What a complete read of a file has found.
     *
     * @param checksum identifies the content
     * @param lengths see {@link RdbEnd#lengths}
     */
    record Content(long checksum, List<Long> lengths) {}

    /** Returns the oldest server that can load the file, and rejects a file that is no RDB file. */
    static String readableBy(StoredFile file) throws IOException {
        byte[] head;
        try (InputStream in = file.opener().open()) {
            head = in.readNBytes(HEAD);
        }
        String text = new String(head, StandardCharsets.ISO_8859_1);
        if (text.startsWith("\u001f\u008b")) {
            throw new IOException(file.label() + " is compressed with gzip; decompress it");
        }
        if (text.startsWith("VCS")) {
            throw new IOException(file.label() + " uses the stream compression of Valkey 9.2, which cannot be restored;"
                    + " load it into Valkey, and save it with rdbcompression yes");
        }
        if (!text.matches("(?s)(REDIS\\d{4}|VALKEY\\d{3}).*")) {
            throw new IOException(file.label() + (head.length == 0 ? " is empty" : " is not an RDB file")
                    + "; replace it with a snapshot of a Redis server, or remove it");
        }
        if (file.name().matches("(?s).*\\.aof(\\.\\d+\\.base\\.rdb)?")) {
            throw new IOException(file.label() + " belongs to an append-only file, which cannot be restored;"
                    + " take a snapshot with redis-cli --rdb");
        }
        RdbHeader header = new RdbHeader();
        header.add(head, 0, head.length);
        return header.readableBy();
    }

    /** Decides whether the copy of a file is completed. */
    @FunctionalInterface
    interface Check {
        void accept(Content content) throws IOException;
    }

    /** Copies the first {@code length} bytes. The last one is sent only after {@code check} has accepted the whole file. */
    static void copy(StoredFile file, long length, OutputStream to, Check check) throws IOException {
        long body = Math.max(0, file.bytes() - DELIMITER);
        byte[] buffer = new byte[BUFFER];
        byte[] tail;
        RdbEnd end = new RdbEnd();
        Prefix prefix = new Prefix(to, length);
        try (InputStream in = file.opener().open()) {
            for (long left = body; left > 0; ) {
                int count = in.read(buffer, 0, (int) Math.min(BUFFER, left));
                if (count < 0) {
                    throw new IOException(file.label() + " ended before its " + file.bytes() + " bytes were read");
                }
                end.add(buffer, 0, count);
                prefix.add(buffer, count);
                left -= count;
            }
            tail = in.readNBytes(DELIMITER + 1);
        }
        if (body + tail.length != file.bytes()) {
            throw new IOException(file.label() + " no longer has " + file.bytes() + " bytes");
        }
        prefix.add(tail, tail.length);
        check.accept(content(end, body, tail));
        prefix.complete();
    }

    private static Content content(RdbEnd end, long body, byte[] tail) {
        boolean delimited = end.lengths().contains(body)
                && new String(tail, StandardCharsets.ISO_8859_1).matches("[0-9a-f]{" + DELIMITER + "}");
        // The CRC of a snapshot with its checksum is always 0, also if zeros follow, so it identifies nothing.
        int data = Math.max(0, tail.length - RdbEnd.CHECKSUM);
        end.add(tail, 0, data);
        long checksum = end.crc();
        end.add(tail, data, tail.length - data);
        if (delimited) {
            return new Content(checksum, List.of(body));
        }
        return new Content(checksum == 0 ? end.storedChecksum() : checksum, end.lengths());
    }

    /** Passes on the first bytes of a file, and holds the last of them back. */
    private static final class Prefix {
        private final OutputStream to;
        private long left;
        private byte last;

        Prefix(OutputStream to, long length) {
            this.to = to;
            this.left = length;
        }

        void add(byte[] bytes, int count) throws IOException {
            if (left > count) {
                to.write(bytes, 0, count);
            } else if (left > 0) {
                to.write(bytes, 0, (int) left - 1);
                last = bytes[(int) left - 1];
            }
            left -= count;
        }

        void complete() throws IOException {
            to.write(last);
            to.flush();
        }
    }
}
