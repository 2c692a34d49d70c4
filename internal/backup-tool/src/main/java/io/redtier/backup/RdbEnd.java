package io.redtier.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Finds where the snapshot in a file can end, without parsing it. Only zeros may follow a snapshot, as in an Azure page
 * blob. Not thread-safe.
 */
final class RdbEnd {
    static final int CHECKSUM = 8;

    private static final int FIRST_VERSION_WITH_CHECKSUM = 5;
    private static final int END_OPCODE = 0xff;

    /** The CRC-64 of Redis: the Jones polynomial, reflected. */
    private static final long[] CRC_TABLE = LongStream.range(0, 256)
            .map(crc -> {
                for (int bit = 0; bit < 8; bit++) {
                    crc = (crc >>> 1) ^ ((crc & 1) == 0 ? 0 : 0x95ac9329ac4bc9b5L);
                }
                return crc;
            })
            .toArray();

    private final RdbHeader header = new RdbHeader();
    /** The positions after an end opcode and a matching checksum, in ascending order. */
    private final List<Long> checkedEnds = new ArrayList<>();

    private long size;
    private long crc;
    private long lastEightBytes;
    private long storedChecksum;
    private long sizeWithoutZeros;
    private boolean endsWithOpcode;

    void add(byte[] bytes, int offset, int length) {
        header.add(bytes, offset, length);
        for (int i = 0; i < length; i++) {
            int next = bytes[offset + i] & 0xff;
            crc = CRC_TABLE[(int) (crc ^ next) & 0xff] ^ (crc >>> 8);
            // Data followed by its checksum has the CRC 0. Only the first few matches are needed.
            if (crc == 0 && lastEightBytes >>> 56 == END_OPCODE && checkedEnds.size() <= 2 * CHECKSUM) {
                checkedEnds.add(size + i + 1);
                storedChecksum = Long.reverseBytes(lastEightBytes << 8 | next);
            }
            lastEightBytes = lastEightBytes << 8 | next;
        }
        for (int i = length - 1; i >= 0; i--) {
            if (bytes[offset + i] != 0) {
                sizeWithoutZeros = size + i + 1;
                endsWithOpcode = (bytes[offset + i] & 0xff) == END_OPCODE;
                break;
            }
        }
        size += length;
    }

    /** Returns the CRC of all bytes so far. */
    long crc() {
        return crc;
    }

    /** Returns the last checksum that matched the data before it, or 0. */
    long storedChecksum() {
        return storedChecksum;
    }

    /**
     * Returns the possible lengths of the snapshot in ascending order, and none if other data follows it. There can be
     * several, because a checksum can contain the end opcode, and can end with zeros.
     */
    List<Long> lengths() {
        if (header.version() < FIRST_VERSION_WITH_CHECKSUM) {
            return endsWithOpcode ? List.of(sizeWithoutZeros) : List.of();
        }
        if (!checkedEnds.isEmpty() && checkedEnds.get(0) < sizeWithoutZeros) {
            return List.of();
        }
        List<Long> lengths = new ArrayList<>(checkedEnds);
        // A server with "rdbchecksum no" writes zeros instead of the checksum.
        long unchecked = sizeWithoutZeros + CHECKSUM;
        if (endsWithOpcode && unchecked <= size && !lengths.contains(unchecked)) {
            lengths.add(unchecked);
        }
        return List.copyOf(lengths);
    }
}
