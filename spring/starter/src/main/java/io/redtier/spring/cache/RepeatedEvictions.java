package io.redtier.spring.cache;

import io.redtier.runtime.RedisUnavailableException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The evictions that one transaction repeats when it ends. Loaded only if the application has spring-tx. Not thread-safe. */
final class RepeatedEvictions implements TransactionSynchronization {
    private static final Logger LOG = LoggerFactory.getLogger(RepeatedEvictions.class);
    /** Spring copies and sorts the synchronizations for each lookup, which is too slow for every put. */
    private static final Object RESOURCE = new Object();

    private final Map<Object, Runnable> evictions = new LinkedHashMap<>();

    static void add(Object subject, Runnable eviction) {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            return;
        }
        RepeatedEvictions current = (RepeatedEvictions) TransactionSynchronizationManager.getResource(RESOURCE);
        if (current == null) {
            current = new RepeatedEvictions();
            TransactionSynchronizationManager.registerSynchronization(current);
            current.resume();
        }
        current.evictions.put(subject, eviction);
    }

    static void cancel(Object subject) {
        if (TransactionSynchronizationManager.getResource(RESOURCE) instanceof RepeatedEvictions current) {
            current.evictions.remove(subject);
        }
    }

    /** The application's listeners must not read an old value, nor start a transaction while this object is bound. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void suspend() {
        TransactionSynchronizationManager.unbindResourceIfPossible(RESOURCE);
    }

    @Override
    public void resume() {
        TransactionSynchronizationManager.bindResource(RESOURCE, this);
    }

    /** With JTA, the later callbacks can run in another thread. */
    @Override
    public void beforeCompletion() {
        suspend();
    }

    @Override
    public void afterCommit() {
        evict();
    }

    @Override
    public void afterCompletion(int status) {
        suspend();
        evict();
    }

    /** Throws nothing, because the caller would take a committed transaction for a failed one. */
    private void evict() {
        for (Runnable eviction : evictions.values()) {
            try {
                eviction.run();
            } catch (RedisUnavailableException e) {
                LOG.warn(
                        "could not repeat an eviction after its transaction, so an old value may be served: {}",
                        e.getMessage());
            }
        }
        evictions.clear();
    }
}
