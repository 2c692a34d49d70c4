package io.redtier.quarkus.cache;

import io.redtier.quarkus.context.BackgroundContexts;
import io.redtier.runtime.ContextPropagation;
import io.redtier.runtime.load.LoadContext;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Runs a cached method in the context of its caller, from whichever thread the cache asks for it. */
final class CallerContext {
    private CallerContext() {}

    /**
     * Captures the current context: the Vert.x context with its locals, and all that Mutiny's context propagation carries,
     * such as the request scope. A refresh outlives its caller, so it gets neither the request scope nor the transaction.
     */
    @SuppressWarnings("ReferenceEquality")
    static Supplier<CompletionStage<Object>> capture(Supplier<Uni<?>> method, ContextPropagation propagation) {
        // Mutiny binds a callback to the context in which it is handed over.
        Uni<Object> call = Uni.createFrom().deferred(method);
        Context context = Vertx.currentContext();
        Thread caller = Thread.currentThread();
        Executor background = propagation.captureForBackground();
        LoadContext outer = LoadContext.current();
        return () -> {
            boolean inPlace = context == null || Thread.currentThread() == caller && Vertx.currentContext() == context;
            LoadContext load = LoadContext.current();
            if (load != null && load != outer && load.isRefresh()) {
                return refresh(method, background, context, inPlace);
            }
            if (inPlace) {
                return call.subscribeAsCompletionStage();
            }
            CompletableFuture<Object> result = new CompletableFuture<>();
            Supplier<?> start =
                    LoadContext.carry(() -> call.subscribe().with(result::complete, result::completeExceptionally));
            context.runOnContext(unused -> {
                Object unusedSubscription = start.get();
            });
            return result;
        };
    }

    private static CompletionStage<Object> refresh(
            Supplier<Uni<?>> method, Executor background, Context caller, boolean inPlace) {
        CompletableFuture<Object> result = new CompletableFuture<>();
        Supplier<?> subscribe = LoadContext.carry(() ->
                Uni.createFrom().deferred(method).subscribe().with(result::complete, result::completeExceptionally));
        Runnable start = () -> {
            try {
                background.execute(() -> {
                    Object unusedSubscription = subscribe.get();
                });
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        };
        if (caller == null) {
            start.run();
        } else if (inPlace) {
            // The method may block before it returns its Uni, so it stays on the caller's worker thread.
            BackgroundContexts.detach(caller).dispatch(start);
        } else {
            BackgroundContexts.detach(caller).runOnContext(unused -> start.run());
        }
        return result;
    }
}
