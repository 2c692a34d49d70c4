package io.redtier.runtime.cache.bulk;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.LeaseReply;
import io.redtier.runtime.cache.fill.StaleValue;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Applies {@code staleIfError} to the keys of one bulk read, as {@code Miss} does to one key. Not thread-safe. */
final class BulkReloads<T> {
    private final CacheSnapshot<T> snapshot;
    private final Map<String, CacheStore> stores;

    /** The stale values whose leases are to be requested next. */
    private final Map<String, Decoded<T>> requested = new HashMap<>();

    private final Set<String> withoutLease = new HashSet<>();

    BulkReloads(CacheSnapshot<T> snapshot, Map<String, CacheStore> stores) {
        this.snapshot = snapshot;
        this.stores = stores;
    }

    /** Returns the value to serve after a request for the lease; null if there is none, or if it is to be reloaded. */
    @Nullable
    Decoded<T> value(String key, LeaseReply reply) {
        Decoded<T> last = requested.remove(key);
        if (last != null && reply.answer() != null) {
            return reply.granted() && !stale(key).isPaused() ? null : last;
        }
        Decoded<T> found = snapshot.decodeAnyAge(stores.get(key), reply.parts());
        if (found == null || !snapshot.isStale(found.metadata()) || stale(key).isPaused()) {
            return found;
        }
        stores.put(key, requireNonNull(stores.get(key)).reloading(reply.parts()));
        requested.put(key, found);
        return null;
    }

    /** Makes the next request find the stale value again, if another reload has failed meanwhile. */
    void cancelIfPaused(String key) {
        if (contains(key) && stale(key).isPaused()) {
            stores.put(key, snapshot.store(key));
        }
    }

    boolean contains(String key) {
        return requireNonNull(stores.get(key)).reloads();
    }

    StaleValue<T> stale(String key) {
        return new StaleValue<>(snapshot, key);
    }

    /** Reports the loader's exception. */
    void failed(List<String> keys, Throwable failure, BulkLeases<T> leases) {
        List<String> reloaded = keys.stream().filter(this::contains).toList();
        reloaded.forEach(key -> stale(key).failed(failure));
        leases.remove(
                reloaded.stream().filter(key -> stale(key).isAnswer(failure)).toList());
    }

    /** Reports that the loader has returned the values of these keys. */
    void loaded(List<String> keys) {
        keys.stream().filter(withoutLease::contains).forEach(key -> stale(key).loadedWithoutLease());
    }

    boolean isWithoutLease(String key) {
        return withoutLease.contains(key);
    }

    /** Returns the stored values to serve for keys whose leases Redis has not granted. The other stale values are to be reloaded. */
    Map<String, Lookup<T>> withoutLeases(List<String> keys) {
        Map<String, Lookup<T>> served = new HashMap<>();
        if (snapshot.policy().staleIfError() != null) {
            read(keys, key -> {}).forEach((key, entry) -> {
                if (snapshot.isStale(entry.value.metadata()) && stale(key).beginWithoutLease()) {
                    stores.put(key, snapshot.store(key).reloading(entry.parts));
                    withoutLease.add(key);
                } else {
                    served.put(key, stale(key).serve(entry.value));
                }
            });
        }
        return served;
    }

    /** Returns the stored values of all keys, or throws the failure. They may have been invalidated during the load. */
    Map<String, Lookup<T>> lastGood(List<String> keys, RuntimeException failure) {
        if (keys.isEmpty()
                || !keys.stream().allMatch(this::contains)
                || !stale(keys.get(0)).replaces(failure)) {
            throw failure;
        }
        StaleValue.expireVersion(snapshot);
        Map<String, Lookup<T>> served = new HashMap<>();
        read(keys, key -> served.computeIfAbsent(key, snapshot::stale))
                .forEach((key, entry) -> served.put(key, stale(key).serve(entry.value)));
        if (served.size() < keys.size()) {
            throw failure;
        }
        return served;
    }

    private record Entry<V>(List<byte[]> parts, Decoded<V> value) {}

    /** Reads the valid entries from the primaries, in pipelines. */
    @SuppressWarnings("unchecked")
    private Map<String, Entry<T>> read(List<String> keys, Consumer<String> onUnavailable) {
        Map<String, Entry<T>> entries = new HashMap<>();
        List<CacheStore> current = keys.stream().map(snapshot::store).toList();
        try {
            if (snapshot.generations().isAged()) {
                snapshot.generations().fetch();
            }
            snapshot.tagging().awaitRefresh();
            Object[] replies = BulkFetch.of(
                    snapshot,
                    ReadFrom.Primary,
                    current.stream().map(CacheStore::valueKey).toList());
            for (int i = 0; i < replies.length; i++) {
                if (replies[i] instanceof RedisUnavailableException) {
                    onUnavailable.accept(keys.get(i));
                    continue;
                }
                Decoded<T> value = snapshot.decodeAnyAge(current.get(i), (List<byte[]>) replies[i]);
                if (value != null) {
                    entries.put(keys.get(i), new Entry<>((List<byte[]>) replies[i], value));
                }
            }
        } catch (RedisUnavailableException e) {
            keys.stream().filter(key -> !entries.containsKey(key)).forEach(onUnavailable);
        }
        return entries;
    }
}
