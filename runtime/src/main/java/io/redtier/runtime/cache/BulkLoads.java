package io.redtier.runtime.cache;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.load.CacheLoads;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Turn;
import io.redtier.runtime.load.Waiter;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Gets the missing keys of one bulk read. It loads the keys that no other caller of this process is loading in one load, and then
 * waits for the others. It runs no load while it waits, so callers with common keys cannot deadlock. Not thread-safe.
 */
final class BulkLoads<T> {

    /** One call of the bulk loader. */
    interface Batch {
        /** Puts a lookup for each key into the results. */
        void load(Set<String> keys, Load load, boolean waited);
    }

    private final Origin origin;
    private final CacheLoads loads;
    private final CacheSnapshot<T> snapshot;
    private final Caller caller;
    private final Map<String, Lookup<T>> results;

    /** The keys that have no result yet. */
    private final Map<String, Caller> pending = new LinkedHashMap<>();

    private final Set<String> unshared = new HashSet<>();
    private boolean waited;

    /** @param snapshot null if the cache is not active */
    BulkLoads(Origin origin, CacheSnapshot<T> snapshot, Caller caller, Map<String, Lookup<T>> results) {
        this.origin = origin;
        this.loads = origin.loads();
        this.snapshot = snapshot;
        this.caller = caller;
        this.results = results;
    }

    void run(Collection<String> keys, Batch batch) {
        for (String key : keys) {
            pending.put(key, caller.forAnotherKey());
            if (snapshot == null || !loads.shares(key, caller)) {
                unshared.add(key);
            }
        }
        while (!pending.isEmpty()) {
            Map<String, CompletableFuture<Turn>> awaited = new LinkedHashMap<>();
            Set<String> free = new LinkedHashSet<>();
            pending.forEach((key, ofKey) -> {
                if (!unshared.contains(key) && loads.isRunning(key)) {
                    awaited.put(key, loads.join(key, ofKey, Waiter.Kind.BULK));
                } else {
                    free.add(key);
                }
            });
            try {
                if (!free.isEmpty()) {
                    load(free, batch);
                }
                awaited.forEach(this::await);
            } finally {
                awaited.values().forEach(turn -> turn.cancel(false));
            }
        }
    }

    private void load(Set<String> free, Batch batch) {
        List<String> shared =
                free.stream().filter(key -> !unshared.contains(key)).toList();
        CompletableFuture<Turn> start = loads.start(shared, caller);
        waited |= !start.isDone();
        Turn turn = loads.await(start, caller);
        if (!(turn instanceof Load load)) {
            free.forEach(key -> end(key, turn));
            return;
        }
        try {
            // Another caller may have started to load some keys meanwhile.
            free.removeIf(key -> !unshared.contains(key) && !load.keys().contains(key));
            if (!free.isEmpty()) {
                batch.load(free, load, waited);
                free.forEach(pending::remove);
                load.share(key -> SharedValue.of(snapshot, key, results.get(key).value(), false));
            }
        } catch (Throwable e) {
            load.fail(e);
            throw e;
        } finally {
            load.abandon();
        }
    }

    private void await(String key, CompletableFuture<Turn> next) {
        waited = true;
        Turn turn = loads.await(next, caller);
        if (turn instanceof Load own) {
            // The caller was interrupted, or the policy has stopped sharing. The next round loads all such keys
            // together.
            own.abandon();
            unshared.add(key);
        } else if (turn != Turn.Retry.READ_AGAIN) {
            end(key, turn);
        }
    }

    private void end(String key, Turn turn) {
        Lookup<T> outcome = origin.outcome(snapshot, key, turn);
        if (outcome == null) {
            unshared.add(key);
        } else {
            results.put(key, outcome);
            pending.remove(key);
        }
    }
}
