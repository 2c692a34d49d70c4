package io.redtier.runtime.cache;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.format.EntryCodec;
import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.context.CapturedContext;
import io.redtier.runtime.document.CacheEntry.Storage;
import io.redtier.runtime.load.Turn;
import java.io.IOException;
import java.util.List;

/** A loaded value in its stored form, from which each caller that shares the load gets its own copy. Thread-safe. */
public final class SharedValue {

    private static final Storage WHOLE = new Storage(Storage.Format.Json, Long.MAX_VALUE, null);

    private final List<byte[]> parts;

    /** Raw JSON is immutable, so its readers share one copy. */
    private volatile RawCopy raw;

    private record RawCopy(EntryCodec<?> codec, Decoded<?> value) {}

    private SharedValue(List<byte[]> parts) {
        this.parts = parts;
    }

    /** Returns null if a copy would differ from the value, if its TTL says that it is for one use, or if its load lacked the caller's context. */
    public static <T> Turn.Shared of(CacheSnapshot<T> snapshot, String key, T value, boolean cached) {
        if (CapturedContext.isLost() || EntryEncoder.expiresImmediately(snapshot, key, value)) {
            return null;
        }
        try {
            List<byte[]> parts = snapshot.codec().encode(value, EntryMetadata.NONE, WHOLE);
            return parts == null ? null : new Turn.Shared(new SharedValue(parts), cached);
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns and counts a caller's copy; null if the caller cannot read the value. */
    static <T> Lookup<T> copy(CacheSnapshot<T> snapshot, Turn.Shared shared) {
        Decoded<T> copy = shared.value() instanceof SharedValue value ? value.decode(snapshot.codec()) : null;
        if (copy == null) {
            return null;
        }
        if (shared.cached()) {
            return snapshot.averted(copy);
        }
        snapshot.meters().count(Event.SHARED);
        return new Lookup<>(copy.value(), Lookup.Source.BYPASS);
    }

    @SuppressWarnings("unchecked")
    private <T> Decoded<T> decode(EntryCodec<T> codec) {
        RawCopy known = raw;
        if (known != null && known.codec().equals(codec)) {
            return (Decoded<T>) known.value();
        }
        try {
            Decoded<T> copy = codec.decode(parts);
            if (copy.value() instanceof RawJson) {
                raw = new RawCopy(codec, copy);
            }
            return copy;
        } catch (IOException e) {
            return null;
        }
    }
}
