package io.redtier.runtime.cache.format;

import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import java.time.Duration;
import java.util.List;

/**
 * A value that is ready to be stored.
 *
 * @param value the value and its metadata
 * @param parts both as they are stored
 */
public record EncodedEntry<V>(Decoded<V> value, List<byte[]> parts, Duration ttl) {

    /** Returns the number of bytes in the parts of an entry. */
    public static long size(List<byte[]> parts) {
        long size = 0;
        for (byte[] part : parts) {
            size += part.length;
        }
        return size;
    }
}
