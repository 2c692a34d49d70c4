package io.redtier.backup;

import io.redtier.backup.BackupStorage.StoredFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Reads a plain RDB file. Only its header and its end are interpreted; a Redis server parses the rest. Stateless. */
final class RdbFile {
    private static final int BUFFER = 1 << 16;
    private static final int HEAD = 64;
    private static final int CHECKSUM = 8;
    private static final byte END_OPCODE = (byte) 0xff;

    /** {@code redis-cli --rdb -} leaves the delimiter of a diskless transfer after the file. */
    private static final int DELIMITER = 40;

    private static final int TAIL = 1 + CHECKSUM + DELIMITER;

    /** The CRC-64 of Redis: the Jones polynomial, reflected. */
    private static final long[] CRC_TABLE = LongStream.range(0, 256)
            .map(crc -> {
                for (int bit = 0; bit < 8; bit++) {
                    crc = (crc >>> 1) ^ ((crc & 1) == 0 ? 0 : 0x95ac9329ac4bc9b5L);
                }
                return crc;
            })
            .toArray();

    private RdbFile() {}

    /**
     * What a complete read of a file has found.
     *
     * @param checksum identifies the content
     * @param length number of bytes that belong to the snapshot; empty if the file does not end like one
     */
    record Content(long checksum, OptionalLong length) {}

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
        long body = Math.max(0, file.bytes() - TAIL);
        byte[] buffer = new byte[BUFFER];
        byte[] tail;
        long crc = 0;
        boolean endedEarly = false;
        try (InputStream in = file.opener().open()) {
            for (long left = body; left > 0; ) {
                int count = in.read(buffer, 0, (int) Math.min(BUFFER, left));
                if (count < 0) {
                    throw new IOException(file.label() + " ended before its " + file.bytes() + " bytes were read");
                }
                for (int i = 0; i < count; i++) {
                    crc = crc(crc, buffer[i]);
                    // Data followed by its checksum has the CRC 0, so concatenated files end with a valid checksum.
                    endedEarly |= crc == 0;
                }
                to.write(buffer, 0, count);
                left -= count;
            }
            tail = in.readNBytes(TAIL + 1);
        }
        if (body + tail.length != file.bytes()) {
            throw new IOException(file.label() + " no longer has " + file.bytes() + " bytes");
        }
        OptionalLong end = endedEarly ? OptionalLong.empty() : end(file.bytes(), tail, crc);
        check.accept(new Content(crc(crc, tail, Math.max(0, tail.length - CHECKSUM)), end));
        to.write(tail, 0, (int) (length - body));
        to.flush();
    }

    private static OptionalLong end(long size, byte[] tail, long crcBeforeTail) {
        if (endsAt(tail, tail.length, crcBeforeTail)) {
            return OptionalLong.of(size);
        }
        return endsAt(tail, tail.length - DELIMITER, crcBeforeTail) && isDelimiter(tail)
                ? OptionalLong.of(size - DELIMITER)
                : OptionalLong.empty();
    }

    /** A server with {@code rdbchecksum no} writes zeros instead of the checksum. */
    private static boolean endsAt(byte[] tail, int end, long crcBeforeTail) {
        int data = end - CHECKSUM;
        if (data < 1 || tail[data - 1] != END_OPCODE) {
            return false;
        }
        long stored = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN).getLong(data);
        return stored == 0 || stored == crc(crcBeforeTail, tail, data);
    }

    private static boolean isDelimiter(byte[] tail) {
        return new String(Arrays.copyOfRange(tail, tail.length - DELIMITER, tail.length), StandardCharsets.ISO_8859_1)
                .matches("[0-9a-f]+");
    }

    private static long crc(long start, byte[] bytes, int length) {
        long crc = start;
        for (int i = 0; i < length; i++) {
            crc = crc(crc, bytes[i]);
        }
        return crc;
    }

    private static long crc(long crc, byte next) {
        return CRC_TABLE[(int) (crc ^ next) & 0xff] ^ (crc >>> 8);
    }
}
