package io.redtier.spring.deferred;

import java.lang.reflect.Method;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.KotlinDetector;
import org.springframework.util.ClassUtils;

/** Chooses the adapter for a method by type names, because an application need not have Reactor or Kotlin. Stateless. */
public final class DeferredCalls {
    private static final String MONO = "reactor.core.publisher.Mono";
    private static final String FLUX = "reactor.core.publisher.Flux";
    private static final String PUBLISHER = "org.reactivestreams.Publisher";
    private static final String FLOW = "kotlinx.coroutines.flow.Flow";

    private static final boolean HAS_REACTOR = isPresent(FLUX);
    /** Only with this library does Spring present a suspend function to interceptors as a Mono. */
    static final boolean HAS_COROUTINES_REACTOR = isPresent("kotlinx.coroutines.reactor.MonoKt");

    private DeferredCalls() {}

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, DeferredCalls.class.getClassLoader());
    }

    /** Returns whether {@link #aroundCall} applies to a method. */
    public static boolean supports(Method method) {
        return switch (method.getReturnType().getName()) {
            case MONO, FLUX, FLOW -> true;
            case PUBLISHER -> HAS_REACTOR;
            default -> isSuspending(method);
        };
    }

    /** Returns whether a method is a suspend function that {@link #aroundCall} applies to. */
    public static boolean isSuspending(Method method) {
        return HAS_COROUTINES_REACTOR && KotlinDetector.isSuspendingFunction(method);
    }

    /** Returns a result that calls the method within a new execution at each subscription or collection. */
    public static Object aroundCall(MethodInvocation call, Supplier<Execution> executions) {
        ProxyMethodInvocation repeatable = (ProxyMethodInvocation) call;
        if (isSuspending(call.getMethod())) {
            return SuspendingCalls.around(repeatable, executions);
        }
        Work work = () -> repeatable.invocableClone().proceed();
        String type = call.getMethod().getReturnType().getName();
        return type.equals(FLOW)
                ? FlowCalls.around(work, executions)
                : ReactorCalls.around(work, executions, type.equals(MONO));
    }

    /** Returns a result that runs the given one within executions; null if the given result is not deferred. */
    public static Object aroundResult(Method method, Object result, Supplier<Execution> executions) {
        if (result == null) {
            return null;
        }
        if (method.getReturnType().getName().equals(FLOW)) {
            return FlowCalls.around(() -> result, executions);
        }
        return HAS_REACTOR ? ReactorCalls.aroundResult(method.getReturnType(), result, executions) : null;
    }

    /** Supplies the publisher or flow that does the work. */
    interface Work {
        Object get() throws Throwable;
    }
}
