package io.redtier.runtime.cache;

import io.redtier.runtime.BulkCacheLoader;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.CacheStore.MissAction;
import io.redtier.runtime.cache.ValueCodec.Decoded;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.redis.Script;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.redis.ScriptValues;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads many keys of one cache and loads the missing ones under leases. It holds no lease while it polls
 * for the leases of others: callers with common keys cannot deadlock. Not thread-safe.
 */
final class BulkRead<T> {
    private static final Logger LOG = LoggerFactory.getLogger(BulkRead.class);

    private final CacheSnapshot<T> snapshot;
    private final Refresher refresher;
    private final BulkCacheLoader<? extends T> loader;
    private final String owner = CacheSnapshot.newOwner();
    private final Map<String, CacheStore> stores = new HashMap<>();
    private final Map<String, NearCache.Mark> marks = new HashMap<>();
    private final Map<String, Lookup<T>> found = new LinkedHashMap<>();
    private final Caller caller = Caller.now();

    /** The keys whose leases this caller holds. */
    private final Set<String> leased = new HashSet<>();

    private final CacheVersion version;

    BulkRead(CacheSnapshot<T> snapshot, Refresher refresher, BulkCacheLoader<? extends T> loader) {
        this.snapshot = snapshot;
        this.refresher = refresher;
        this.loader = loader;
        this.version = snapshot.latestVersion();
    }

    /** Returns a lookup for each key, in their order. */
    Map<String, Lookup<T>> getAll(List<String> keys) {
        // Keeps the order, and looks up a duplicate key once.
        keys.forEach(key -> found.put(key, snapshot.nearHit(key)));
        try {
            read();
            loadMissing();
        } catch (RedisUnavailableException e) {
            useFallback(missing(), e);
        }
        return found;
    }

    private void useFallback(List<String> keys, RedisUnavailableException e) {
        snapshot.failIfConfigured(e);
        keys.forEach(key -> found.put(key, snapshot.stale(key)));
        load(keys.stream().filter(key -> found.get(key) == null).toList(), false);
    }

    private List<String> missing() {
        return found.keySet().stream().filter(key -> found.get(key) == null).toList();
    }

    private void read() {
        List<String> asked = missing();
        asked.forEach(key -> {
            stores.put(key, snapshot.store(key));
            if (snapshot.hasNear()) {
                marks.put(key, snapshot.mark(key));
            }
        });
        if (asked.isEmpty()) {
            return;
        }
        snapshot.tagging().awaitRefresh();
        read(asked);
    }

    @SuppressWarnings("unchecked")
    private void read(List<String> asked) {
        Object[] entries = BulkFetch.of(
                snapshot, asked.stream().map(key -> stores.get(key).valueKey()).toList());
        List<String> unreachable = new ArrayList<>();
        RedisUnavailableException reason = null;
        List<FetchedEntry<T>> fetched = new ArrayList<>();
        for (int i = 0; i < entries.length; i++) {
            String key = asked.get(i);
            if (entries[i] instanceof RedisUnavailableException e) {
                unreachable.add(key);
                reason = e;
                continue;
            }
            CacheStore store = stores.get(key);
            Decoded<T> entry = snapshot.decode(store, (List<byte[]>) entries[i]);
            if (entry != null) {
                if (snapshot.hasNear()) {
                    fetched.add(new FetchedEntry<>(key, store, marks.get(key), entry));
                }
                found.put(key, snapshot.hit(entry));
                refresher.refreshIfDue(
                        snapshot, key, entry, one -> loader.loadAll(Set.of(one)).get(one));
            }
        }
        FetchedEntry.keepNear(snapshot, fetched);
        if (!unreachable.isEmpty()) {
            useFallback(unreachable, reason);
        }
    }

    /** Loads the keys for which this caller gets the lease, and polls for the others until {@code maxWait} is over. */
    private void loadMissing() {
        long deadline = System.nanoTime()
                + snapshot.policy().stampedeProtection().maxWait().toNanos();
        boolean waited = false;
        for (List<String> pending = missing(); !pending.isEmpty(); pending = missing()) {
            Map<MissAction, List<String>> answers = acquireLeases(pending);
            if (answers.containsKey(MissAction.LOAD_AND_STORE)) {
                leased.addAll(answers.get(MissAction.LOAD_AND_STORE));
                load(answers.get(MissAction.LOAD_AND_STORE), true);
            }
            if (answers.containsKey(MissAction.READ_AGAIN)) {
                read(answers.get(MissAction.READ_AGAIN));
            }
            load(answers.getOrDefault(MissAction.LOAD, List.of()), true);
            if (answers.keySet().equals(Set.of(MissAction.WAIT))) {
                if (!waited) {
                    snapshot.meters().count(Event.WAIT);
                    waited = true;
                }
                if (pending.stream()
                                .anyMatch(key -> snapshot.maxWait(key, caller).isZero())
                        || !LeasedLoad.pauseUntil(deadline)) {
                    load(missing(), true);
                }
            }
        }
    }

