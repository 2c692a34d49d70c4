package io.redtier.runtime.cache.fill;

import io.redtier.runtime.RawJson;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.format.EntryCodec;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.load.Turn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An entry that one caller has read from Redis for all that wait, and its own copy of the value. */
public record FoundValue(List<byte[]> parts, EntryCodec<?> codec, Decoded<?> decoded) {

    /** Returns a copy for another caller, who may change it; null if that caller cannot use the entry. */
    @SuppressWarnings("unchecked")
    public static <T> @Nullable Decoded<T> copy(Turn.Found turn, CacheSnapshot<T> snapshot, CacheStore store) {
        if (!(turn.value() instanceof FoundValue found)) {
            return null;
        }
        // Raw JSON is immutable.
        return found.decoded.value() instanceof RawJson && found.codec.equals(snapshot.codec())
                ? (Decoded<T>) found.decoded
                : snapshot.decodeAnyAge(store, found.parts);
    }
}
