package io.redtier.runtime.cache.bulk;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.cache.BatchSizer;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.CacheVersion;
import io.redtier.runtime.cache.Change;
import io.redtier.runtime.cache.EntryEncoder;
import io.redtier.runtime.cache.RecordedStores;
import io.redtier.runtime.cache.ValueWrite;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.redis.ScriptBatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Stores and invalidates many keys of one cache, in batches.
 *
 * @param snapshot the cache
 */
public record BulkChange<T>(CacheSnapshot<T> snapshot) {
    /** Whether all were stored. */
    public boolean putAll(Map<String, ? extends T> values) {
        Map<String, Runnable> running = new HashMap<>();
        try {
            values.keySet()
                    .forEach(key ->
                            running.computeIfAbsent(key, snapshot.pending().puts()::begin));
            return putAll(values, key -> running.getOrDefault(key, () -> {}).run());
        } finally {
            running.values().forEach(Runnable::run);
        }
    }

    private boolean putAll(Map<String, ? extends T> values, Consumer<String> ended) {
        CacheVersion version = snapshot.latestVersion();
        // All first, so that nothing has happened if one cannot be written.
        Map<String, EncodedEntry<T>> toStore = new LinkedHashMap<>();
        values.forEach((key, value) -> toStore.put(
                key,
                EntryEncoder.encode(
                        snapshot, key, value, version, snapshot.meters().lastLoadMillis())));
        List<String> unstorable = new ArrayList<>();
        toStore.forEach((key, encoded) -> {
            if (encoded == null) {
                unstorable.add(key);
            }
        });
        toStore.keySet().removeAll(unstorable);
        boolean done = delete(unstorable, Change.Kind.PUT);
        List<String> refused = new ArrayList<>();
        BulkWrite write = new BulkWrite(snapshot.redis(), (key, outcome) -> {
            if (outcome != ValueWrite.Outcome.STORED) {
                refused.add(key);
            }
        });
        for (List<String> keys : BatchSizer.split(
                toStore.keySet(),
                key -> EncodedEntry.size(requireNonNull(toStore.get(key)).parts()))) {
            done &= Change.of(snapshot, Change.Kind.PUT, keys)
                    .run(() -> write.run(keys, key -> ValueWrite.put(snapshot, key, requireNonNull(toStore.get(key)))));
            keys.forEach(ended);
        }
        toStore.forEach((key, encoded) -> RecordedStores.written(snapshot, key, encoded));
        return done && refused.isEmpty() && unstorable.stream().allMatch(key -> values.get(key) == null);
    }

    /** Whether Redis was available. */
    public boolean invalidateAll(Collection<String> all) {
        return delete(all, Change.Kind.INVALIDATION);
    }

    private boolean delete(Collection<String> all, Change.Kind kind) {
        boolean done = true;
        for (List<String> keys : BatchSizer.split(all)) {
            List<ScriptBatch.Call> calls = keys.stream()
                    .map(key -> snapshot.store(key).invalidateCall())
                    .toList();
            done &= Change.of(snapshot, kind, keys)
                    .run(() -> ScriptBatch.run(snapshot.redis(), CacheStore.INVALIDATE, calls));
        }
        return done;
    }
}
