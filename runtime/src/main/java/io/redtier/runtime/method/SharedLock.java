package io.redtier.runtime.method;

import io.redtier.runtime.LockHandle;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.lock.ManualLease;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * One key of a lock that the calls of a transaction use one after the other. Parallel calls still exclude each other. The key is
 * released when its last transaction and its last call have ended. Thread-safe.
 */
final class SharedLock {
    /** The first call has the turn. */
    private final Set<Call> calls = new LinkedHashSet<>();

    private final AsyncOperations operations;
    private int transactions;
    /** Null while no lock is acquired. Changes are guarded by this. */
    private volatile LockHandle handle;

    SharedLock(AsyncOperations operations) {
        this.operations = operations;
    }

    boolean isHeld() {
        LockHandle current = handle;
        return current != null && current.isHeld();
    }

    synchronized void addTransaction() {
        transactions++;
    }

    /** Does not block. The result completes when Redis has answered the release, if there is one. */
    CompletableFuture<?> removeTransaction() {
        synchronized (this) {
            transactions--;
        }
        LockHandle unused = takeIfUnused();
        return unused == null
                ? CompletableFuture.completedFuture(null)
                : ((ManualLease) unused).releaseSoon(operations.calls());
    }

    /** Returns the handle that the caller must release; null if there is none, or if it is in use. */
    private synchronized LockHandle takeIfUnused() {
        if (transactions > 0 || !calls.isEmpty()) {
            return null;
        }
        LockHandle unused = handle;
        handle = null;
        return unused;
    }

    private Call first() {
        return calls.isEmpty() ? null : calls.iterator().next();
    }

    /**
     * Adds a call, which acquires the lock when it has its turn, unless the lock is held by then.
     *
     * @param acquire returns a handle whose {@code close} does not block
     */
    Call enter(Supplier<CompletableFuture<LockHandle>> acquire) {
        Call call = new Call(acquire);
        boolean hasTurn;
        synchronized (this) {
            hasTurn = calls.isEmpty();
            calls.add(call);
        }
        Future<?> unused = call.entered.whenComplete((held, failure) -> {
            if (failure != null) {
                call.leave(false);
            }
        });
        if (hasTurn) {
            call.begin();
        }
        return call;
    }

    /** One call of an annotated method. */
    final class Call {
        private final CompletableFuture<LockHandle> entered = new CompletableFuture<>();
        private final Supplier<CompletableFuture<LockHandle>> acquire;

        private Call(Supplier<CompletableFuture<LockHandle>> acquire) {
            this.acquire = acquire;
        }

        /** Completes with the shared handle, which the call must not close. Failing the future ends the wait. */
        CompletableFuture<LockHandle> entered() {
            return entered;
        }

        boolean hasTurn() {
            synchronized (SharedLock.this) {
                return this.equals(first());
            }
        }

        private void begin() {
            LockHandle current = handle;
            if (entered.isDone()) {
                return;
            }
            if (current != null && current.isHeld()) {
                entered.complete(current);
                return;
            }
            if (current != null) {
                // The lock is lost or has expired, but Redis may still have it.
                current.close();
            }
            CompletableFuture<LockHandle> acquired = acquire.get();
            Future<?> unusedEnd = entered.whenComplete((held, failure) -> acquired.cancel(false));
            Future<?> unused = acquired.whenComplete((held, failure) -> {
                if (failure != null) {
                    entered.completeExceptionally(failure);
                } else if (adopt(held)) {
                    entered.complete(held);
                } else {
                    held.close();
                }
            });
        }

        private boolean adopt(LockHandle acquired) {
            synchronized (SharedLock.this) {
                boolean wanted = hasTurn();
                if (wanted) {
                    handle = acquired;
                }
                return wanted;
            }
        }

        /**
         * Ends the call or its wait. Idempotent.
         *
         * @param waits whether a release waits for Redis
         */
        void leave(boolean waits) {
            entered.cancel(false);
            Call next;
            synchronized (SharedLock.this) {
                boolean hadTurn = hasTurn();
                calls.remove(this);
                next = hadTurn ? first() : null;
            }
            if (next != null) {
                operations.callbacks().execute(next::begin);
            }
            LockHandle unused = takeIfUnused();
            if (unused != null && waits) {
                ((ManualLease) unused).release();
            } else if (unused != null) {
                unused.close();
            }
        }
    }
}
