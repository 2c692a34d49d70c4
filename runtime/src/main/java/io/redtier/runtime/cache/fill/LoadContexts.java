package io.redtier.runtime.cache.fill;

import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.context.CapturedContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The caller's context for the two steps of an asynchronous load that call the application: the loader, and the tagger and
 * expiry of the result. Each step has its own capture, which is applied exactly once.
 *
 * <p>The caller first starts its call and then captures. A capture that waits for a resource of the application therefore
 * holds up no earlier capture that would free the resource. Thread-safe.
 */
public final class LoadContexts {
    private static final CompletableFuture<CapturedContext> NONE =
            CompletableFuture.completedFuture(CapturedContext.NONE);

    private final Executor callbacks;
    private final boolean propagates;
    private final CompletableFuture<CapturedContext> ofLoader;
    private final CompletableFuture<CapturedContext> ofResult;

    /** The thread on which the loader may start without a capture; null if there is none. */
    private volatile @Nullable Thread caller;

    private volatile boolean ended;

    private LoadContexts(AsyncOperations operations, boolean propagates, @Nullable CacheSnapshot<?> cache) {
        this.callbacks = operations.callbacks();
        this.propagates = propagates;
        this.ofLoader = propagates ? new CompletableFuture<>() : NONE;
        boolean hasCallbacks = cache != null && (cache.tagging().tagger() != null || cache.expiry() != null);
        this.ofResult = propagates && hasCallbacks ? new CompletableFuture<>() : NONE;
    }

    /** Returns contexts for which the caller must call {@link #capture}, and the load {@link #end}. */
    public static LoadContexts of(AsyncOperations operations, @Nullable CacheSnapshot<?> cache) {
        return new LoadContexts(operations, operations.app().propagates(), cache);
    }

    /** Returns contexts that capture nothing, and start the loader on any thread. */
    public static LoadContexts none(AsyncOperations operations) {
        return new LoadContexts(operations, false, null);
    }

    /**
     * Runs a call whose caller waits for the load.
     *
     * @param cache    null if the result is not stored
     * @param inCaller whether the loader may start on the calling thread
     */
    public static <R> CompletableFuture<R> forCall(
            AsyncOperations operations,
            @Nullable CacheSnapshot<?> cache,
            boolean inCaller,
            Function<LoadContexts, CompletableFuture<R>> call) {
        LoadContexts contexts = of(operations, cache);
        if (!contexts.propagates) {
            return call.apply(contexts);
        }
        contexts.caller = inCaller ? Thread.currentThread() : null;
        CompletableFuture<R> result = call.apply(contexts).whenComplete((value, failure) -> contexts.end());
        contexts.caller = null;
        contexts.capture(operations.app()::captureForCall);
        return result;
    }

    /** Captures the contexts that the load may still need. */
    public void capture(Supplier<CapturedContext> contexts) {
        if (!ended && !ofLoader.isDone()) {
            ofLoader.complete(contexts.get());
        }
        if (!ended && !ofResult.isDone()) {
            ofResult.complete(contexts.get());
        }
    }

    /** Runs the step that calls the loader. */
    void start(Runnable step, Consumer<Throwable> onFailure) {
        if (!propagates || Thread.currentThread().equals(caller)) {
            ofLoader.complete(CapturedContext.NONE);
            run(CapturedContext.NONE, step, onFailure);
        } else {
            execute(ofLoader, step, onFailure);
        }
    }

    /** Runs the step that encodes the result, on a callback thread. */
    void finish(Runnable step, Consumer<Throwable> onFailure) {
        execute(ofResult, step, onFailure);
    }

    private void execute(CompletableFuture<CapturedContext> captured, Runnable step, Consumer<Throwable> onFailure) {
        Future<?> unused = captured.thenAccept(context -> callbacks.execute(() -> run(context, step, onFailure)));
    }

    private static void run(CapturedContext context, Runnable step, Consumer<Throwable> onFailure) {
        try {
            context.run(step);
        } catch (Throwable e) {
            // Kotlin's loaders also throw checked exceptions.
            onFailure.accept(e);
        }
    }

    /** Discards the contexts that no step has used. */
    void end() {
        ended = true;
        if (propagates) {
            Future<?> unusedOfLoader = ofLoader.thenAccept(context -> context.discard(callbacks));
            Future<?> unusedOfResult = ofResult.thenAccept(context -> context.discard(callbacks));
        }
    }
}
