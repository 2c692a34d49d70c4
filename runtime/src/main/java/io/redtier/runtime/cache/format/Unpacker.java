package io.redtier.runtime.cache.format;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Decompresses the parts of one entry, which share an {@link UnpackLimit}. Not thread-safe. */
public final class Unpacker {
    /** Has no state, so all threads share it. */
    static final Unpacker UNLIMITED = new Unpacker(0, -1);

    private static final int MAX_BYTES = 1 << 30;
    private static final int BUFFER_BYTES = 8 << 10;

    private final long declared;
    private final int granted;
    private int used;

    private Unpacker(long declared, int granted) {
        this.declared = declared;
        this.granted = granted;
    }

    /**
     * Returns the unpacker for a String, or for the fields and values of a Hash.
     *
     * @param limit null for no limit
     */
    static Unpacker of(List<byte[]> parts, @Nullable UnpackLimit limit) {
        if (limit == null) {
            return UNLIMITED;
        }
        long declared = -1;
        for (int i = parts.size() == 1 ? 0 : 1; i < parts.size(); i += 2) {
            if (parts.size() == 1 ? isPackedString(parts.get(i)) : Compression.isPacked(parts.get(i))) {
                declared = Math.max(0, declared) + declaredSize(parts.get(i));
            }
        }
        return declared < 0 ? UNLIMITED : new Unpacker(declared, (int) Math.min(MAX_BYTES, limit.grant(declared)));
    }

    /** Returns whether a String is compressed, with or without metadata in front. */
    public static boolean isPackedString(byte[] stored) {
        return Compression.isPacked(stored, EntryMetadata.isAtStartOf(stored) ? EntryMetadata.LENGTH : 0);
    }

    /** Gzip data ends with its original size. */
    private static long declaredSize(byte[] stored) {
        return stored.length < Integer.BYTES
                ? 0
                : Integer.toUnsignedLong(
                        ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN).getInt(stored.length - Integer.BYTES));
    }

    /**
     * As {@link Compression#unpack(byte[], int)}.
     *
     * @throws UnpackLimit.ExceededException if the parts so far exceed the limit
     */
    byte[] unpack(byte[] stored, int start) throws IOException {
        if (granted < 0 || !Compression.isPacked(stored, start)) {
            return Compression.unpack(stored, start);
        }
        int room = granted - used;
        try (GZIPInputStream gzip =
                new GZIPInputStream(new ByteArrayInputStream(stored, start, stored.length - start), BUFFER_BYTES)) {
            byte[] plain = new byte[(int) Math.min(declaredSize(stored), room)];
            int length = gzip.readNBytes(plain, 0, plain.length);
            // Data that consists of several gzip members states only the size of the last member.
            byte[] rest = gzip.readNBytes(room - length);
            if (gzip.read() >= 0) {
                throw new UnpackLimit.ExceededException(Math.max(declared, granted + 1L));
            }
            if (length + rest.length != plain.length) {
                plain = Arrays.copyOf(plain, length + rest.length);
                System.arraycopy(rest, 0, plain, length, rest.length);
            }
            used += plain.length;
            return plain;
        }
    }
}
