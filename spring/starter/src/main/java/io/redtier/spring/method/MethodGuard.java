package io.redtier.spring.method;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.lock.Tick;
import io.redtier.runtime.method.AnnotatedCalls;
import io.redtier.spring.deferred.DeferredCalls;
import io.redtier.spring.method.GuardedMethods.Guard;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Instant;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.util.function.SingletonSupplier;

/** Counts and locks calls before the method runs. Thread-safe. */
final class MethodGuard implements MethodInterceptor {

    private final GuardedMethods methods;
    private final Supplier<AnnotatedCalls> calls;

    /** @param redtier is asked at the first call: beans that advise others come before all others */
    MethodGuard(GuardedMethods methods, Supplier<Redtier> redtier) {
        this.methods = methods;
        this.calls = SingletonSupplier.of(() -> new AnnotatedCalls(redtier.get()));
    }

    @Override
    public Object invoke(MethodInvocation call) throws Throwable {
        Object target = call.getThis();
        Guard guard = methods.guard(call.getMethod(), target.getClass()).orElse(null);
        if (guard == null) {
            return call.proceed();
        }
        MethodSchedule schedule = guard.schedule().get();
        boolean scheduled = schedule != null && schedule.isCaller();
        if (DeferredCalls.supports(call.getMethod())) {
            return DeferredCalls.aroundCall(
                    call,
                    () -> scheduled
                            ? new ScheduledExecution(calls.get(), guard, call, schedule.tickAt(Instant.now()))
                            : new GuardedExecution(calls.get(), guard, call));
        }
        if (scheduled) {
            return runOnce(guard, call, schedule.tickAt(Instant.now()));
        }
        if (guard.limit() != null) {
            calls.get().count(guard.limit(), key(guard.limitKey(), call));
        }
        return guard.lock() == null
                ? call.proceed()
                : calls.get()
                        .whileLocked(
                                guard.lock(),
                                key(guard.lockKey(), call),
                                call.getMethod().getReturnType(),
                                guard.propagation().ofThread(),
                                () -> proceed(call));
    }

    /** A skipped tick does not count toward the rate limit. */
    private Object runOnce(Guard guard, MethodInvocation call, Tick tick) throws Exception {
        Class<?> returned = call.getMethod().getReturnType();
        return calls.get()
                .scheduled()
                .runOnce(
                        guard.lock(),
                        key(guard.lockKey(), call),
                        tick,
                        returned,
                        guard.propagation().ofThread(),
                        () -> {
                            if (guard.limit() != null) {
                                calls.get().count(guard.limit(), key(guard.limitKey(), call));
                            }
                            return proceed(call);
                        });
    }

    static Object key(KeyExpression expression, MethodInvocation call) {
        return expression == null ? null : expression.of(call.getThis(), call.getArguments());
    }

    private static Object proceed(MethodInvocation call) throws Exception {
        try {
            return call.proceed();
        } catch (Exception | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new UndeclaredThrowableException(e);
        }
    }
}
