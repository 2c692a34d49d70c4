package io.redtier.runtime.cache;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.cache.ValueCodec.Decoded;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Applies {@code staleIfError} to the keys of one bulk read, as {@link Miss} does to one key. Not thread-safe. */
final class BulkReloads<T> {
    private final CacheSnapshot<T> snapshot;
    private final Map<String, CacheStore> stores;

    /** The stale values whose leases are to be requested next. */
    private final Map<String, Decoded<T>> requested = new HashMap<>();

    BulkReloads(CacheSnapshot<T> snapshot, Map<String, CacheStore> stores) {
        this.snapshot = snapshot;
        this.stores = stores;
    }

    /** Returns the value to serve after a request for the lease; null if there is none, or if it is to be reloaded. */
    Decoded<T> value(String key, LeaseReply reply) {
        Decoded<T> last = requested.remove(key);
        if (last != null && reply.answer() != null) {
            return reply.granted() && !stale(key).isPaused() ? null : last;
        }
        Decoded<T> found = snapshot.decodeAnyAge(stores.get(key), reply.parts());
        if (found == null || !snapshot.isStale(found.metadata()) || stale(key).isPaused()) {
            return found;
        }
        stores.put(key, stores.get(key).reloading(reply.parts()));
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
        return stores.get(key).reloads();
    }

    StaleValue<T> stale(String key) {
        return new StaleValue<>(snapshot, key);
    }

    /** Reports the loader's exception. */
    void failed(List<String> keys, Throwable failure, BulkLeases<T> leases) {
        keys.stream().filter(this::contains).forEach(key -> {
            stale(key).failed(failure);
            if (stale(key).isAnswer(failure)) {
                leases.remove(key);
            }
        });
    }

    /** Returns the stored value of a key, or throws the failure. */
    Lookup<T> lastGood(String key, RuntimeException failure) {
        Lookup<T> last =
                contains(key) && stale(key).replaces(failure) ? stale(key).read() : null;
        if (last == null) {
            throw failure;
        }
        return last;
    }
}
