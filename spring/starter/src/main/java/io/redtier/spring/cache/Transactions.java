package io.redtier.spring.cache;

import java.lang.reflect.Method;
import java.sql.Connection;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Adapts writes to a cache to the current transaction. Stateless. */
final class Transactions {
    private static final boolean AVAILABLE = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronizationManager",
            Transactions.class.getClassLoader());

    private Transactions() {}

    /** Returns whether the current thread is in a transaction, or in a scope that defers writes like one. */
    static boolean isActive() {
        return AVAILABLE
                && (TransactionSynchronizationManager.isActualTransactionActive()
                        || TransactionSynchronizationManager.isSynchronizationActive());
    }

    /** Runs {@code write} after the commit, or {@code otherwise} after a rollback; without a transaction it writes now. */
    static void afterCommit(Runnable write, Runnable otherwise) {
        if (!AVAILABLE || !Deferred.register(write, otherwise)) {
            write.run();
        }
    }

    /**
     * Evicts now, so that a transaction reads its own writes, and again when the transaction has ended. Until then, other
     * callers can cache the old row, and the transaction can cache a row that it rolls back.
     */
    static void evictTwice(Object subject, Runnable eviction) {
        if (AVAILABLE) {
            RepeatedEvictions.add(subject, eviction);
        }
        eviction.run();
    }

    /** Cancels the second eviction of {@link #evictTwice}, because the transaction has put a newer value. */
    static void cancelEviction(Object subject) {
        if (AVAILABLE) {
            RepeatedEvictions.cancel(subject);
        }
    }

    /**
     * Returns whether a method is called in a transaction whose snapshot may be older than the call. Spring knows the isolation
     * level only if the transaction declares it.
     */
    static boolean readsOlderSnapshot(Method method, Class<?> target) {
        if (!AVAILABLE) {
            return false;
        }
        Integer isolation = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
        return isolation != null
                && isolation >= Connection.TRANSACTION_REPEATABLE_READ
                // The method's own transaction has not read anything yet.
                && !ClassUtils.getQualifiedMethodName(method, target)
                        .equals(TransactionSynchronizationManager.getCurrentTransactionName());
    }

    /** Loaded only if the application has spring-tx. */
    private static final class Deferred implements TransactionSynchronization {
        private final Runnable write;
        private final Runnable otherwise;
        private boolean written;

        private Deferred(Runnable write, Runnable otherwise) {
            this.write = write;
            this.otherwise = otherwise;
        }

        static boolean register(Runnable write, Runnable otherwise) {
            boolean active = TransactionSynchronizationManager.isSynchronizationActive();
            if (active) {
                TransactionSynchronizationManager.registerSynchronization(new Deferred(write, otherwise));
            }
            return active;
        }

        @Override
        public void afterCommit() {
            written = true;
            write.run();
        }

        /** A write that an after-commit listener has asked for is registered too late for {@link #afterCommit}. */
        @Override
        public void afterCompletion(int status) {
            if (!written) {
                (status == STATUS_COMMITTED ? write : otherwise).run();
            }
        }
    }
}
