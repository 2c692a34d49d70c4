package io.redtier.runtime.method;

import io.redtier.runtime.async.AsyncOperations;
import java.util.List;
import java.util.Objects;

/**
 * The transactions around a call of an annotated method, as a framework reports them.
 *
 * @param joined the transaction that commits the method's writes, and so keeps its lock; null if the method commits them
 * @param open   the transactions that cannot complete before the call, including {@code joined} and suspended ones. The call
 *               enters their locks, because it would otherwise wait for itself
 */
public record CallerTransactions(TransactionLocks joined, List<TransactionLocks> open) {
    /** For a call outside of transactions. */
    public static final CallerTransactions NONE = new CallerTransactions(null, List.of());

    /** Returns the lock for a call, and adds it to the joined transaction. */
    SharedLock lock(HeldLocks.Name name, AsyncOperations operations) {
        SharedLock lock = open.stream()
                .map(transaction -> transaction.held(name))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(() -> new SharedLock(operations));
        return joined == null ? lock : joined.keep(name, lock);
    }

    /** Runs an action when the joined transaction completes, or now if there is none. */
    void afterCompletion(Runnable action) {
        if (joined == null) {
            action.run();
        } else {
            joined.afterCompletion(action);
        }
    }
}
