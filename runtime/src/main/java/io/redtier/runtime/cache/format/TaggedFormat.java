package io.redtier.runtime.cache.format;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.document.CacheEntry.Storage;
import io.redtier.runtime.tag.EntryTags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds tags to the entries of any codec, as format 3 of cached values (dev/stored-formats.md). The stamp has a negative generation,
 * so readers that do not know tags treat the entry as outdated. The tags follow the String, or the stamp's field in a Hash.
 * Pure functions.
 */
public final class TaggedFormat {
    /** A space that ends a JSON number, the position, and the number of tags. */
    private static final int FIXED_LENGTH = 1 + Double.BYTES + Short.BYTES;

    private TaggedFormat() {}

    /** As {@link EntryCodec#encode}, with the tags of the metadata if it has any. */
    public static <T> @Nullable List<byte[]> encode(
            EntryCodec<T> codec, @Nullable T value, EntryMetadata metadata, Storage storage) throws IOException {
        EntryTags tags = metadata.tags();
        List<byte[]> plain = codec.encode(value, tags == null ? metadata : inverted(metadata, null), storage);
        if (tags == null || plain == null) {
            return plain;
        }
        int index = headIndex(plain);
        ByteBuffer head = ByteBuffer.allocate(plain.get(index).length + length(tags))
                .put(plain.get(index))
                .put((byte) ' ');
        for (long hash : tags.hashes()) {
            head.putLong(hash);
        }
        // A double, which the Lua scripts can read.
        head.putDouble((double) tags.position()).putShort((short) tags.hashes().length);
        return replaced(plain, index, head.array());
    }

    /** Returns how many bytes the tags add to an entry. */
    public static int length(@Nullable EntryTags tags) {
        return tags == null ? 0 : FIXED_LENGTH + Long.BYTES * tags.hashes().length;
    }

    /** As {@link EntryCodec#decode}, for entries with or without tags. */
    public static <T> @Nullable Decoded<T> decode(EntryCodec<T> codec, List<byte[]> parts) throws IOException {
        int index = headIndex(parts);
        if (index < 0 || !hasTags(parts.get(index))) {
            return codec.decode(parts);
        }
        Decoded<byte[]> head = split(parts.get(index));
        Decoded<T> decoded = codec.decode(replaced(parts, index, requireNonNull(head.value())));
        return decoded == null ? null : new Decoded<>(decoded.value(), head.metadata());
    }

    /** Returns a String, or the stamp's field of a Hash, without its tags, and its metadata with them. */
    public static Decoded<byte[]> split(byte[] head) throws IOException {
        if (!hasTags(head)) {
            return new Decoded<>(head, isStamped(head) ? EntryMetadata.read(head) : EntryMetadata.NONE);
        }
        ByteBuffer bytes = ByteBuffer.wrap(head);
        int count = Short.toUnsignedInt(bytes.getShort(head.length - Short.BYTES));
        int end = head.length - FIXED_LENGTH - Long.BYTES * count;
        if (end < EntryMetadata.LENGTH || head[end] != ' ') {
            throw new IOException("the tags of the entry are truncated");
        }
        long[] hashes = new long[count];
        bytes.position(end + 1);
        for (int i = 0; i < count; i++) {
            hashes[i] = bytes.getLong();
        }
        EntryTags tags = new EntryTags(hashes, (long) bytes.getDouble());
        return new Decoded<>(Arrays.copyOf(head, end), inverted(EntryMetadata.read(head), tags));
    }

    private static boolean hasTags(byte[] head) {
        // The first byte of the generation holds its sign.
        return isStamped(head) && head[1] < 0;
    }

    public static boolean isStamped(byte[] head) {
        return EntryMetadata.isAtStartOf(head) || EntryMetadata.isAtStartOfLabeled(head);
    }

    private static EntryMetadata inverted(EntryMetadata metadata, @Nullable EntryTags tags) {
        return new EntryMetadata(-1 - metadata.generation(), metadata.expiresAt(), metadata.loadMillis(), tags);
    }

    /** Returns the index of the part that begins with the stamp, or -1. */
    public static int headIndex(List<byte[]> parts) {
        if (parts.size() == 1) {
            return 0;
        }
        for (int i = 0; i + 1 < parts.size(); i += 2) {
            if (Arrays.equals(parts.get(i), HashFields.METADATA)) {
                return i + 1;
            }
        }
        return -1;
    }

    private static List<byte[]> replaced(List<byte[]> parts, int index, byte[] part) {
        if (parts.size() == 1) {
            return List.of(part);
        }
        List<byte[]> copy = new ArrayList<>(parts);
        copy.set(index, part);
        return copy;
    }
}
