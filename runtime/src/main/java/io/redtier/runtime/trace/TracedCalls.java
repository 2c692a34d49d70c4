package io.redtier.runtime.trace;

import io.redtier.runtime.async.AsyncOperations;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Ends spans together with their calls, and runs the application's code in the context of its caller. */
public final class TracedCalls {
    private TracedCalls() {}

    /** A call that may throw a checked exception. */
    public interface Call<R, E extends Exception> {
        R run() throws E;
    }

    /** Runs a call of the library, and ends the span with the attributes of the result. */
    public static <R, E extends Exception> R call(TraceSpan span, Call<R, E> call, BiConsumer<TraceSpan, R> describe)
            throws E {
        R result;
        try {
            result = call.run();
        } catch (Throwable e) {
            span.end(errorType(e));
            throw e;
        }
        describe.accept(span, result);
        span.end(null);
        return result;
    }

    /** Runs the application's code with the span as the current one, and ends the span. */
    public static <R, E extends Exception> R within(TraceSpan span, Call<R, E> code) throws E {
        return call(span, () -> entered(span, code), (same, result) -> {});
    }

    /** Starts the application's code with the span as the current one, and ends the span together with the stage. */
    public static <R> CompletionStage<R> withinAsync(TraceSpan span, Supplier<CompletionStage<R>> code) {
        CompletionStage<R> stage;
        try {
            stage = entered(span, code::get);
        } catch (Throwable e) {
            span.end(errorType(e));
            throw e;
        }
        if (stage == null) {
            // The cache reports this mistake.
            span.end(IllegalStateException.class.getName());
            return null;
        }
        // Not the dependent stage, which would wrap the failure.
        CompletionStage<R> unused = stage.whenComplete((value, failure) -> span.end(errorType(failure)));
        return stage;
    }

    private static <R, E extends Exception> R entered(TraceSpan span, Call<R, E> code) throws E {
        try (TraceSpan.Scope scope = span.enter()) {
            return code.run();
        }
    }

    /** Returns a stage whose callbacks run in the caller's context. */
    static <R> CompletableFuture<R> inContext(TraceSpan caller, CompletionStage<R> stage) {
        return callAsync(caller, NoTracing.INSTANCE, () -> stage, (span, result) -> {}, result -> {});
    }

    /** Does the same as the next method, for a result that is passed on unchanged. */
    public static <R> CompletableFuture<R> callAsync(
            TraceSpan caller,
            TraceSpan span,
            Supplier<? extends CompletionStage<R>> call,
            BiConsumer<TraceSpan, R> describe,
            Consumer<R> unwanted) {
        return callAsync(caller, span, call, UnaryOperator.identity(), describe, unwanted);
    }

    /**
     * Starts a call of the library. The span ends before the callbacks of the returned stage run, in the caller's context.
     * Completing that stage early cancels the call.
     *
     * @param decorate wraps the result
     * @param unwanted releases a result that arrives while the call is being cancelled
     */
    public static <R> CompletableFuture<R> callAsync(
            TraceSpan caller,
            TraceSpan span,
            Supplier<? extends CompletionStage<R>> call,
            UnaryOperator<R> decorate,
            BiConsumer<TraceSpan, R> describe,
            Consumer<R> unwanted) {
        CompletableFuture<R> inner;
        try {
            inner = call.get().toCompletableFuture();
        } catch (Throwable e) {
            span.end(errorType(e));
            throw e;
        }
        CompletableFuture<R> outer = new CompletableFuture<>();
        Future<?> unused = inner.whenComplete((value, failure) -> {
            try {
                if (failure == null) {
                    describe.accept(span, value);
                }
                span.end(errorType(failure));
            } finally {
                // A faulty tracer must not leave the caller waiting.
                complete(caller, outer, failure == null ? decorate.apply(value) : null, failure, unwanted);
            }
        });
        if (!outer.isDone()) {
            Future<?> unusedCancel = outer.whenComplete((value, failure) -> {
                if (!inner.isDone()) {
                    inner.cancel(false);
                }
            });
        }
        return outer;
    }

    private static <R> void complete(
            TraceSpan caller, CompletableFuture<R> outer, R value, Throwable failure, Consumer<R> unwanted) {
        try (TraceSpan.Scope scope = caller.enter()) {
            if (failure != null) {
                outer.completeExceptionally(failure);
            } else if (!outer.complete(value)) {
                unwanted.accept(value);
            }
        }
    }

    private static String errorType(Throwable failure) {
        return failure == null
                ? null
                : AsyncOperations.cause(failure).getClass().getName();
    }
}
