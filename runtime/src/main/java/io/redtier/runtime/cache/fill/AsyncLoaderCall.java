package io.redtier.runtime.cache.fill;

import io.redtier.runtime.AsyncCacheLoader;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.context.CapturedContext;
import io.redtier.runtime.load.Load;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** Calls an asynchronous loader once, with its caller's context. Thread-safe. */
final class AsyncLoaderCall<T> {
    private final Load load;
    private final LoadContexts contexts;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private volatile BooleanSupplier contextLost = () -> false;

    AsyncLoaderCall(Load load, LoadContexts contexts) {
        this.load = load;
        this.contexts = contexts;
    }

    /** Returns the loader's value. A callback thread completes the future, because the loader's may be an event loop. */
    CompletableFuture<T> result() {
        return result;
    }

    /** Returns whether a step has run without its caller's context. Call this from a dependent of {@link #result}. */
    boolean lacksContext() {
        return contextLost.getAsBoolean() || CapturedContext.isLost();
    }

    void start(String key, AsyncCacheLoader<? extends T> loader) {
        contexts.start(() -> call(key, loader), result::completeExceptionally);
    }

    private void call(String key, AsyncCacheLoader<? extends T> loader) {
        contextLost = CapturedContext.watchLoss();
        CompletionStage<? extends T> stage = load.call(() -> loader.load(key));
        if (stage == null) {
            throw new IllegalStateException("the loader returned null; return a CompletionStage, and"
                    + " complete it with null if the value does not exist");
        }
        CompletionStage<?> unused = stage.whenComplete(
                (value, failure) -> contexts.finish(() -> complete(value, failure), result::completeExceptionally));
    }

    private void complete(T value, Throwable failure) {
        if (failure == null) {
            result.complete(value);
        } else {
            result.completeExceptionally(AsyncOperations.cause(failure));
        }
    }
}
