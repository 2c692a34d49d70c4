package io.redtier.runtime.cache.format;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Compresses JSON with gzip above a size. Compressed values are recognized by the first byte of gzip, which no JSON
 * text starts with, so that both can be read under any policy. Pure functions.
 */
final class Compression {
    private static final byte GZIP = 0x1f;

    private Compression() {}

    /** @param above compress what is longer, in bytes; null: nothing */
    static byte[] pack(byte[] plain, @Nullable Long above) throws IOException {
        if (above == null || plain.length <= above) {
            return plain;
        }
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
            gzip.write(plain);
        }
        return compressed.toByteArray();
    }

    /** Returns whether a stored value is compressed. */
    static boolean isPacked(byte[] stored) {
        return isPacked(stored, 0);
    }

    /** Returns whether the value that is stored from {@code start} on is compressed. */
    static boolean isPacked(byte[] stored, int start) {
        return start < stored.length && stored[start] == GZIP;
    }

    /** What was packed and stored from {@code start} on. */
    static byte[] unpack(byte[] stored, int start) throws IOException {
        return unpack(stored, start, Integer.MAX_VALUE);
    }

    /** As {@link #unpack(byte[], int)}, and fails if decompression gives more than {@code maxBytes}. */
    static byte[] unpack(byte[] stored, int start, int maxBytes) throws IOException {
        if (isPacked(stored, start)) {
            try (GZIPInputStream gzip =
                    new GZIPInputStream(new ByteArrayInputStream(stored, start, stored.length - start))) {
                byte[] plain = gzip.readNBytes(Math.max(0, maxBytes));
                if (gzip.read() >= 0) {
                    throw new IOException("the value is larger than " + maxBytes + " bytes after decompression");
                }
                return plain;
            }
        }
        return start == 0 ? stored : Arrays.copyOfRange(stored, start, stored.length);
    }
}
