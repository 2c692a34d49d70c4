package io.redtier.spring.cache;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.spring.deferred.DeferredCalls;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/**
 * The evictions of one call of a reactive method. They are collected, because only the subscriber's context has the
 * transaction after which they are repeated. Thread-safe.
 */
final class ReactiveEvictions {
    private static final Logger LOG = LoggerFactory.getLogger(ReactiveEvictions.class);
    private static final boolean AVAILABLE = isPresent("reactor.core.publisher.Mono")
            && isPresent("org.springframework.transaction.ReactiveTransactionManager");

    private final Map<Object, Eviction> evictions = new ConcurrentHashMap<>();

    private record Eviction(BooleanSupplier canceled, Runnable action) {}

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, ReactiveEvictions.class.getClassLoader());
    }

    static boolean appliesTo(Method method) {
        return AVAILABLE && DeferredCalls.supports(method);
    }

    void add(Object subject, BooleanSupplier canceled, Runnable action) {
        evictions.put(subject, new Eviction(canceled, action));
    }

    boolean isEmpty() {
        return evictions.isEmpty();
    }

    /** Returns the method's result, extended to repeat the evictions after its transaction. */
    Object attachTo(Object result, Method method, Object target) {
        return result != null && appliesTo(method)
                ? ReactiveTransactions.repeating(this, result, method, target)
                : result;
    }

    /** Only logs an outage, because the caller would take a committed transaction for a failed one. */
    void repeat() {
        for (Eviction eviction : evictions.values()) {
            try {
                if (!eviction.canceled().getAsBoolean()) {
                    eviction.action().run();
                }
            } catch (RedisUnavailableException e) {
                LOG.warn(
                        "could not repeat an eviction after its transaction, so an old value may be served: {}",
                        e.getMessage());
            }
        }
    }
}
