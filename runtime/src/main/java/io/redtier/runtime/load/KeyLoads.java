package io.redtier.runtime.load;

import io.redtier.runtime.load.LoadGate.Slot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Runs one load of a key at a time, and passes its outcome to the callers whose calls began before it started. All callers of a key
 * take one place in the queue of the {@link LoadGate}. Futures are completed outside the lock. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality")
final class KeyLoads {

    private final LoadGate gate;
    private final LongSupplier leaseNanos;

    /** The keys that have a running load or waiters. Guarded by this, like their content. */
    private final Map<String, Key> keys = new HashMap<>();

    KeyLoads(LoadGate gate, LongSupplier leaseNanos) {
        this.gate = gate;
        this.leaseNanos = leaseNanos;
    }

    private static final class Key {
        final Set<Waiter> waiters = new LinkedHashSet<>();

        /** The latest load, until it ends or outlasts the lease. */
        Load running;

        /** The request for the slot of the next load. */
        CompletableFuture<Slot> request;

        /** Removes and returns some waiters. */
        List<Waiter> take(Predicate<Waiter> selected) {
            List<Waiter> taken = waiters.stream().filter(selected).toList();
            taken.forEach(waiters::remove);
            return taken;
        }
    }

    long leaseNanos() {
        return leaseNanos.getAsLong();
    }

    /** Waits for the outcome of another caller's load, or for the caller's own turn. Canceling the future ends the wait. */
    CompletableFuture<Turn> join(String name, Caller caller, Waiter.Kind kind) {
        Waiter waiter = new Waiter(caller, kind, new CompletableFuture<>());
        CompletableFuture<Slot> replaced = null;
        synchronized (this) {
            Key key = keys.computeIfAbsent(name, absent -> new Key());
            key.waiters.add(waiter);
            if (caller.slotIn(gate) != null) {
                // A queued request could wait for the slot of the loader that waits here.
                replaced = key.request;
                key.request = null;
            }
        }
        cancel(replaced);
        advance(name);
        if (!waiter.turn().isDone()) {
            Future<?> unused = waiter.turn().whenComplete((turn, canceled) -> {
                if (canceled != null) {
                    leave(name, waiter);
                }
            });
        }
        return waiter.turn();
    }

    private void leave(String name, Waiter waiter) {
        synchronized (this) {
            Key key = keys.get(name);
            if (key != null) {
                key.waiters.remove(waiter);
            }
        }
        advance(name);
    }

    synchronized int waiting() {
        return keys.values().stream().mapToInt(key -> key.waiters.size()).sum();
    }

    synchronized boolean isKnown(String name) {
        return keys.containsKey(name);
    }

    synchronized boolean isRunning(String name) {
        Key key = keys.get(name);
        return key != null && key.running != null;
    }

    /** Starts one load of those keys that have none running. */
    Load start(Collection<String> names, Slot slot, LoadContext outer) {
        Load load;
        synchronized (this) {
            Set<String> free = new LinkedHashSet<>(names);
            free.removeIf(this::isRunning);
            load = new Load(this, free, slot, outer);
            for (String name : free) {
                keys.computeIfAbsent(name, absent -> new Key()).running = load;
            }
        }
        load.keys().forEach(this::advance);
        return load;
    }

    /** Requests a slot if callers wait and no load runs, and withdraws a request that is no longer needed. */
    private void advance(String name) {
        CompletableFuture<Slot> withdrawn = null;
        CompletableFuture<Slot> request = null;
        Slot parent = null;
        Load awaited;
        List<Waiter> bulk = List.of();
        synchronized (this) {
            Key key = keys.get(name);
            if (key == null) {
                return;
            }
            if (key.running == null && key.request == null) {
                bulk = key.take(waiter -> waiter.kind() == Waiter.Kind.BULK);
            }
            awaited = key.waiters.isEmpty() ? null : key.running;
            if (key.running != null || key.waiters.isEmpty()) {
                withdrawn = key.request;
                key.request = null;
            } else if (key.request == null) {
                request = new CompletableFuture<>();
                key.request = request;
                parent = key.waiters.stream()
                        .map(waiter -> waiter.caller().slotIn(gate))
                        .filter(Objects::nonNull)
                        // An earlier loader may have lent its slot to the loader that waits here.
                        .reduce((earlier, later) -> later.isLent() && !earlier.isLent() ? earlier : later)
                        .orElse(null);
            }
            if (key.running == null && key.waiters.isEmpty()) {
                keys.remove(name);
            }
        }
        cancel(withdrawn);
        answer(bulk, Turn.Retry.READ_AGAIN);
        if (awaited != null) {
            awaited.watchLease();
        }
        if (request != null) {
            CompletableFuture<Slot> made = request;
            Future<?> unused = request.whenComplete((slot, failure) -> answered(name, made, slot, failure));
            gate.request(request, parent);
        }
    }

