package io.redtier.runtime.cache.handle;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.FetchedEntry;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.format.Unpacker;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.runtime.proxy.CacheSteps.Read;
import io.redtier.runtime.redis.KeyLength;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads several unrelated keys in one round trip, each up to a maximum length. Not thread-safe. */
final class BatchRead<T> {
    private final CacheSnapshot<T> snapshot;
    private final List<String> keys;
    private final int longest;
    private final Read<T>[] reads;
    private final List<Missing> missing = new ArrayList<>();

    /** @param longest see {@link io.redtier.runtime.proxy.CacheSteps#findAll} */
    @SuppressWarnings({"unchecked", "rawtypes"})
    BatchRead(CacheSnapshot<T> snapshot, List<String> keys, int longest) {
        this.snapshot = snapshot;
        this.keys = keys;
        this.longest = longest;
        this.reads = new Read[keys.size()];
    }

    /** What is not in the memory of this process. */
    private record Missing(int index, CacheStore store, NearCache.Mark mark) {}

    /** @param from which node is to answer */
    List<Read<T>> run(ReadFrom from) {
        if (snapshot.isHash()) {
            return Collections.nCopies(keys.size(), new Read<>(null, false));
        }
        for (int i = 0; i < reads.length; i++) {
            String key = keys.get(i);
            KeyLength.check("cache", snapshot.name(), key);
            NearCache.Entry<T> near = snapshot.nearEntry(key);
            if (near == null) {
                missing.add(new Missing(i, snapshot.store(key), snapshot.mark(key)));
            } else {
                reads[i] = new Read<>(new Found<>(near.hit().value(), Lookup.Source.NEAR_HIT, false), true);
            }
        }
        if (!missing.isEmpty()) {
            CompletableFuture<Void> tags = snapshot.tagging().refresh();
            List<Object> values = snapshot.generations()
                    .readStartsWith(
                            from,
                            missing.stream().map(one -> one.store.valueKey()).toList(),
                            longest);
            boolean checkable = tags.handle((done, failure) -> failure == null).join();
            List<FetchedEntry<T>> fetched = new ArrayList<>();
            for (int i = 0; i < values.size(); i++) {
                reads[missing.get(i).index] =
                        checkable ? read(missing.get(i), values.get(i), fetched) : new Read<>(null, false);
            }
            FetchedEntry.keepNear(snapshot, fetched);
        }
        return Arrays.asList(reads);
    }

    private Read<T> read(Missing one, Object value, List<FetchedEntry<T>> fetched) {
        if (value == null) {
            return new Read<>(null, true);
        }
        if (!(value instanceof byte[] bytes) || bytes.length >= longest) {
            return new Read<>(null, false);
        }
        Decoded<T> found;
        try {
            found = decoder(bytes).decode(one.store, List.of(bytes));
        } catch (UnpackLimit.ExceededException e) {
            return new Read<>(null, false);
        }
        if (found != null && found.value() instanceof RawJson json && json.bytes() >= longest) {
            // It was compressed. A batch of such values would not fit into the sidecar's heap.
            return new Read<>(null, false);
        }
        if (found != null) {
            fetched.add(new FetchedEntry<>(keys.get(one.index), one.store, one.mark, found));
        }
        return complete(snapshot, found);
    }

    /** Returns the result for an entry that was read whole. It is null if it counts as missing. */
    static <T> Read<T> complete(CacheSnapshot<T> snapshot, Decoded<T> found) {
        boolean absence = found != null && found.value() == null;
        return new Read<>(
                absence ? new Found<>(null, Lookup.Source.NEGATIVE_HIT, false) : StepRead.found(snapshot, found), true);
    }

    /** In a process that limits decompression, the maximum length also applies after decompression. */
    private CacheSnapshot<T> decoder(byte[] stored) {
        return snapshot.codec().unpackLimit() != null && Unpacker.isPackedString(stored)
                ? snapshot.unpacking(UnpackLimit.of(longest))
                : snapshot;
    }
}
