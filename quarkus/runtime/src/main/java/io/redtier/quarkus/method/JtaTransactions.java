package io.redtier.quarkus.method;

import io.quarkus.arc.Arc;
import io.redtier.runtime.method.CallerTransactions;
import io.redtier.runtime.method.TransactionLocks;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ties locks to JTA transactions, which can move between threads. Thread-safe. */
final class JtaTransactions {
    private static final Logger LOG = LoggerFactory.getLogger(JtaTransactions.class);

    /** JTA does not tell which transactions the callers of a method have suspended. */
    private static final ThreadLocal<Enclosing> ENCLOSING = new ThreadLocal<>();

    private record Enclosing(Transaction transaction, Enclosing outer) {}

    private final Map<Transaction, TransactionLocks> locks = new ConcurrentHashMap<>();
    /** Null if the application has no JTA. */
    private final TransactionManager manager =
            Arc.container().instance(TransactionManager.class).get();

    /** Runs a call, during which this thread can enter the locks of its current transaction even if that is suspended. */
    static Object enclose(TransactionManager manager, InvocationContext call) throws Exception {
        Enclosing outer = ENCLOSING.get();
        ENCLOSING.set(new Enclosing(manager.getTransaction(), outer));
        try {
            return call.proceed();
        } finally {
            if (outer == null) {
                ENCLOSING.remove();
            } else {
                ENCLOSING.set(outer);
            }
        }
    }

    CallerTransactions around(InvocationContext call) throws SystemException {
        if (manager == null) {
            return CallerTransactions.NONE;
        }
        Transaction current = manager.getTransaction();
        TransactionLocks joined = current == null || suspends(call) ? null : join(current);
        List<TransactionLocks> open = new ArrayList<>();
        for (Enclosing next = new Enclosing(current, ENCLOSING.get()); next != null; next = next.outer()) {
            TransactionLocks held = next.transaction() == null ? null : locks.get(next.transaction());
            if (held != null && !open.contains(held)) {
                open.add(held);
            }
        }
        return new CallerTransactions(joined, open);
    }

    private static boolean suspends(InvocationContext call) {
        Transactional own = call.getInterceptorBinding(Transactional.class);
        return own != null && (own.value() == TxType.REQUIRES_NEW || own.value() == TxType.NOT_SUPPORTED);
    }

    /** Returns null if the transaction commits no further writes. */
    private TransactionLocks join(Transaction transaction) throws SystemException {
        if (transaction.getStatus() != Status.STATUS_ACTIVE) {
            return null;
        }
        TransactionLocks created = new TransactionLocks();
        TransactionLocks existing = locks.putIfAbsent(transaction, created);
        if (existing != null) {
            return existing;
        }
        Release release = new Release(transaction, created);
        try {
            transaction.registerSynchronization(release);
            return created;
        } catch (RollbackException | SystemException | IllegalStateException e) {
            release.afterCompletion(Status.STATUS_UNKNOWN);
            if (transaction.getStatus() == Status.STATUS_ACTIVE) {
                LOG.warn("@Locked cannot hold its lock until the commit; call the method before the commit begins", e);
            }
            return null;
        }
    }

    private final class Release implements Synchronization {
        private final Transaction transaction;
        private final TransactionLocks held;

        Release(Transaction transaction, TransactionLocks held) {
            this.transaction = transaction;
            this.held = held;
        }

        @Override
        public void beforeCompletion() {}

        /** After a timeout, this runs in a thread of the transaction manager. */
        @Override
        public void afterCompletion(int status) {
            locks.remove(transaction);
            held.complete(true);
        }
    }
}
