package io.redtier.quarkus.cache;

import io.redtier.runtime.load.LoadContext;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Runs a cached method in the context of its caller, from whichever thread the cache asks for it. */
final class CallerContext {
    private CallerContext() {}

    /**
     * Captures the current context: the Vert.x context with its locals, and all that Mutiny's context propagation carries,
     * such as the request scope.
     */
    @SuppressWarnings("ReferenceEquality")
    static Supplier<CompletionStage<Object>> capture(Supplier<Uni<?>> method) {
        // Mutiny binds a callback to the context in which it is handed over.
        Uni<Object> call = Uni.createFrom().deferred(method);
        Context context = Vertx.currentContext();
        Thread caller = Thread.currentThread();
        return () -> {
            if (context == null || Thread.currentThread() == caller && Vertx.currentContext() == context) {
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
}
