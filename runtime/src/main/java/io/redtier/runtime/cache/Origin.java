package io.redtier.runtime.cache;

import io.redtier.runtime.CacheLoadException;
import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.load.CacheLoads;
import io.redtier.runtime.load.Turn;

/** The way from a cache to its loaders, which exists with or without a policy. Thread-safe. */
public record Origin(String cache, CacheLoads loads, CacheMeters meters, OrphanedLeases orphans) {

    static Origin of(String cache, CacheWorkers workers, CacheMeters meters) {
        CacheLoads loads = workers.loads(cache);
        meters.watch(loads);
        return new Origin(cache, loads, meters, workers.orphans());
    }

    /**
     * Returns what a caller gets instead of loading: a copy of a shared value, or a stale value after a rejection.
     *
     * @param snapshot null if the cache is not active
     * @return null if the caller needs a load of its own
     * @throws RuntimeException the rejection, or the failure of the shared load
     */
    public <T> Lookup<T> outcome(CacheSnapshot<T> snapshot, String key, Turn turn) {
        if (turn instanceof Turn.Shared shared) {
            return SharedValue.copy(snapshot, shared);
        }
        if (!(turn instanceof Turn.Failed failed)) {
            return null;
        }
        if (failed.cause() instanceof LoadRejectedException) {
            meters.count(CacheMeters.Event.REJECTED);
            Lookup<T> stale = snapshot == null ? null : snapshot.stale(key);
            if (stale != null) {
                return stale;
            }
        } else {
            meters.count(CacheMeters.Event.SHARED);
        }
        if (failed.cause() instanceof Error error) {
            throw error;
        }
        throw failed.cause() instanceof RuntimeException unchecked
                ? unchecked
                : new CacheLoadException(cache, key, (Exception) failed.cause());
    }
}
