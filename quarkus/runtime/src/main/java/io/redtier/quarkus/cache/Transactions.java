package io.redtier.quarkus.cache;

import io.quarkus.arc.Arc;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats invalidations after a JTA transaction, because other callers can cache the old rows until the commit. Stateless. */
final class Transactions {
    private static final Logger LOG = LoggerFactory.getLogger(Transactions.class);

    private Transactions() {}

    /** Runs an invalidation now, and again when the transaction of this thread has ended, if there is one. */
    static void invalidateTwice(Runnable invalidation) {
        TransactionManager manager =
                Arc.container().instance(TransactionManager.class).get();
        try {
            if (manager != null && manager.getStatus() == Status.STATUS_ACTIVE) {
                manager.getTransaction().registerSynchronization(new AfterCompletion(invalidation));
            }
        } catch (RollbackException | SystemException | IllegalStateException e) {
            LOG.warn("cannot repeat an invalidation after its transaction, so an old value may be served", e);
        }
        invalidation.run();
    }

    private record AfterCompletion(Runnable invalidation) implements Synchronization {
        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {
            invalidation.run();
        }
    }
}