    private void answered(String name, CompletableFuture<Slot> request, Slot slot, Throwable rejection) {
        List<Waiter> rejected = List.of();
        Waiter leader = null;
        Load load = null;
        synchronized (this) {
            Key key = keys.get(name);
            if (key != null && key.request == request) {
                key.request = null;
                if (slot == null) {
                    rejected = key.take(waiter -> true);
                } else if (key.running == null) {
                    leader = leader(key.waiters);
                }
            }
            if (leader != null) {
                key.waiters.remove(leader);
                load = new Load(this, Set.of(name), slot, leader.caller().context());
                key.running = load;
            }
        }
        answer(rejected, new Turn.Failed(rejection));
        advance(name);
        if (leader == null && slot != null) {
            slot.close();
        } else if (leader != null && !leader.turn().complete(load)) {
            load.abandon();
        }
    }

    /** Prefers the latest holder of the lease, because only its result can be stored. */
    private static Waiter leader(Set<Waiter> waiters) {
        Waiter leader = null;
        for (Waiter waiter : waiters) {
            if (waiter.kind() == Waiter.Kind.LEASED || leader == null && waiter.kind() != Waiter.Kind.BULK) {
                leader = waiter;
            }
        }
        return leader;
    }

    /** Lets the next load start. The callers that wait get the outcome of the load that ends first. */
    void overdue(Load load) {
        synchronized (this) {
            load.keys().forEach(name -> retire(name, load));
        }
        load.keys().forEach(this::advance);
    }

    /** Lets all callers that wait for the keys of a load run their own loads. */
    void dissolve(Load load) {
        List<Waiter> waiters = new ArrayList<>();
        synchronized (this) {
            for (String name : load.keys()) {
                Key key = retire(name, load);
                waiters.addAll(key == null ? List.of() : key.take(waiter -> true));
            }
        }
        answer(waiters, Turn.Retry.ALONE);
        load.keys().forEach(this::advance);
    }

    private Key retire(String name, Load load) {
        Key key = keys.get(name);
        if (key != null && key.running == load) {
            key.running = null;
        }
        return key;
    }

    /**
     * @param results null unless the load has succeeded
     * @param failure the turn of callers that have shared two failed loads; null unless it has failed
     */
    void ended(Load load, Function<String, Turn.Shared> results, Turn failure) {
        Map<String, List<Waiter>> sharing = new HashMap<>();
        List<Waiter> rereading = new ArrayList<>();
        synchronized (this) {
            for (String name : load.keys()) {
                Key key = retire(name, load);
                if (key == null || key.waiters.isEmpty() || results == null && failure == null) {
                    continue;
                }
                sharing.put(
                        name,
                        key.take(waiter -> waiter.caller().mayShare(load)
                                && (failure == null || waiter.caller().failed())));
                if (failure == null) {
                    rereading.addAll(key.take(waiter -> waiter.kind() == Waiter.Kind.OUTWAITED));
                }
            }
        }
        sharing.forEach((name, waiters) -> {
            if (!waiters.isEmpty()) {
                answer(waiters, failure == null ? result(results, name) : failure);
            }
        });
        answer(rereading, Turn.Retry.READ_AGAIN);
        load.keys().forEach(this::advance);
    }

    private static Turn result(Function<String, Turn.Shared> results, String name) {
        try {
            return Objects.requireNonNullElse(results.apply(name), Turn.Retry.ALONE);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            // Serializing runs the application's code, and the callers must not wait for ever.
            return Turn.Retry.ALONE;
        }
    }

    private static void answer(List<Waiter> waiters, Turn turn) {
        waiters.forEach(waiter -> waiter.turn().complete(turn));
    }

    private static void cancel(CompletableFuture<Slot> request) {
        if (request != null) {
            request.cancel(false);
        }
    }
}
