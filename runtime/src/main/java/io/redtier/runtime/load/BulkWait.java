package io.redtier.runtime.load;

import io.redtier.runtime.load.KeyLoads.Wait;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/**
 * The wait of one bulk read for all its missing keys. As soon as one key has the turn {@link Turn#ALONE}, the caller loads all
 * keys that it still lacks. For one thread.
 */
public final class BulkWait implements AutoCloseable {

    private final CacheLoads loads;
    private final KeyLoads keys;
    private final Caller caller;
    private final Runnable onDelay;
    private final Map<String, Wait> waits = new HashMap<>();
    private final Queue<Map.Entry<String, Turn>> turns = new ConcurrentLinkedQueue<>();
    private final Semaphore signal = new Semaphore(0);

    BulkWait(CacheLoads loads, KeyLoads keys, Caller caller, Runnable onDelay) {
        this.loads = loads;
        this.keys = keys;
        this.caller = caller;
        this.onDelay = onDelay;
    }

    /**
     * Joins the callers of all keys in one step, so that of equal bulk reads the same one is first everywhere.
     *
     * @param polls for each key, whether the caller expects an answer from Redis
     */
    public void join(Map<String, Boolean> polls) {
        Set<String> shared =
                polls.keySet().stream().filter(key -> loads.shares(key, caller)).collect(Collectors.toSet());
        keys.update(events -> polls.forEach((key, asks) -> {
            if (shared.contains(key)) {
                Caller ofKey = waits.containsKey(key) ? waits.get(key).waiter.caller() : caller.forAnotherKey();
                waits.put(key, events.join(key, ofKey, asks, true, onDelay));
                expect(key, waits.get(key).first);
            } else {
                expect(key, CacheLoads.unshared(asks, () -> CompletableFuture.completedFuture(Turn.ALONE)));
            }
        }));
    }

    /** Makes {@link #take} return the next turn of a key. */
    public void expect(String key, CompletableFuture<Turn> next) {
        Future<?> unused = next.thenAccept(turn -> {
            turns.add(Map.entry(key, turn));
            signal.release();
        });
    }

    /** Returns the turns that have come, by key. */
    public Map<String, Turn> take() {
        return keys.compute(events -> {
            signal.drainPermits();
            Map<String, Turn> taken = new LinkedHashMap<>();
            for (Map.Entry<String, Turn> turn = turns.poll(); turn != null; turn = turns.poll()) {
                taken.put(turn.getKey(), turn.getValue());
            }
            return taken;
        });
    }

    /** Blocks until a turn has come; false if the thread was interrupted. */
    public boolean await() {
        try {
            signal.acquire();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Ends the wait, and requests one load of the missing keys. The turn is a {@link Load} or a rejection. */
    public CompletableFuture<Turn> load(Set<String> missing) {
        keys.update(events -> waits.forEach((key, wait) -> {
            if (missing.contains(key)) {
                events.state(key).reserve(wait.waiter);
            } else {
                events.leave(wait, null);
            }
        }));
        return loads.withSlot(
                caller,
                slot -> keys.compute(events ->
                        events.start(reserved(events), key -> waits.get(key).waiter, slot, caller.context())));
    }

    /** Passes a rejection on to the callers that have waited for this load. */
    public void rejected(Turn rejection) {
        keys.update(events -> reserved(events).forEach(key -> events.state(key).rejected(rejection)));
    }

    private Set<String> reserved(KeyLoads.Events events) {
        return waits.keySet().stream()
                .filter(key -> events.state(key).isReservedBy(waits.get(key).waiter))
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        keys.update(events -> waits.values().forEach(wait -> events.leave(wait, null)));
    }
}
