package io.redtier.runtime.method;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Recognizes methods that return before their work is done, and give no {@link CompletionStage} for its end. Pure. */
public final class DeferredWork {
    /** By name, because an application need not have these libraries. */
    private static final Set<String> RESULTS = Set.of(
            "java.util.concurrent.Callable",
            "java.util.concurrent.Flow$Publisher",
            "org.reactivestreams.Publisher",
            "io.smallrye.mutiny.Uni",
            "io.reactivex.rxjava3.core.CompletableSource",
            "io.reactivex.rxjava3.core.MaybeSource",
            "io.reactivex.rxjava3.core.ObservableSource",
            "io.reactivex.rxjava3.core.SingleSource",
            "io.vertx.core.Future",
            "kotlinx.coroutines.Job",
            "kotlinx.coroutines.channels.ReceiveChannel",
            "kotlinx.coroutines.flow.Flow",
            "org.springframework.web.context.request.async.DeferredResult",
            "org.springframework.web.context.request.async.WebAsyncTask");

    private DeferredWork() {}

    /** Returns why an interceptor would act too early on a method; empty if it would not. */
    public static Optional<String> reason(Method method) {
        Class<?>[] parameters = method.getParameterTypes();
        if (parameters.length > 0
                && parameters[parameters.length - 1].getName().equals("kotlin.coroutines.Continuation")) {
            return Optional.of("a suspend function returns before its work is done");
        }
        Class<?> result = method.getReturnType();
        return !CompletionStage.class.isAssignableFrom(result) && isDeferred(result)
                ? Optional.of("the method returns its " + result.getName() + " before the work is done")
                : Optional.empty();
    }

    private static boolean isDeferred(Class<?> type) {
        return type != null
                && (RESULTS.contains(type.getName())
                        || isDeferred(type.getSuperclass())
                        || Arrays.stream(type.getInterfaces()).anyMatch(DeferredWork::isDeferred));
    }
}
