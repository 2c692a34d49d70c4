package io.redtier.runtime.load;

import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.runtime.load.LoadGate.Slot;
import io.redtier.runtime.load.MissState.Effect;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the {@link MissState} of each key of a cache: provides its lock, clock and slots, and delivers its effects. Futures are
 * completed outside the lock. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality")
final class KeyLoads {

    private static final long MIN_ASK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LoadGate gate;
    private final Supplier<StampedeProtection> policy;

    /** The keys that have a load, waiters or an overtaken lease. Guarded by this, like all mutable state. */
    private final Map<String, Key> keys = new HashMap<>();

    private long waiterNumber;

    KeyLoads(LoadGate gate, Supplier<StampedeProtection> policy) {
        this.gate = gate;
        this.policy = policy;
    }

    private static final class Key {
        final MissState state = new MissState();
        final Map<Waiter, Wait> waits = HashMap.newHashMap(1);

        /** The waiters whose loads are {@link Caller#setOptional optional}. */
        final Set<Waiter> optional = new HashSet<>();

        CompletableFuture<Slot> request;
        Timeout timer;
        long timerAt;
    }

    /** The wait of one caller for one key. */
    final class Wait {
        final String name;
        final Waiter waiter;
        final CompletableFuture<Turn> first = newTurn();
        private CompletableFuture<Turn> next = first;
        private Runnable onDelay;

        private Wait(String name, Waiter waiter, Runnable onDelay) {
            this.name = name;
            this.waiter = waiter;
            this.onDelay = onDelay;
        }

        private CompletableFuture<Turn> newTurn() {
            CompletableFuture<Turn> turn = new CompletableFuture<>();
            Future<?> unused = turn.exceptionally(canceled -> {
                update(events -> events.leave(this, null));
                return null;
            });
            return turn;
        }

        private Turn.Ask ask(CompletableFuture<Turn> after) {
            return new Turn.Ask() {
                @Override
                public CompletableFuture<Turn> reply(LeaseAnswer answer) {
                    update(events -> events.state(name).replied(waiter, answer, events.now));
                    return after;
                }

                @Override
                public void finish(Turn forOthers) {
                    update(events -> events.leave(Wait.this, forOthers));
                    // The caller may have been given the next load while it asked.
                    Future<?> unused = after.thenAccept(KeyLoads::decline);
                }
            };
        }
    }

    /** Events that happen together, under the lock. */
    final class Events {
        private final Map<String, Key> touched = HashMap.newHashMap(1);
        private final List<Runnable> afterUnlock = new ArrayList<>();
        private final StampedeProtection settings = policy.get();
        private long now;

        MissState state(String name) {
            return key(name).state;
        }

        private Key key(String name) {
            return touched.computeIfAbsent(name, same -> keys.computeIfAbsent(name, absent -> new Key()));
        }

        Wait join(String name, Caller caller, boolean polls, boolean bulk, Runnable onDelay) {
            caller.waitsFor(name);
            long deadline = caller.waitsSince(now) + settings.maxWait().toNanos();
            Waiter waiter = new Waiter(caller, ++waiterNumber, deadline, polls, bulk, caller.slotIn(gate) != null);
            Wait wait = new Wait(name, waiter, onDelay);
            Key key = key(name);
            key.waits.put(waiter, wait);
            if (caller.isOptional()) {
                key.optional.add(waiter);
            }
            key.state.join(waiter);
            if (waiter.nested()) {
                // A queued request could wait for the slot of the loader that waits here.
                withdraw(key);
            }
            return wait;
        }

        void leave(Wait wait, Turn forOthers) {
            if (keys.containsKey(wait.name)) {
                Key key = key(wait.name);
                key.waits.remove(wait.waiter);
                key.optional.remove(wait.waiter);
                key.state.leave(wait.waiter, forOthers);
            }
        }

        /** @param leaders the waiter of each key; null for a refresh */
        Load start(Set<String> names, Function<String, Waiter> leaders, Slot slot, LoadContext outer) {
            Load load = new Load(KeyLoads.this, names, slot, outer);
            names.forEach(name -> state(name).started(load, leaders.apply(name), load.startedAt()));
            return load;
        }

        private void settle(String name, Key key) {
            if (!key.optional.isEmpty() && !key.state.isLoading() && !gate.hasSpareSlot()) {
                Turn rejection = gate.noSpareSlot();
                key.optional.forEach(waiter -> key.state.dismiss(waiter, rejection));
            }
            MissState.Limits limits = new MissState.Limits(
                    settings.lease().toNanos(),
                    Math.max(MIN_ASK_NANOS, settings.maxWait().toNanos()),
                    gate.room());
            key.state.advance(now, limits).forEach(effect -> carryOut(key, effect));
            if (!key.state.needsSlot()) {
                withdraw(key);
            } else if (key.request == null) {
                requestSlot(name, key);
            }
            OptionalLong due = key.state.nextAdvance(now, limits);
            if (key.timer != null && (due.isEmpty() || due.getAsLong() != key.timerAt)) {
                key.timer.cancel();
                key.timer = null;
            }
            if (key.timer == null && due.isPresent()) {
                key.timerAt = due.getAsLong();
                key.timer = Timeout.after(key.timerAt - now, () -> update(events -> events.key(name)));
            }
            if (key.state.isIdle()) {
                keys.remove(name);
            }
        }

