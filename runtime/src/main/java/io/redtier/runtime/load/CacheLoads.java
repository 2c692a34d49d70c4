package io.redtier.runtime.load;

import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.load.LoadGate.Slot;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * Decides when the loads of one cache run in this process. Every path that loads a value gets a {@link Load} here. The futures
 * complete in the thread that ends another load, or in a timer thread, so their callbacks must not block. Thread-safe.
 */
public final class CacheLoads {

    private static final Duration LEASE_WITHOUT_POLICY = Duration.ofSeconds(10);
    private static final long BACKGROUND_PAUSE_MILLIS = 50;

    private final String cache;
    private final Supplier<CacheEntry> policy;
    private final LoadGate gate;
    private final KeyLoads keys;

    /** @param policy gives the cache's current policy; null if there is none */
    public CacheLoads(String cache, Supplier<CacheEntry> policy) {
        this.cache = cache;
        this.policy = policy;
        this.gate = new LoadGate(cache, () -> {
            CacheEntry current = policy.get();
            return current == null ? null : current.loadLimit();
        });
        this.keys = new KeyLoads(gate, () -> {
            CacheEntry current = policy.get();
            return (current == null
                            ? LEASE_WITHOUT_POLICY
                            : current.stampedeProtection().lease())
                    .toNanos();
        });
    }

    /** Returns whether the policy has a {@code loadLimit}. */
    public boolean isLimited() {
        CacheEntry current = policy.get();
        return current != null && current.loadLimit() != null;
    }

    /** Returns whether a caller shares the loads of a key. A loader that reads its own key cannot wait for itself. */
    public boolean shares(String key, Caller caller) {
        CacheEntry current = policy.get();
        return current != null
                && current.stampedeProtection().mode() == CacheEntry.StampedeProtection.Mode.Lock
                && !caller.isLoading(gate, key);
    }

    /** Waits for the outcome of another caller's load, or for the caller's own turn. Canceling the future ends the wait. */
    public CompletableFuture<Turn> join(String key, Caller caller, Waiter.Kind kind) {
        return shares(key, caller) ? keys.join(key, caller, kind) : alone(caller);
    }

    /** Waits for a load that is not shared. The turn is a {@link Load} or a rejection. */
    public CompletableFuture<Turn> alone(Caller caller) {
        return start(Set.of(), caller);
    }

    /** As {@link #alone}, for one load of all those keys that have none running when the slot is granted. */
    public CompletableFuture<Turn> start(Collection<String> names, Caller caller) {
        CompletableFuture<Turn> turn = new CompletableFuture<>();
        CompletableFuture<Slot> request = new CompletableFuture<>();
        Future<?> unused = request.whenComplete((slot, rejection) -> {
            Turn outcome = slot == null ? new Turn.Failed(rejection) : keys.start(names, slot, caller.context());
            if (!turn.complete(outcome) && outcome instanceof Load load) {
                load.abandon();
            }
        });
        gate.request(request, caller.slotIn(gate));
        if (!turn.isDone()) {
            Future<?> unusedCancel = turn.whenComplete((outcome, canceled) -> request.cancel(false));
        }
        return turn;
    }

    /**
     * Returns whether a loader should not wait for a key's lease in Redis: its holder may be a caller of this process that waits
     * for the loader's slot.
     */
    public boolean mayBlockHolder(String key, Caller caller) {
        return caller.slotIn(gate) != null && isLimited() && keys.isKnown(key);
    }

    /** Applies a changed policy to the loads that wait. */
    public void policyChanged() {
        gate.limitChanged();
    }

    /** Returns whether a shared load of a key runs. */
    public boolean isRunning(String key) {
        return keys.isRunning(key);
    }

    /** Starts a refresh; null if the key is being loaded, or if callers need the slots. */
    public Load tryRefresh(String key) {
        Slot slot = gate.tryBackground();
        if (slot == null) {
            return null;
        }
        Load load = keys.start(Set.of(key), slot, null);
        if (load.keys().isEmpty()) {
            load.abandon();
            return null;
        }
        return load;
    }

    /** Waits until callers leave a slot for a warm-up. */
    public Load awaitIdle() throws InterruptedException {
        Slot slot = gate.tryBackground();
        while (slot == null) {
            Thread.sleep(BACKGROUND_PAUSE_MILLIS);
            slot = gate.tryBackground();
        }
        return keys.start(Set.of(), slot, null);
    }

    /** Blocks until a turn comes. An interrupted caller stops waiting: it gets a load of its own, or a rejection. */
    public Turn await(CompletableFuture<Turn> turn, Caller caller) {
        try {
            return turn.get();
        } catch (ExecutionException e) {
            return new Turn.Failed(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            if (!turn.cancel(false)) {
                return turn.join();
            }
            CompletableFuture<Turn> own = alone(caller);
            return isLimited() && own.cancel(false)
                    ? new Turn.Failed(new LoadRejectedException(cache, "the caller was interrupted while it waited"))
                    : own.join();
        }
    }

    /** Returns the number of loads in flight. */
    public int running() {
        return gate.running();
    }

    /** Returns the number of reads that wait for a shared load. */
    public int waiting() {
        return keys.waiting();
    }

    /** Returns the number of loads that wait because of the {@code loadLimit}. */
    public int queued() {
        return gate.queued();
    }
}
