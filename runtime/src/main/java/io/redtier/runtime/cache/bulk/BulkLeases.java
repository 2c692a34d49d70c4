package io.redtier.runtime.cache.bulk;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.BatchSizer;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.CacheVersion;
import io.redtier.runtime.cache.EntryEncoder;
import io.redtier.runtime.cache.LeaseReply;
import io.redtier.runtime.cache.ValueWrite;
import io.redtier.runtime.cache.fill.LeaseEnd;
import io.redtier.runtime.cache.fill.LeasedLoad;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.redis.script.Script;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes, uses and releases the leases of one bulk read, in pipelines. Not thread-safe. */
final class BulkLeases<T> {

    private static final Logger LOG = LoggerFactory.getLogger(BulkLeases.class);

    private final CacheSnapshot<T> snapshot;
    private final Map<String, CacheStore> stores;
    private final Map<String, NearCache.Mark> marks;
    private final CacheVersion version;
    private final String owner = CacheSnapshot.newOwner();
    private final Set<String> held = new HashSet<>();
    private final Set<String> stored = new HashSet<>();

    /** @param version of the cache before the read */
    BulkLeases(
            CacheSnapshot<T> snapshot,
            Map<String, CacheStore> stores,
            Map<String, NearCache.Mark> marks,
            CacheVersion version) {
        this.snapshot = snapshot;
        this.stores = stores;
        this.marks = marks;
        this.version = version;
    }

    /** Returns the reply for each key. A value that is too long for a reply is left out. */
    Map<String, LeaseReply> acquire(List<String> keys) {
        long longest = BatchSizer.MAX_BYTES / keys.size();
        List<Object> replies = run(
                CacheStore.LEASE,
                keys,
                store -> store.leaseCall(
                        owner,
                        snapshot.lease(),
                        snapshot.isExclusive(store),
                        snapshot.generations().current(),
                        keys.size() == 1 ? Long.MAX_VALUE : longest));
        Map<String, LeaseReply> byKey = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            LeaseReply reply = LeaseReply.of(replies.get(i));
            byKey.put(keys.get(i), reply);
            if (reply.granted()) {
                held.add(keys.get(i));
            } else {
                held.remove(keys.get(i));
            }
        }
        return byKey;
    }

    /** Deletes the stale values of some keys. */
    void remove(List<String> keys) {
        if (!keys.isEmpty()) {
            LeaseEnd.Remove.sendAll(
                    keys.stream().map(key -> new LeaseEnd.Remove(load(key))).toList());
        }
    }

    private LeasedLoad<T> load(String key) {
        return new LeasedLoad<>(snapshot, key, storeOf(key), owner, version, marks.get(key), ValueWrite.Kind.LOAD);
    }

    private CacheStore storeOf(String key) {
        return requireNonNull(stores.get(key));
    }

    boolean holds(String key) {
        return held.contains(key);
    }

    boolean hasStored(String key) {
        return stored.contains(key);
    }

    /** Stores the loaded values whose leases are held, and counts the load. */
    void store(Collection<String> keys, Function<String, T> values, long loadNanos) {
        List<String> storable = keys.stream()
                .filter(key -> holds(key) || storeOf(key).reloads())
                .toList();
        if (storable.isEmpty()) {
            return;
        }
        int millis = snapshot.meters().loaded(loadNanos);
        snapshot.meters().count(Event.BULK_MISS, storable.size() - 1);
        Map<String, EncodedEntry<T>> toStore = new LinkedHashMap<>();
        List<String> outdated = new ArrayList<>();
        for (String key : storable) {
            EncodedEntry<T> encoded = EntryEncoder.encodeLoaded(
                    snapshot, key, values.apply(key), version, millis, ChronoUnit.FOREVER.getDuration());
            if (encoded != null && holds(key)) {
                toStore.put(key, encoded);
            } else if (encoded == null ? storeOf(key).reloads() : load(key).removesStale(encoded)) {
                outdated.add(key);
            }
        }
        held.removeAll(toStore.keySet());
        store(toStore);
        toStore.forEach((key, encoded) -> {
            if (!hasStored(key) && load(key).removesStale(encoded)) {
                outdated.add(key);
            }
        });
        remove(outdated);
    }

    private void store(Map<String, EncodedEntry<T>> toStore) {
        try {
            for (List<String> keys : BatchSizer.split(
                    toStore.keySet(),
                    key -> EncodedEntry.size(requireNonNull(toStore.get(key)).parts()))) {
                store(keys, toStore);
            }
        } catch (RedisUnavailableException e) {
            LOG.debug("cache \"{}\" could not store loaded values", snapshot.name(), e);
            toStore.keySet().stream().filter(key -> !hasStored(key)).forEach(key -> storeOf(key)
                    .releaseLater(owner));
        }
    }

    private void store(List<String> keys, Map<String, EncodedEntry<T>> toStore) {
        BulkWrite write = new BulkWrite(snapshot.redis(), Repeat.SAFE, (key, outcome) -> {
            if (load(key).stored(requireNonNull(toStore.get(key)), outcome)) {
                stored.add(key);
                snapshot.batchSizer()
                        .record(EncodedEntry.size(
                                requireNonNull(toStore.get(key)).parts()));
            }
        });
        write.run(keys, key -> load(key).writeOf(requireNonNull(toStore.get(key))));
    }

    /** Releases the leases under which nothing was stored. */
    void release() {
        List<String> keys = List.copyOf(held);
        held.clear();
        if (keys.isEmpty()) {
            return;
        }
        try {
            LeasedLoad.uninterrupted(() -> run(CacheStore.RELEASE, keys, store -> store.releaseCall(owner)));
        } catch (RedisUnavailableException e) {
            LOG.debug("cache \"{}\" could not release its load leases, retrying", snapshot.name(), e);
        }
    }

    private List<Object> run(Script script, List<String> keys, Function<CacheStore, ScriptBatch.Call> call) {
        List<ScriptBatch.Call> calls = keys.stream().map(stores::get).map(call).toList();
        try {
            return ScriptBatch.run(snapshot.redis(), script, calls);
        } catch (RedisUnavailableException e) {
            for (int i = 0; i < keys.size(); i++) {
                // After a failed renewal, the load may still store its value.
                if (!holds(keys.get(i))) {
                    storeOf(keys.get(i)).failed(script, calls.get(i), e);
                }
            }
            throw e;
        }
    }
}
