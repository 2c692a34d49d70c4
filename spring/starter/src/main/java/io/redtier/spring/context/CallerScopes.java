package io.redtier.spring.context;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Hides the request, the transaction and the persistence context that a task decorator has copied. They end with their
 * caller, and are not thread-safe. Stateless.
 */
final class CallerScopes {
    private static final boolean WEB = isPresent("org.springframework.web.context.request.RequestContextHolder");
    private static final boolean TRANSACTIONS =
            isPresent("org.springframework.transaction.support.TransactionSynchronizationManager");

    private CallerScopes() {}

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, CallerScopes.class.getClassLoader());
    }

    /** Runs a task without the scopes, and then restores them for the decorator's cleanup. */
    static void runWithout(Runnable task) {
        Runnable withoutTransaction = TRANSACTIONS ? () -> Transaction.runWithout(task) : task;
        if (WEB) {
            Request.runWithout(withoutTransaction);
        } else {
            withoutTransaction.run();
        }
    }

    /** Loaded only if the application has spring-web. */
    private static final class Request {
        static void runWithout(Runnable task) {
            RequestAttributes request = RequestContextHolder.getRequestAttributes();
            RequestContextHolder.resetRequestAttributes();
            try {
                task.run();
            } finally {
                RequestContextHolder.setRequestAttributes(request);
            }
        }
    }

    /** Loaded only if the application has spring-tx. Connections and entity managers are among the resources. */
    private static final class Transaction {
        static void runWithout(Runnable task) {
            Map<Object, Object> resources = new HashMap<>(TransactionSynchronizationManager.getResourceMap());
            boolean active = TransactionSynchronizationManager.isActualTransactionActive();
            List<TransactionSynchronization> synchronizations =
                    TransactionSynchronizationManager.isSynchronizationActive()
                            ? TransactionSynchronizationManager.getSynchronizations()
                            : null;
            clear();
            try {
                task.run();
            } finally {
                clear();
                resources.forEach(TransactionSynchronizationManager::bindResource);
                TransactionSynchronizationManager.setActualTransactionActive(active);
                if (synchronizations != null) {
                    TransactionSynchronizationManager.initSynchronization();
                    synchronizations.forEach(TransactionSynchronizationManager::registerSynchronization);
                }
            }
        }

        private static void clear() {
            List.copyOf(TransactionSynchronizationManager.getResourceMap().keySet())
                    .forEach(TransactionSynchronizationManager::unbindResourceIfPossible);
            TransactionSynchronizationManager.clear();
        }
    }
}
