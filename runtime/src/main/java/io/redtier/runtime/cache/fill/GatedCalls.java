package io.redtier.runtime.cache.fill;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.CacheMeters;
import io.redtier.runtime.cache.Origin;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Turn;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies a cache's {@code loadLimit} to methods whose results are not shared with other callers. Thread-safe. */
public final class GatedCalls {

    private final Origin origin;
    private final @Nullable AsyncOperations operations;

    public GatedCalls(Origin origin, @Nullable AsyncOperations operations) {
        this.origin = origin;
        this.operations = operations;
    }

    /**
     * Returns a load, or fails with {@link LoadRejectedException}. A future that is not already complete completes in a thread of the
     * library.
     */
    public CompletableFuture<Load> acquire(Caller caller) {
        CompletableFuture<Turn> turn = origin.loads().alone(caller);
        return turn.isDone()
                ? turn.thenApply(this::load)
                : turn.thenApplyAsync(this::load, requireNonNull(operations).callbacks());
    }

    /** As {@link #acquire}, but the future is complete unless the caller has to wait. Pass it to {@link #await}. */
    public CompletableFuture<Turn> request(Caller caller) {
        return origin.loads().alone(caller);
    }

    /** @throws LoadRejectedException if the caller cannot wait any longer */
    public Load await(CompletableFuture<Turn> request, Caller caller) {
        return load(origin.loads().await(request, caller));
    }

    private Load load(Turn turn) {
        if (turn instanceof Load load) {
            return load;
        }
        origin.meters().count(CacheMeters.Event.REJECTED);
        throw (LoadRejectedException) ((Turn.Failed) turn).cause();
    }

    /** Runs a method when the limit allows it. */
    public <R> R call(Supplier<R> method) {
        Caller caller = Caller.now();
        Load load = await(request(caller), caller);
        try {
            return load.call(method);
        } finally {
            load.abandon();
        }
    }

    /** As {@link #call}, for a method that returns a stage. */
    public <R> CompletableFuture<R> callAsync(Caller caller, Supplier<CompletionStage<R>> method) {
        return requireNonNull(operations)
                .continueForCaller(acquire(caller), load -> true)
                .thenCompose(load -> {
                    try {
                        return load.call(method).whenComplete((value, failure) -> load.abandon());
                    } catch (Throwable e) {
                        load.abandon();
                        throw e;
                    }
                });
    }
}
