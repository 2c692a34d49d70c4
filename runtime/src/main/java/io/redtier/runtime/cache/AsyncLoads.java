package io.redtier.runtime.cache;

import io.redtier.runtime.AsyncCacheLoader;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.redis.ScriptValues;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;

/** Calls loaders that hold no thread, and stores what they give under a granted lease. Thread-safe. */
final class AsyncLoads {
    private final AsyncOperations operations;

    AsyncLoads(AsyncOperations operations) {
        this.operations = operations;
    }

    /** The loader's value, or its failure, among the callbacks: its own thread may be one that must not be held up. */
    <T> CompletableFuture<T> call(String key, AsyncCacheLoader<? extends T> loader) {
        CompletableFuture<T> result = new CompletableFuture<>();
        CompletionStage<? extends T> stage = loader.load(key);
        if (stage == null) {
            throw new IllegalStateException("the loader returned null; return a CompletionStage, and"
                    + " complete it with null if the value does not exist");
        }
        CompletionStage<?> unused =
                stage.whenComplete((value, failure) -> operations.callbacks().execute(() -> {
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(AsyncOperations.cause(failure));
                    }
                }));
        return result;
    }

    /** As {@link LeasedLoad#load}. */
    <T> CompletableFuture<Lookup<T>> load(LeasedLoad<T> load, AsyncCacheLoader<? extends T> loader) {
        long start = System.nanoTime();
        CompletableFuture<T> loaded;
        try {
            loaded = call(load.key(), loader);
        } catch (RuntimeException | Error e) {
            loaded = CompletableFuture.failedFuture(e);
        }
        return loaded.thenCompose(value -> store(load, value, System.nanoTime() - start))
                .exceptionallyCompose(failure -> release(load)
                        .thenCompose(released -> CompletableFuture.failedFuture(AsyncOperations.cause(failure))));
    }

    private <T> CompletableFuture<Lookup<T>> store(LeasedLoad<T> load, T value, long nanos) {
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
                    if (failure == null) {
                        load.stored(encoded, ScriptValues.isOne(reply));
                    } else {
                        load.notStored(failure);
                    }
                    return new Lookup<>(value, Lookup.Source.LOADED);
                });
    }

    /** Never fails: without Redis the lease expires. */
    private <T> CompletableFuture<Void> release(LeasedLoad<T> load) {
        CacheStore store = load.store();
        return store.eval(operations.calls(), CacheStore.RELEASE, store.releaseCall(load.owner()))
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
        LeasedLoad<T> load = LeasedLoad.of(snapshot, key);
        Future<?> unused = operations
                .run(() -> load.store()
                        .eval(
                                operations.calls(),
                                CacheStore.REFRESH,
                                load.store().refreshCall(load.owner(), snapshot.lease(), left))
                        .thenCompose(granted -> ScriptValues.isOne(granted)
                                ? load(load, loader)
                                        .thenAccept(loaded -> snapshot.meters().count(CacheMeters.Event.REFRESH))
                                : CompletableFuture.<Void>completedFuture(null)))
                .whenComplete((done, failure) -> {
                    refresher.end(key);
                    if (failure != null) {
                        refresher.failed(snapshot, failure);
                    }
                });
    }
}
