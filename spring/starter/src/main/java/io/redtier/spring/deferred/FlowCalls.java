package io.redtier.spring.deferred;

import io.redtier.spring.deferred.DeferredCalls.Work;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import kotlin.Unit;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.flow.FlowKt;
import kotlinx.coroutines.future.FutureKt;
import kotlinx.coroutines.reactor.ReactorContext;
import reactor.util.context.Context;

/**
 * Runs each collection of a Kotlin flow within an execution. A conversion to a Flux would lose the collector's dispatcher, and
 * would not wait for a canceled flow. Each lambda suspends only in its last call, so it needs no state machine. Loaded only if
 * the application has coroutines. Stateless.
 */
final class FlowCalls {
    private FlowCalls() {}

    static Object around(Work work, Supplier<Execution> executions) {
        return FlowKt.<Object>flow((collector, next) -> {
            Execution execution = executions.get();
            if (DeferredCalls.HAS_COROUTINES_REACTOR) {
                Subscribers.pass(next.getContext(), execution);
            }
            return within(execution, work).collect(collector, next);
        });
    }

    private static Flow<Object> within(Execution execution, Work work) {
        Flow<Object> results = FlowKt.flow((collector, next) ->
                execution.skipsWork() ? Unit.INSTANCE : flow(work).collect(collector, next));
        Flow<Object> observed = FlowKt.onEach(results, (value, next) -> {
            execution.emitted(value);
            return Unit.INSTANCE;
        });
        return FlowKt.onCompletion(
                FlowKt.onStart(observed, (collector, next) -> await(execution.begin(), next)),
                (collector, failure, next) ->
                        await(failure == null ? execution.end() : execution.endAfter(failure), next));
    }

    @SuppressWarnings("unchecked")
    private static Flow<Object> flow(Work work) {
        try {
            return (Flow<Object>) work.get();
        } catch (Throwable e) {
            return FlowKt.flow((collector, next) -> await(CompletableFuture.failedFuture(e), next));
        }
    }

    /** Awaits a dependent stage, so that a canceled coroutine does not cancel the given one. */
    private static Object await(CompletionStage<?> stage, Continuation<? super Unit> next) {
        return FutureKt.await(stage.thenApply(done -> Unit.INSTANCE), next);
    }

    /** Loaded only if the application has kotlinx-coroutines-reactor. */
    private static final class Subscribers {
        static void pass(CoroutineContext collector, Execution execution) {
            ReactorContext reactor = collector.get(ReactorContext.Key);
            execution.subscribed(reactor == null ? Context.empty() : reactor.getContext());
        }
    }
}