        private void carryOut(Key key, Effect effect) {
            if (effect instanceof Effect.Answer answer) {
                Wait wait = key.waits.remove(answer.waiter());
                key.optional.remove(answer.waiter());
                deliver(wait, wait.next, answer.turn());
            } else if (effect instanceof Effect.AskRedis ask) {
                Wait wait = key.waits.get(ask.waiter());
                CompletableFuture<Turn> current = wait.next;
                wait.next = wait.newTurn();
                deliver(wait, current, wait.ask(wait.next));
            } else if (effect instanceof Effect.Delay delay) {
                Wait wait = key.waits.get(delay.waiter());
                if (wait.onDelay != null) {
                    afterUnlock.add(wait.onDelay);
                    wait.onDelay = null;
                }
            }
        }

        private void deliver(Wait wait, CompletableFuture<Turn> future, Turn turn) {
            if (wait.waiter.bulk()) {
                // This only wakes the thread of the BulkWait, which must see the turns of all its keys together.
                future.complete(turn);
                return;
            }
            afterUnlock.add(() -> {
                if (!future.complete(turn)) {
                    decline(turn);
                }
            });
        }

        private void withdraw(Key key) {
            CompletableFuture<Slot> request = key.request;
            if (request != null) {
                key.request = null;
                afterUnlock.add(() -> request.cancel(false));
            }
        }

        private void requestSlot(String name, Key key) {
            CompletableFuture<Slot> request = new CompletableFuture<>();
            key.request = request;
            Slot parent = key.state.nested().stream()
                    .map(waiter -> waiter.caller().slotIn(gate))
                    .filter(Objects::nonNull)
                    // An earlier loader may have lent its slot to the loader that waits here.
                    .reduce((earlier, later) -> later.isLent() && !earlier.isLent() ? earlier : later)
                    .orElse(null);
            Future<?> unused = request.whenComplete(
                    (slot, rejection) -> update(events -> events.slotAnswered(name, request, slot, rejection)));
            afterUnlock.add(() -> gate.request(request, parent));
            if (!key.optional.isEmpty()) {
                // Another key may have taken the spare slot meanwhile.
                afterUnlock.add(() -> update(events -> events.key(name)));
            }
        }

        private void slotAnswered(String name, CompletableFuture<Slot> request, Slot slot, Throwable rejection) {
            Key key = key(name);
            boolean current = key.request == request;
            if (current) {
                key.request = null;
            }
            Waiter leader = current && slot != null ? key.state.slotGranted() : null;
            if (leader != null) {
                carryOut(
                        key,
                        new Effect.Answer(
                                leader,
                                start(
                                        Set.of(name),
                                        same -> leader,
                                        slot,
                                        leader.caller().context())));
            } else if (slot != null) {
                afterUnlock.add(slot::close);
            } else if (current) {
                key.state.rejected(new Turn.Failed(rejection));
            }
        }
    }

    private static void decline(Turn turn) {
        if (turn instanceof Load load) {
            load.decline();
        }
    }

    /** Reports events to the states of some keys, and carries out what follows from them. */
    <R> R compute(Function<Events, R> report) {
        Events events = new Events();
        R result;
        synchronized (this) {
            events.now = System.nanoTime();
            result = report.apply(events);
            events.touched.forEach(events::settle);
        }
        events.afterUnlock.forEach(Runnable::run);
        return result;
    }

    void update(Consumer<Events> report) {
        Object unused = compute(events -> {
            report.accept(events);
            return null;
        });
    }

    /** @param outcomes see {@link MissState#ended}; is called outside the lock, and only for keys that callers wait for */
    void ended(Load load, Function<String, Turn> outcomes) {
        if (load.keys().isEmpty()) {
            return;
        }
        Map<String, Turn> known = new HashMap<>();
        awaited(load.keys()).forEach(name -> known.put(name, outcomes.apply(name)));
        update(events ->
                load.keys().forEach(name -> events.state(name).ended(load, load.startedAt(), known.get(name))));
    }

    private synchronized List<String> awaited(Collection<String> names) {
        return names.stream()
                .filter(name -> keys.containsKey(name) && keys.get(name).state.needsOutcome())
                .toList();
    }

    long leaseNanos() {
        return policy.get().lease().toNanos();
    }

    synchronized int waiting() {
        return keys.values().stream().mapToInt(key -> key.state.waiting()).sum();
    }

    synchronized boolean isRunning(String name) {
        return keys.containsKey(name) && keys.get(name).state.isLoading();
    }
}
