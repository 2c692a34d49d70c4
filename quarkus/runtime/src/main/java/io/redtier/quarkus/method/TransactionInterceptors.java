package io.redtier.quarkus.method;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

/** Records the transactions on the call stack, so that a locked method does not wait for a suspended caller's lock. */
public abstract class TransactionInterceptors {
    /** The priority of Quarkus's interceptors for transactions. */
    private static final int TRANSACTIONS = Interceptor.Priority.PLATFORM_BEFORE + 200;

    @Inject
    TransactionManager manager;

    @AroundInvoke
    Object enclose(InvocationContext call) throws Exception {
        return JtaTransactions.enclose(manager, call);
    }

    /** Records the method's transaction, which its code may suspend with {@code QuarkusTransaction}. */
    @Interceptor
    @Transactional(TxType.REQUIRED)
    @Priority(TRANSACTIONS + 1)
    public static class Required extends TransactionInterceptors {}

    /** Records the caller's transaction before it is suspended. */
    @Interceptor
    @Transactional(TxType.REQUIRES_NEW)
    @Priority(TRANSACTIONS - 1)
    public static class RequiresNew extends TransactionInterceptors {}

    /** Records the caller's transaction before it is suspended. */
    @Interceptor
    @Transactional(TxType.NOT_SUPPORTED)
    @Priority(TRANSACTIONS - 1)
    public static class NotSupported extends TransactionInterceptors {}
}
