package io.redtier.runtime.cache;

import io.redtier.runtime.AsyncCacheLoader;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Turn;
import io.redtier.runtime.redis.ScriptValues;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Does what {@link Miss#load} does, for loaders that hold no thread. Thread-safe. */
final class AsyncLoads {

    private final AsyncOperations operations;

    AsyncLoads(AsyncOperations operations) {
        this.operations = operations;
    }

    /**
     * How a miss continues after its wait.
     *
     * @param lead      runs the caller's own load
     * @param found     converts a value that the caller gets without loading
     * @param readAgain reads the cache again
     */
    record Next<T, R>(
            BiFunction<Miss<T>, Load, CompletableFuture<R>> lead,
            Function<Lookup<T>, R> found,
            Supplier<CompletableFuture<R>> readAgain) {}

    /** Waits for the caller's turn. A caller that need not wait continues in the calling thread. */
    <T, R> CompletableFuture<R> await(Miss<T> miss, Next<T, R> next) {
        return await(miss, miss.turn(), next);
    }

    private <T, R> CompletableFuture<R> await(Miss<T> miss, CompletableFuture<Turn> turn, Next<T, R> next) {
        return turn.isDone()
                ? turn.thenCompose(ready -> resume(miss, ready, false, next))
                : turn.thenComposeAsync(ready -> resume(miss, ready, true, next), operations.callbacks());
    }

    private <T, R> CompletableFuture<R> resume(Miss<T> miss, Turn turn, boolean waited, Next<T, R> next) {
        if (turn instanceof Load load) {
            return waited && miss.lease() != null
                    ? leadAfterWait(miss, load, next)
                    : next.lead().apply(miss, load);
        }
        if (turn == Turn.Retry.READ_AGAIN) {
            return next.readAgain().get();
        }
        Lookup<T> outcome;
        try {
            outcome = miss.outcome(turn);
        } catch (RuntimeException | Error e) {
            return release(miss).thenCompose(released -> CompletableFuture.failedFuture(e));
        }
        return outcome == null
                ? await(miss, miss.alone(), next)
                : release(miss).thenApply(released -> next.found().apply(outcome));
    }

    private <T, R> CompletableFuture<R> leadAfterWait(Miss<T> miss, Load load, Next<T, R> next) {
        LeasedLoad<T> attempt = miss.nextAttempt();
        return attempt.store()
                .eval(operations.calls(), CacheStore.LEASE, attempt.leaseCall())
                .thenApply(CacheStore.LeaseReply::of)
                .<Supplier<CompletableFuture<R>>>thenApply(reply -> {
                    ValueCodec.Decoded<T> found = miss.snapshot().decode(attempt.store(), reply.parts());
                    return () -> found == null
                            ? next.lead().apply(Miss.of(attempt, reply.granted(), miss.caller()), load)
                            : CompletableFuture.completedFuture(next.found().apply(miss.found(load, found)));
                })
                .exceptionally(unavailable -> () -> next.lead().apply(miss, load))
                .thenCompose(Supplier::get);
    }

    /** As {@link Miss#lead}. */
    <T> CompletableFuture<Lookup<T>> lead(Miss<T> miss, Load load, AsyncCacheLoader<? extends T> loader) {
        if (!miss.granted()) {
            miss.origin().meters().count(CacheMeters.Event.BYPASS);
        }
        long start = System.nanoTime();
        CompletableFuture<T> loaded;
        try {
            loaded = call(load, miss.key(), loader);
        } catch (RuntimeException | Error e) {
            load.freeSlot();
            loaded = CompletableFuture.failedFuture(e);
        }
        return loaded.thenCompose(
                        value -> store(miss, value, System.nanoTime() - start).thenApply(stored -> {
                            miss.share(load, value, stored);
                            return miss.loaded(value);
                        }))
                .exceptionallyCompose(failure -> release(miss).thenCompose(released -> {
                    load.fail(AsyncOperations.cause(failure));
                    return CompletableFuture.failedFuture(AsyncOperations.cause(failure));
                }));
    }

    /** The loader's value, or its failure, among the callbacks: its own thread may be one that must not be held up. */
    private <T> CompletableFuture<T> call(Load load, String key, AsyncCacheLoader<? extends T> loader) {
        CompletableFuture<T> result = new CompletableFuture<>();
        CompletionStage<? extends T> stage = load.call(() -> loader.load(key));
        if (stage == null) {
            throw new IllegalStateException("the loader returned null; return a CompletionStage, and"
                    + " complete it with null if the value does not exist");
        }
        CompletionStage<?> unused =
                stage.whenComplete((value, failure) -> operations.callbacks().execute(() -> {
                    load.freeSlot();
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(AsyncOperations.cause(failure));
                    }
                }));
        return result;
    }

    /** Gives whether the value is stored. */
    private <T> CompletableFuture<Boolean> store(Miss<T> miss, T value, long nanos) {
        if (!miss.granted()) {
            return CompletableFuture.completedFuture(false);
        }
        LeasedLoad<T> load = miss.lease();
        CacheSnapshot<T> snapshot = load.snapshot();
        EncodedEntry<T> encoded = load.item(
                value, snapshot.meters().loaded(nanos), snapshot.policy().ttl());
        CacheStore store = load.store();
        return store.eval(
                        operations.calls(),
                        CacheStore.STORE,
                        encoded == null
                                ? store.removeCall(load.owner())
                                : store.storeCall(load.owner(), encoded.parts(), encoded.ttl()))
                .handle((reply, failure) -> {
                    if (failure != null) {
                        load.notStored(failure);
                    }
                    return failure == null && load.stored(encoded, ScriptValues.isOne(reply));
                });
    }

    /** Never fails: without Redis the lease expires. */
    private <T> CompletableFuture<Void> release(Miss<T> miss) {
        if (!miss.granted()) {
            return CompletableFuture.completedFuture(null);
        }
        CacheStore store = miss.lease().store();
        return store.eval(
                        operations.calls(),
                        CacheStore.RELEASE,
                        store.releaseCall(miss.lease().owner()))
                .handle((reply, failure) -> null);
    }

    /** Refreshes a value that was just served, if it is due. */
    <T> void refreshIfDue(
            Refresher refresher,
            CacheSnapshot<T> snapshot,
            String key,
            ValueCodec.Decoded<T> served,
            AsyncCacheLoader<? extends T> loader) {
        long left = served.value() == null ? -1 : refresher.begin(snapshot, key, served.metadata());
        if (left < 0) {
            return;
        }
        Load load = Refresher.tryStart(snapshot, key);
        if (load == null) {
            refresher.end(key);
            return;
        }
        LeasedLoad<T> lease = LeasedLoad.of(snapshot, key);
        Future<?> unused = operations
                .run(() -> lease.store()
                        .eval(
                                operations.calls(),
                                CacheStore.REFRESH,
                                lease.store().refreshCall(lease.owner(), snapshot.lease(), left))
                        .thenCompose(granted -> ScriptValues.isOne(granted)
                                ? lead(Miss.of(lease, true, Caller.now()), load, loader)
                                        .thenAccept(loaded -> snapshot.meters().count(CacheMeters.Event.REFRESH))
                                : CompletableFuture.<Void>completedFuture(null)))
                .whenComplete((done, failure) -> {
                    load.abandon();
                    refresher.end(key);
                    if (failure != null) {
                        refresher.failed(snapshot, failure);
                    }
                });
    }
}
