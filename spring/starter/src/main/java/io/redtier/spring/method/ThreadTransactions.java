package io.redtier.spring.method;

import io.redtier.runtime.method.CallerTransactions;
import io.redtier.runtime.method.TransactionLocks;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Ties locks to the transactions of the current thread. Loaded only if the application has spring-tx. Thread-safe. */
final class ThreadTransactions {
    private static final ThreadLocal<OpenTransactions> OPEN = new ThreadLocal<>();

    private ThreadTransactions() {}

    static CallerTransactions around(Propagation method) {
        // Without an actual transaction, as with SUPPORTS, each write is visible immediately.
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()
                || !method.joins(TransactionSynchronizationManager.getCurrentTransactionName())) {
            return notJoining();
        }
        if (OPEN.get() == null) {
            OPEN.set(new OpenTransactions());
        }
        OpenTransactions open = OPEN.get();
        return open.joining(
                locks -> TransactionSynchronizationManager.registerSynchronization(new Release(open, locks)));
    }

    static CallerTransactions notJoining() {
        OpenTransactions open = OPEN.get();
        return open == null ? CallerTransactions.NONE : open.notJoining();
    }

    private record Release(OpenTransactions open, TransactionLocks locks) implements TransactionSynchronization {
        @Override
        public int getOrder() {
            return OpenTransactions.RELEASE_ORDER;
        }

        @Override
        public void suspend() {
            open.suspend();
        }

        @Override
        public void resume() {
            open.resume(locks);
        }

        /** With JTA, the thread can begin another transaction before this one completes. */
        @Override
        public void beforeCompletion() {
            open.suspend();
        }

        /** With JTA, this can run in another thread. */
        @Override
        public void afterCompletion(int status) {
            locks.complete(true);
            if (open.equals(OPEN.get()) && open.uncompleted().isEmpty()) {
                OPEN.remove();
            }
        }
    }
}
