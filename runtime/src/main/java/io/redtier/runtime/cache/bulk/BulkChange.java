package io.redtier.runtime.cache.bulk;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.cache.BatchSizer;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.CacheVersion;
import io.redtier.runtime.cache.Change;
import io.redtier.runtime.cache.EntryDeletion;
import io.redtier.runtime.cache.EntryEncoder;
import io.redtier.runtime.cache.RecordedStores;
import io.redtier.runtime.cache.StepWrite;
import io.redtier.runtime.cache.ValueWrite;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.redis.RedisConnection.Repeat;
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
 * @param repeat   with {@code PATIENT}, each batch waits through a switchover, and throws if Redis stays unavailable
 */
public record BulkChange<T>(CacheSnapshot<T> snapshot, Repeat repeat) {
    /** @param skipped the keys whose values the policy or Redis has refused */
    private record Result(boolean available, List<String> skipped, boolean atMaxmemory) {}

    public BulkChange(CacheSnapshot<T> snapshot) {
        this(snapshot, Repeat.SAFE);
    }

    /** Whether all were stored. */
    public boolean putAll(Map<String, ? extends T> values) {
        Result result = store(values);
        return result.available() && result.skipped().isEmpty();
    }

    /** As {@link #putAll}, but returns the keys that were not stored, and throws at {@code maxmemory}. */
    public List<String> overwriteAll(Map<String, ? extends T> values) {
        Result result = store(values);
        if (result.atMaxmemory()) {
            throw StepWrite.atMaxmemory(snapshot);
        }
        return result.skipped();
    }

    private Result store(Map<String, ? extends T> values) {
        Map<String, Runnable> running = new HashMap<>();
        try {
            values.keySet()
                    .forEach(key ->
                            running.computeIfAbsent(key, snapshot.pending().puts()::begin));
            return store(values, key -> running.getOrDefault(key, () -> {}).run());
        } finally {
            running.values().forEach(Runnable::run);
        }
    }

    private Result store(Map<String, ? extends T> values, Consumer<String> ended) {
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
        unstorable.forEach(toStore::remove);
        boolean done = delete(unstorable, Change.Kind.PUT);
        List<String> refused = new ArrayList<>();
        BulkWrite write = new BulkWrite(snapshot.redis(), repeat, (key, outcome) -> {
            if (outcome != ValueWrite.Outcome.STORED) {
                refused.add(key);
            }
        });
        boolean atMaxmemory = false;
        for (List<String> keys : BatchSizer.split(
                toStore.keySet(),
                key -> EncodedEntry.size(requireNonNull(toStore.get(key)).parts()))) {
            List<ValueWrite> writes = new ArrayList<>(keys.size());
            done &= run(
                    Change.Kind.PUT,
                    keys,
                    () -> write.run(keys, key -> {
                        writes.add(ValueWrite.put(snapshot, key, requireNonNull(toStore.get(key))));
                        return writes.getLast();
                    }));
            atMaxmemory |= writes.stream().anyMatch(ValueWrite::wasAtMaxmemory);
            keys.forEach(ended);
        }
        toStore.forEach((key, encoded) -> RecordedStores.written(snapshot, key, encoded));
        unstorable.stream().filter(key -> values.get(key) != null).forEach(refused::add);
        return new Result(done, refused, atMaxmemory);
    }

    /** Whether Redis was available. */
    public boolean invalidateAll(Collection<String> all) {
        return delete(all, Change.Kind.INVALIDATION);
    }

    /** Whether Redis was available. */
    public boolean delete(Collection<String> all, Change.Kind kind) {
        boolean done = true;
        for (List<String> keys : BatchSizer.split(all)) {
            List<CacheStore> entries = keys.stream().map(snapshot::store).toList();
            done &= run(kind, keys, () -> EntryDeletion.invalidateAll(entries, repeat));
        }
        return done;
    }

    private boolean run(Change.Kind kind, List<String> keys, Runnable call) {
        boolean done = Change.of(snapshot, kind, keys).run(call);
        if (!done && repeat == Repeat.PATIENT) {
            throw StepWrite.notReplaced(snapshot);
        }
        return done;
    }
}
