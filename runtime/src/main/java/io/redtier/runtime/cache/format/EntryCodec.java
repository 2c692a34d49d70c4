package io.redtier.runtime.cache.format;

import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.document.CacheEntry.Storage;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts between cached values and what Redis stores for them. */
public interface EntryCodec<T> {
    /** Returns the String as one part, or the fields and values of a Hash in turn; null if nothing is to be stored. */
    @Nullable
    List<byte[]> encode(@Nullable T value, EntryMetadata metadata, Storage storage) throws IOException;

    /** Decodes an entry; null if there are no parts. */
    @Nullable
    Decoded<T> decode(List<byte[]> parts) throws IOException;

    /** Returns a codec whose {@link #decode} decompresses within another limit; null stands for no limit. */
    default EntryCodec<T> unpacking(@Nullable UnpackLimit limit) {
        return this;
    }

    /** Returns the limit of decompression, or null. */
    default @Nullable UnpackLimit unpackLimit() {
        return null;
    }

    /** Returns the most stored bytes that this process can fetch for an entry of this size. */
    default long grant(long storedBytes) {
        UnpackLimit limit = unpackLimit();
        return limit == null ? Long.MAX_VALUE : limit.grant(storedBytes);
    }

    /** Returns whether a value says that there is no such thing, so that {@code negativeTtl} applies. */
    default boolean isAbsence(@Nullable T value) {
        return value == null;
    }

    /** Returns the tags that a value carries itself. */
    default Collection<String> tags(@Nullable T value) {
        return List.of();
    }

    /** Returns the TTL that a value carries itself, or null. */
    default @Nullable Duration ttl(@Nullable T value) {
        return null;
    }
}
