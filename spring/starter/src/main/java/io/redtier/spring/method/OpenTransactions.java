package io.redtier.spring.method;

import io.redtier.runtime.method.CallerTransactions;
import io.redtier.runtime.method.TransactionLocks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.core.Ordered;

/** The transactions with locks of one thread or reactive context, including the suspended ones. Thread-safe. */
final class OpenTransactions {
    /** After the evictions, so that the next owner reads no old value, and before the application's listeners. */
    static final int RELEASE_ORDER = Ordered.HIGHEST_PRECEDENCE + 1;

    private final List<TransactionLocks> open = new ArrayList<>();
    /** Null if the running transaction has no locks. */
    private TransactionLocks current;

    /** Returns the transactions of a call whose writes the running transaction commits. */
    synchronized CallerTransactions joining(Consumer<TransactionLocks> register) {
        if (current == null || current.isCompleted()) {
            TransactionLocks locks = new TransactionLocks();
            register.accept(locks);
            open.add(locks);
            current = locks;
        }
        return new CallerTransactions(current, uncompleted());
    }

    /** Returns the transactions of a call whose writes none of them commits. */
    synchronized CallerTransactions notJoining() {
        return new CallerTransactions(null, uncompleted());
    }

    synchronized List<TransactionLocks> uncompleted() {
        open.removeIf(TransactionLocks::isCompleted);
        return List.copyOf(open);
    }

    synchronized void suspend() {
        current = null;
    }

    synchronized void resume(TransactionLocks locks) {
        current = locks;
    }
}
