package io.redtier.spring.method;

import io.redtier.runtime.method.CallerTransactions;
import io.redtier.runtime.method.TransactionLocks;
import java.util.ArrayList;
import java.util.List;
import org.springframework.core.Ordered;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Ties locks to reactive transactions. Loaded only if the application has Reactor and spring-tx. Thread-safe. */
final class ContextTransactions {
    private ContextTransactions() {}

    static CallerTransactions around(Propagation method, ContextView subscriber) {
        TransactionContext context = subscriber.getOrDefault(TransactionContext.class, null);
        // A blocking transaction may wait for the result, although the method does not run in it.
        List<TransactionLocks> open =
                new ArrayList<>(ThreadTransactions.notJoining().open());
        TransactionLocks joined = context == null ? null : join(method, context);
        for (TransactionContext outer = context; outer != null; outer = outer.getParent()) {
            synchronized (outer) {
                if (outer.getResources().get(OpenTransactions.class) instanceof OpenTransactions transactions) {
                    open.addAll(transactions.uncompleted());
                }
            }
        }
        return new CallerTransactions(joined, open);
    }

    /** Returns null unless the running transaction commits the method's writes. */
    private static TransactionLocks join(Propagation method, TransactionContext context) {
        // Parallel branches share the context, which is not thread-safe.
        synchronized (context) {
            TransactionSynchronizationManager current = new TransactionSynchronizationManager(context);
            if (!current.isActualTransactionActive()
                    || !current.isSynchronizationActive()
                    || !method.joins(current.getCurrentTransactionName())) {
                return null;
            }
            OpenTransactions open = (OpenTransactions)
                    context.getResources().computeIfAbsent(OpenTransactions.class, key -> new OpenTransactions());
            return open.joining(locks -> current.registerSynchronization(new Release(open, locks)))
                    .joined();
        }
    }

    private record Release(OpenTransactions open, TransactionLocks locks)
            implements TransactionSynchronization, Ordered {
        @Override
        public int getOrder() {
            return OpenTransactions.RELEASE_ORDER;
        }

        @Override
        public Mono<Void> suspend() {
            return Mono.fromRunnable(open::suspend);
        }

        @Override
        public Mono<Void> resume() {
            return Mono.fromRunnable(() -> open.resume(locks));
        }

        @Override
        public Mono<Void> afterCompletion(int status) {
            return Mono.fromRunnable(() -> locks.complete(false));
        }
    }
}
