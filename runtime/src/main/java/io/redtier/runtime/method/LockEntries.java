package io.redtier.runtime.method;

import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.lock.Deadlocks;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets calls enter a lock without blocking a thread, and bounds their waits. Thread-safe. */
final class LockEntries {
    private final Redtier redtier;

    LockEntries(Redtier redtier) {
        this.redtier = redtier;
    }

    /** @param callers the locks of the methods that wait for this call */
    SharedLock.Call enter(HeldLocks.Name name, CallerTransactions transactions, List<HeldLocks.Name> callers) {
        AsyncOperations operations = redtier.internals().operations();
        SharedLock.Call call = transactions.lock(name, operations).enter(() -> acquire(name));
        CompletableFuture<LockHandle> entered = call.entered();
        if (entered.isDone() || transactions.open().isEmpty()) {
            return call;
        }
        if (!call.hasTurn()) {
            limitWaitForTurn(call, name, operations);
        }
        redtier.internals().deadlocks().watch(entered, key(name), () -> held(name, transactions, callers));
        return call;
    }

    private CompletableFuture<LockHandle> acquire(HeldLocks.Name name) {
        return redtier.asyncLock(name.lock()).acquire(name.key()).toCompletableFuture();
    }

    private void limitWaitForTurn(SharedLock.Call call, HeldLocks.Name name, AsyncOperations operations) {
        Duration maxWait = redtier.document()
                .map(document -> document.locks().get(name.lock()))
                .map(LockEntry::maxWait)
                .orElse(Duration.ZERO);
        Future<?> timer = operations.after(maxWait, () -> {
            if (!call.hasTurn()) {
                call.entered().completeExceptionally(new LockNotAcquiredException(name.lock(), name.key()));
            }
        });
        // As an operation, the wait also ends when the Redtier instance is closed.
        Future<?> unused = operations.run(call::entered).whenComplete((held, failure) -> {
            if (timer != null) {
                timer.cancel(false);
            }
            if (failure != null) {
                call.entered().completeExceptionally(failure);
            }
        });
    }

    private Set<Deadlocks.Key> held(
            HeldLocks.Name wanted, CallerTransactions transactions, List<HeldLocks.Name> callers) {
        List<HeldLocks.Name> held = Stream.concat(
                        callers.stream(), transactions.open().stream().flatMap(open -> open.heldNames().stream()))
                .toList();
        // A call that waits for its turn within the transaction waits for no other owner.
        return held.contains(wanted)
                ? Set.of()
                : held.stream()
                        .filter(name -> name.owner().equals(redtier))
                        .map(LockEntries::key)
                        .collect(Collectors.toSet());
    }

    private static Deadlocks.Key key(HeldLocks.Name name) {
        return new Deadlocks.Key(name.lock(), name.key());
    }
}