    /** Requests leases, and groups the keys by what to do next. Values that were stored meanwhile count as found. */
    private Map<MissAction, List<String>> acquireLeases(List<String> keys) {
        long longest = BatchSizer.MAX_BYTES / keys.size();
        List<Object> replies = run(
                CacheStore.LEASE,
                keys,
                store -> store.leaseCall(
                        owner,
                        snapshot.lease(),
                        snapshot.isExclusive(),
                        snapshot.generations().current(),
                        longest));
        Map<MissAction, List<String>> answers = new EnumMap<>(MissAction.class);
        List<FetchedEntry<T>> fetched = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            CacheStore.LeaseReply reply = CacheStore.LeaseReply.of(replies.get(i));
            Decoded<T> entry = snapshot.decode(stores.get(key), reply.parts());
            if (entry != null) {
                snapshot.meters().count(Event.STAMPEDE_AVERTED);
                fetched.add(new FetchedEntry<>(key, stores.get(key), marks.get(key), entry));
                found.put(key, snapshot.hit(entry));
            }
            answers.computeIfAbsent(reply.action(), action -> new ArrayList<>()).add(key);
        }
        FetchedEntry.keepNear(snapshot, fetched);
        return answers;
    }

    /** @param redisAnswers whether Redis is asked again after a wait */
    private void load(List<String> keys, boolean redisAnswers) {
        try {
            new BulkLoads<>(snapshot.origin(), snapshot, caller, found).run(keys, (batch, load, waited) -> {
                if (waited && redisAnswers) {
                    renewLeases(batch);
                }
                load(batch.stream().filter(key -> found.get(key) == null).toList(), load);
            });
        } finally {
            if (!leased.isEmpty()) {
                release(List.copyOf(leased));
                leased.clear();
            }
        }
    }

    private void renewLeases(Set<String> keys) {
        try {
            List<String> granted = acquireLeases(List.copyOf(keys)).getOrDefault(MissAction.LOAD_AND_STORE, List.of());
            leased.removeAll(keys);
            leased.addAll(granted);
        } catch (RedisUnavailableException e) {
            LOG.debug("cache \"{}\" could not renew its load leases", snapshot.name(), e);
        }
    }

    /** Calls the loader, and stores the values whose leases are held. */
    private void load(List<String> keys, Load load) {
        if (keys.isEmpty()) {
            return;
        }
        List<String> storable = keys.stream().filter(leased::contains).toList();
        snapshot.meters().count(Event.BYPASS, keys.size() - storable.size());
        long start = System.nanoTime();
        Map<String, T> values =
                load.call(() -> LoaderCalls.loadAll(snapshot.name(), new LinkedHashSet<>(keys), loader));
        load.freeSlot();
        values.forEach((key, value) ->
                found.put(key, new Lookup<>(value, leased.contains(key) ? Source.LOADED : Source.BYPASS)));
        if (storable.isEmpty()) {
            return;
        }
        int millis = snapshot.meters().loaded(System.nanoTime() - start);
        snapshot.meters().count(Event.BULK_MISS, storable.size() - 1);
        Map<String, EncodedEntry<T>> toStore = new LinkedHashMap<>();
        for (String key : storable) {
            EncodedEntry<T> encoded = EntryEncoder.encodeLoaded(
                    snapshot, key, values.get(key), version, millis, ChronoUnit.FOREVER.getDuration());
            if (encoded != null) {
                toStore.put(key, encoded);
            }
        }
        leased.removeAll(toStore.keySet());
        store(toStore);
    }

    private void store(Map<String, EncodedEntry<T>> toStore) {
        try {
            for (List<String> keys : BatchSizer.split(
                    toStore.keySet(), key -> EncodedEntry.size(toStore.get(key).parts()))) {
                store(keys, toStore);
            }
        } catch (RedisUnavailableException e) {
            LOG.debug("cache \"{}\" could not store loaded values", snapshot.name(), e);
        }
    }

    private void store(List<String> keys, Map<String, EncodedEntry<T>> toStore) {
        List<ScriptBatch.Call> calls = keys.stream()
                .map(key -> stores.get(key)
                        .storeCall(
                                owner,
                                toStore.get(key).parts(),
                                toStore.get(key).ttl()))
                .toList();
        List<Object> replies = ScriptBatch.run(snapshot.redis(), CacheStore.STORE, calls);
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            if (ScriptValues.isOne(replies.get(i))) {
                snapshot.batchSizer().record(EncodedEntry.size(toStore.get(key).parts()));
                snapshot.keepNear(key, marks.get(key), toStore.get(key));
            } else {
                snapshot.meters().count(Event.DISCARDED);
            }
        }
    }

    private void release(List<String> keys) {
        try {
            LeasedLoad.uninterrupted(() -> run(CacheStore.RELEASE, keys, store -> store.releaseCall(owner)));
        } catch (RedisUnavailableException e) {
            LOG.debug("cache \"{}\" could not release its load leases; they will expire", snapshot.name(), e);
        }
    }

    private List<Object> run(Script script, List<String> keys, Function<CacheStore, ScriptBatch.Call> call) {
        return ScriptBatch.run(
                snapshot.redis(),
                script,
                keys.stream().map(stores::get).map(call).toList());
    }

    /** Loads the values of a cache that is not active. */
    static <T> Map<String, Lookup<T>> bypass(Origin origin, List<String> keys, BulkCacheLoader<? extends T> loader) {
        Map<String, Lookup<T>> loaded = new LinkedHashMap<>();
        new BulkLoads<>(origin, null, Caller.now(), loaded).run(keys, (batch, load, waited) -> {
            origin.meters().count(Event.BYPASS, batch.size());
            load.call(() -> LoaderCalls.<T>loadAll(origin.cache(), new LinkedHashSet<>(batch), loader))
                    .forEach((key, value) -> loaded.put(key, new Lookup<>(value, Source.BYPASS)));
        });
        return loaded;
    }
}
