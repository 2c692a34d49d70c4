package io.redtier.spring.deferred;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import kotlin.Unit;
import kotlin.coroutines.AbstractCoroutineContextElement;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.Job;
import kotlinx.coroutines.ThreadContextElement;
import kotlinx.coroutines.flow.Flow;
import org.reactivestreams.Publisher;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.MethodParameter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Runs a Kotlin suspend function within an execution. Spring presents the function as a Mono, or as a Flux if it returns a
 * Flow. Loaded only if the application has kotlinx-coroutines-reactor. Stateless.
 */
final class SuspendingCalls {
    private SuspendingCalls() {}

    static Object around(ProxyMethodInvocation call, Supplier<Execution> executions) {
        Flux<Object> results = Flux.defer(() -> {
            Coroutine coroutine = new Coroutine();
            return ReactorCalls.around(
                    () -> proceed(call, coroutine), () -> new AfterCoroutine(executions.get(), coroutine));
        });
        boolean returnsFlow = new MethodParameter(call.getMethod(), -1).getParameterType() == Flow.class;
        return returnsFlow ? results : results.singleOrEmpty();
    }

    private static Object proceed(ProxyMethodInvocation call, Coroutine coroutine) throws Throwable {
        Object[] arguments = call.getArguments().clone();
        @SuppressWarnings("unchecked")
        Continuation<Object> caller = (Continuation<Object>) arguments[arguments.length - 1];
        arguments[arguments.length - 1] =
                new WithContext(caller, caller.getContext().plus(coroutine));
        Object result = call.invocableClone(arguments).proceed();
        // Another interceptor may have answered with a plain value.
        return result instanceof Publisher ? result : Mono.justOrEmpty(result);
    }

    private record WithContext(Continuation<Object> caller, CoroutineContext context) implements Continuation<Object> {
        @Override
        public CoroutineContext getContext() {
            return context;
        }

        @Override
        public void resumeWith(Object result) {
            caller.resumeWith(result);
        }
    }

    /** A canceled Mono ends immediately, but its coroutine still runs blocking calls and finally blocks. */
    private record AfterCoroutine(Execution execution, Coroutine coroutine) implements Execution {
        @Override
        public void subscribed(ContextView context) {
            execution.subscribed(context);
        }

        @Override
        public CompletionStage<?> begin() {
            return execution.begin();
        }

        @Override
        public boolean skipsWork() {
            return execution.skipsWork();
        }

        @Override
        public void emitted(Object value) {
            execution.emitted(value);
        }

        @Override
        public CompletionStage<?> end() {
            return coroutine.completion().thenCompose(completed -> execution.end());
        }
    }

    /** Learns the job that Spring creates for the function: it is the first to run with this element in its context. */
    private static final class Coroutine extends AbstractCoroutineContextElement implements ThreadContextElement<Unit> {
        private final AtomicReference<Job> job = new AtomicReference<>();

        /** Each instance has its own key, so that those of several interceptors do not replace each other. */
        Coroutine() {
            super(new CoroutineContext.Key<Coroutine>() {});
        }

        @Override
        public Unit updateThreadContext(CoroutineContext context) {
            job.compareAndSet(null, context.get(Job.Key));
            return Unit.INSTANCE;
        }

        @Override
        public void restoreThreadContext(CoroutineContext context, Unit state) {}

        CompletionStage<Void> completion() {
            Job started = job.get();
            if (started == null) {
                return CompletableFuture.completedFuture(null);
            }
            CompletableFuture<Void> completed = new CompletableFuture<>();
            started.invokeOnCompletion(cause -> {
                completed.complete(null);
                return Unit.INSTANCE;
            });
            return completed;
        }
    }
}
