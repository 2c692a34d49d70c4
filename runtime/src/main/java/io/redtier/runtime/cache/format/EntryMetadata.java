package io.redtier.runtime.cache.format;

import io.redtier.runtime.tag.EntryTags;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Metadata of a cached value. It is stored in front of the value, so that a hit stays one read.
 *
 * @param generation of the cache when the load began, see {@code Generations}
 * @param expiresAt  ms since 1970 by the clock of the writer; 0: not needed
 * @param loadMillis duration of the load; negative for a value with its own TTL, see {@code EarlyRefresh.timing}
 * @param tags       null in a cache without tags; stored after the value, see {@link TaggedFormat}
 */
public record EntryMetadata(
        long generation,
        long expiresAt,
        int loadMillis,
        @Nullable EntryTags tags) {
    /** Of a value that was stored without metadata. */
    public static final EntryMetadata NONE = new EntryMetadata(0, 0, 0);

    public static final int LENGTH = 1 + Double.BYTES + Long.BYTES + Integer.BYTES;
    /** First byte; neither JSON nor gzip starts with it. */
    private static final byte MARK = 1;
    /** First byte of an entry that only readers of labels may use, see {@link LabeledCodec}. */
    private static final byte LABELED_MARK = 2;

    /** With the bits 10 at its top, {@code loadMillis} holds the value's TTL in its lowest 29 bits. */
    private static final int HAS_TTL = 0b10 << 30;

    /** Set if that TTL is in seconds, because it is too long for ms. */
    private static final int COARSE_BIT = 1 << 29;

    public EntryMetadata(long generation, long expiresAt, int loadMillis) {
        this(generation, expiresAt, loadMillis, null);
    }

    /** Returns metadata that tell the age of a value. */
    public static EntryMetadata dated(long generation, long now, long ttlMillis, @Nullable EntryTags tags) {
        int ttl = (int) (ttlMillis < COARSE_BIT ? ttlMillis : COARSE_BIT | Math.min(ttlMillis / 1000, COARSE_BIT - 1));
        return new EntryMetadata(generation, now + millis(ttl), HAS_TTL | ttl, tags);
    }

    private static long millis(int ttl) {
        return (ttl & (COARSE_BIT - 1)) * ((ttl & COARSE_BIT) == 0 ? 1L : 1000L);
    }

    /** Returns for how many more ms a value is fresh; 0 if it is stale, or if its age is unknown. */
    public long freshMillis(long freshFor, long now) {
        return (loadMillis & (0b11 << 30)) == HAS_TTL
                ? Math.max(0, expiresAt - millis(loadMillis) + freshFor - now)
                : 0;
    }

    public static boolean isAtStartOf(byte[] stored) {
        return stored.length >= LENGTH && stored[0] == MARK;
    }

    static boolean isAtStartOfLabeled(byte[] stored) {
        return stored.length >= LENGTH && stored[0] == LABELED_MARK;
    }

    /** Puts the metadata in front of an entry that only readers of labels may use. */
    byte[] beforeLabeled(byte[] entry) {
        byte[] stored = before(entry);
        stored[0] = LABELED_MARK;
        return stored;
    }

    public static EntryMetadata read(byte[] stored) {
        ByteBuffer bytes = ByteBuffer.wrap(stored, 1, LENGTH - 1);
        return new EntryMetadata((long) bytes.getDouble(), bytes.getLong(), bytes.getInt());
    }

    /** Puts the metadata in front of a value. */
    byte[] before(byte[] value) {
        return ByteBuffer.allocate(LENGTH + value.length)
                .put(MARK)
                // A double, which the Lua scripts can read.
                .putDouble(generation)
                .putLong(expiresAt)
                .putInt(loadMillis)
                .put(value)
                .array();
    }
}
