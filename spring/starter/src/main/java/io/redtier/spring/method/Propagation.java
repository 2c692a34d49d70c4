package io.redtier.spring.method;

import io.redtier.runtime.method.CallerTransactions;
import java.lang.reflect.Method;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.util.ClassUtils;
import reactor.util.context.ContextView;

/**
 * How a locked method relates to its caller's transaction. Works without spring-tx and Reactor.
 *
 * @param suspends whether the method suspends its caller's transaction
 * @param name     the name of the transactions that the method begins
 */
record Propagation(boolean suspends, String name) {
    private static final boolean AVAILABLE = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronizationManager",
            Propagation.class.getClassLoader());

    static Propagation of(Method method, Class<?> target) {
        return new Propagation(
                AVAILABLE && Attributes.suspend(method, target), ClassUtils.getQualifiedMethodName(method, target));
    }

    /** The running transaction is the method's own if the application has ordered transactions before locks. */
    boolean joins(String runningTransaction) {
        return !suspends || name.equals(runningTransaction);
    }

    /** Returns the transactions of a blocking call. */
    CallerTransactions ofThread() {
        return AVAILABLE ? ThreadTransactions.around(this) : CallerTransactions.NONE;
    }

    /** Returns the transactions of a subscription. */
    CallerTransactions ofSubscriber(ContextView context) {
        return AVAILABLE ? ContextTransactions.around(this, context) : CallerTransactions.NONE;
    }

    /** Loaded only if the application has spring-tx. */
    private static final class Attributes {
        static boolean suspend(Method method, Class<?> target) {
            TransactionDefinition attribute =
                    new AnnotationTransactionAttributeSource(false).getTransactionAttribute(method, target);
            return attribute != null
                    && (attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW
                            || attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
        }
    }
}
