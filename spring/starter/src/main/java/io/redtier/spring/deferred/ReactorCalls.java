package io.redtier.spring.deferred;

import io.redtier.spring.deferred.DeferredCalls.Work;
import java.util.function.Supplier;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Runs each subscription within an execution. Loaded only if the application has Reactor. Stateless. */
final class ReactorCalls {
    private ReactorCalls() {}

    /** Returns null unless the result is a publisher that a Mono or Flux can replace. */
    static Object aroundResult(Class<?> declared, Object result, Supplier<Execution> executions) {
        boolean single = result instanceof Mono && declared.isAssignableFrom(Mono.class);
        boolean multiple =
                (result instanceof Flux && declared.isAssignableFrom(Flux.class)) || declared == Publisher.class;
        return single || multiple ? around(() -> result, executions, single) : null;
    }

    /** @param single whether to return a Mono instead of a Flux */
    static Object around(Work work, Supplier<Execution> executions, boolean single) {
        Flux<Object> results = around(work, executions);
        return single ? results.singleOrEmpty() : results;
    }

    static Flux<Object> around(Work work, Supplier<Execution> executions) {
        return Flux.usingWhen(
                Mono.deferContextual(
                        context -> Mono.fromSupplier(executions).doOnNext(execution -> execution.subscribed(context))),
                execution -> Mono.fromCompletionStage(execution::begin)
                        .thenMany(Flux.defer(() -> execution.skipsWork() ? Flux.empty() : publisher(work)))
                        .doOnNext(execution::emitted),
                execution -> Mono.fromCompletionStage(execution::end),
                (execution, failure) -> Mono.fromCompletionStage(execution.endAfter(failure)),
                execution -> Mono.fromCompletionStage(execution::end));
    }

    @SuppressWarnings("unchecked")
    private static Publisher<Object> publisher(Work work) {
        try {
            return (Publisher<Object>) work.get();
        } catch (Throwable e) {
            return Flux.error(e);
        }
    }
}
