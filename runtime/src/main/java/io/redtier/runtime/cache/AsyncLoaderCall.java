package io.redtier.runtime.cache;

import io.redtier.runtime.AsyncCacheLoader;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.context.CapturedContext;
import io.redtier.runtime.load.Load;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Calls an asynchronous loader once, with its caller's context. Thread-safe. */
final class AsyncLoaderCall<T> {
    private final Load load;
    private final CapturedContext context;
    private final Executor callbacks;
    private final CompletableFuture<T> result = new CompletableFuture<>();

    AsyncLoaderCall(Load load, CapturedContext context, Executor callbacks) {
        this.load = load;
        this.context = context;
        this.callbacks = callbacks;
    }

    /** Returns the loader's value. A callback thread completes the future, because the loader's may be an event loop. */
    CompletableFuture<T> result() {
        return result;
    }

    void start(String key, AsyncCacheLoader<? extends T> loader) {
        if (context.isPresent()) {
            run(() -> call(key, loader));
        } else {
            callbacks.execute(() -> run(() -> call(key, loader)));
        }
    }

    private void call(String key, AsyncCacheLoader<? extends T> loader) {
        CompletionStage<? extends T> stage = load.call(() -> loader.load(key));
        if (stage == null) {
            throw new IllegalStateException("the loader returned null; return a CompletionStage, and"
                    + " complete it with null if the value does not exist");
        }
        CompletionStage<?> unused =
                stage.whenComplete((value, failure) -> callbacks.execute(() -> run(() -> complete(value, failure))));
    }

    private void complete(T value, Throwable failure) {
        if (failure == null) {
            load.freeSlot();
            result.complete(value);
        } else {
            result.completeExceptionally(AsyncOperations.cause(failure));
        }
    }

    private void run(Runnable step) {
        try {
            context.run(step);
        } catch (Throwable e) {
            // Kotlin's loaders also throw checked exceptions.
            result.completeExceptionally(e);
        }
    }
}
