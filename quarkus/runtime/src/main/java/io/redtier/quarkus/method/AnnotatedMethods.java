package io.redtier.quarkus.method;

import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.lock.Tick;
import io.redtier.runtime.method.AnnotatedCalls;
import io.redtier.runtime.method.CallerTransactions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Does what the annotations of a method say. Thread-safe. */
@ApplicationScoped
public class AnnotatedMethods {
    /**
     * Outside of those of Quarkus: a lock is kept until the transaction has ended, and calls are counted whose result is
     * cached.
     */
    static final int COUNTS = -200;

    /** Within the count: who is over a limit does not wait for a lock. */
    static final int LOCKS = -100;

    private record Site(Method method, String key) {}

    private final AnnotatedCalls calls;
    private final JtaTransactions transactions = new JtaTransactions();
    private final Map<Site, CallKey> keys = new ConcurrentHashMap<>();
    private final Map<Method, Boolean> scheduled = new ConcurrentHashMap<>();

    @Inject
    AnnotatedMethods(Redtier redtier) {
        this.calls = new AnnotatedCalls(redtier);
    }

    void count(RateLimited limit, InvocationContext call) {
        calls.count(limit, key(limit.key(), call));
    }

    /** Returns the tick of a call by the scheduler, or null. Must run in the thread of the caller. */
    Tick tick(Method method) {
        return scheduled.computeIfAbsent(method, AnnotatedMethods::isScheduled)
                ? SchedulerTicks.current(method).orElse(null)
                : null;
    }

    /** By name, because an application need not have the scheduler. */
    private static boolean isScheduled(Method method) {
        return Arrays.stream(method.getAnnotations())
                .anyMatch(annotation ->
                        annotation.annotationType().getName().startsWith("io.quarkus.scheduler.Scheduled"));
    }

    /** @param tick null unless the scheduler is the caller */
    Object whileLocked(Locked lock, Tick tick, InvocationContext call) throws Exception {
        Object key = key(lock.key(), call);
        Class<?> returned = call.getMethod().getReturnType();
        CallerTransactions around = transactions.around(call);
        return tick == null
                ? calls.whileLocked(lock, key, returned, around, call::proceed)
                : calls.scheduled().runOnce(lock, key, tick, returned, around, call::proceed);
    }

    private Object key(String text, InvocationContext call) {
        return keys.computeIfAbsent(
                        new Site(call.getMethod(), text),
                        site -> CallKey.parse(site.key(), StaticMethods.withParameterNames(site.method())))
                .of(call.getParameters());
    }
}
