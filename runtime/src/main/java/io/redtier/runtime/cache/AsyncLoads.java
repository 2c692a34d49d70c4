package io.redtier.runtime.cache;

import io.redtier.runtime.AsyncCacheLoader;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.Miss.Next;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.cache.format.ValueCodec;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Turn;
import io.redtier.runtime.proxy.CacheSteps.Claim;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.runtime.redis.script.ScriptValues;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;

/** Does what {@link BlockingLoads} does, for loaders that hold no thread. Thread-safe. */
final class AsyncLoads {

    private final AsyncOperations operations;

    AsyncLoads(AsyncOperations operations) {
        this.operations = operations;
    }

    /** Gets the value of a miss that has no tagger or expiry to call. A caller that need not wait continues in its thread. */
    <T> CompletableFuture<Lookup<T>> load(Miss<T> miss, Supplier<Next<T>> first, AsyncCacheLoader<? extends T> loader) {
        return LoadContexts.forCall(operations, null, true, contexts -> load(miss, first, loader, contexts));
    }

    /** Gets the value of a miss for a call that has left its caller's thread. */
    <T> CompletableFuture<Lookup<T>> load(
            Miss<T> miss, Supplier<Next<T>> first, AsyncCacheLoader<? extends T> loader, LoadContexts contexts) {
        return new Run<>(miss, load -> lead(miss, load, loader, contexts), Function.<Lookup<T>>identity()).run(first);
    }

    /** As {@link #load}, for a caller that gets a lease and runs the load itself. */
    <T> CompletableFuture<Claim<T>> claim(Miss<T> miss, Supplier<Next<T>> first) {
        return new Run<T, Claim<T>>(
                        miss,
                        load -> CompletableFuture.completedFuture(
                                new Claim<>(null, ClaimedLease.of(miss, load, false))),
                        found -> new Claim<>(new Found<>(found.value(), found.source(), false), null))
                .run(first);
    }

    /** Carries out the turns of one miss. */
    private final class Run<T, R> {

        private final Miss<T> miss;
        private final Function<Load, CompletableFuture<R>> lead;
        private final Function<Lookup<T>, R> found;

        Run(Miss<T> miss, Function<Load, CompletableFuture<R>> lead, Function<Lookup<T>, R> found) {
            this.miss = miss;
            this.lead = lead;
            this.found = found;
        }

        CompletableFuture<R> run(Supplier<Next<T>> first) {
            return start(first)
                    .exceptionallyCompose(failure -> miss.servesStaleAfter(AsyncOperations.cause(failure))
                            ? staleOr(failure)
                            : CompletableFuture.failedFuture(failure));
        }

        private CompletableFuture<R> staleOr(Throwable failure) {
            return miss.stale()
                    .read(operations)
                    .thenCompose(last -> last == null
                            ? CompletableFuture.failedFuture(failure)
                            : CompletableFuture.completedFuture(found.apply(last)));
        }

        private CompletableFuture<R> start(Supplier<Next<T>> step) {
            Next<T> next;
            try {
                next = step.get();
            } catch (RuntimeException | Error e) {
                return release(miss).thenCompose(released -> CompletableFuture.failedFuture(e));
            }
            if (next.result() != null) {
                return release(miss).thenApply(released -> found.apply(next.result()));
            }
            if (next.reads()) {
                return deferred(CompletableFuture.completedFuture(miss.lease().store())
                                .thenCompose(store -> miss.stale().fetch(operations, store)))
                        .thenCompose(parts -> start(() -> miss.read(parts)));
            }
            return next.turn().isDone()
                    ? next.turn().thenCompose(turn -> take(turn, false))
                    : next.turn().thenComposeAsync(turn -> take(turn, true), operations.callbacks());
        }

        private CompletableFuture<R> take(Turn turn, boolean waited) {
            if (turn instanceof Turn.Ask ask) {
                return askRedis().thenCompose(reply -> start(() -> miss.asked(ask, reply)));
            }
            if (!(turn instanceof Load load)) {
                return start(() -> miss.after(turn));
            }
            if (!waited || !miss.renews()) {
                return lead.apply(load);
            }
            return askRedis()
                    .thenApply(reply -> miss.renewed(load, reply))
                    .thenCompose(stored ->
                            stored == null ? lead.apply(load) : CompletableFuture.completedFuture(found.apply(stored)));
        }

        private CompletableFuture<Supplier<LeaseReply>> askRedis() {
            return deferred(CompletableFuture.completedFuture(miss)
                    .thenApply(Miss::nextAttempt)
                    .thenCompose(
                            attempt -> attempt.store().eval(operations.calls(), CacheStore.LEASE, attempt.leaseCall()))
                    .thenApply(LeaseReply::of));
        }
    }

    /** Never fails: the supplier throws the failure. */
    private static <V> CompletableFuture<Supplier<V>> deferred(CompletableFuture<V> call) {
        return call.handle((reply, failure) -> () -> {
            if (failure == null) {
                return reply;
            }
            throw unavailable(failure);
        });
    }

    /** Returns the cause of a failed call if Redis is unavailable, and throws any other. */
    static RedisUnavailableException unavailable(Throwable failure) {
        if (AsyncOperations.cause(failure) instanceof RedisUnavailableException e) {
            return e;
        }
        throw new CompletionException(AsyncOperations.cause(failure));
    }

    /** As {@link BlockingLoads#lead}. */
    <T> CompletableFuture<Lookup<T>> lead(
            Miss<T> miss, Load load, AsyncCacheLoader<? extends T> loader, LoadContexts contexts) {
        if (!miss.granted()) {
            miss.origin().meters().count(CacheMeters.Event.BYPASS);
        }
        long start = System.nanoTime();
        AsyncLoaderCall<T> call = new AsyncLoaderCall<>(load, contexts);
        CompletableFuture<Lookup<T>> result = call.result()
                .thenCompose(value -> call.lacksContext()
                        ? keepToCaller(miss, load, value)
                        : store(miss, value, System.nanoTime() - start).thenApply(stored -> {
                            miss.share(load, value, stored);
                            return miss.loaded(value);
                        }))
                .exceptionallyCompose(failure -> endFailed(miss, load, AsyncOperations.cause(failure))
                        .thenCompose(released -> {
                            load.fail(AsyncOperations.cause(failure));
                            return CompletableFuture.failedFuture(AsyncOperations.cause(failure));
                        }));
        // Last, so that the tagger and the expiry run where the result is completed, with the context.
        call.start(miss.key(), loader);
        return result;
    }

    /** Neither stores nor shares a value that may belong to another tenant. */
    private <T> CompletableFuture<Lookup<T>> keepToCaller(Miss<T> miss, Load load, T value) {
        if (miss.granted()) {
            miss.origin().meters().count(CacheMeters.Event.BYPASS);
        }
        return release(miss).thenApply(released -> {
            load.abandon();
            return new Lookup<>(value, Lookup.Source.BYPASS);
        });
    }

    private <T> CompletableFuture<?> endFailed(Miss<T> miss, Load load, Throwable failure) {
        boolean answer = miss.failed(failure);
        load.freeSlot();
        return answer ? write(miss.lease(), null) : release(miss);
    }

    /** Gives whether the value is stored. */
    private <T> CompletableFuture<Boolean> store(Miss<T> miss, T value, long nanos) {
        if (!miss.writes()) {
            return CompletableFuture.completedFuture(false);
        }
        LeasedLoad<T> load = miss.lease();
        CacheSnapshot<T> snapshot = load.snapshot();
        EncodedEntry<T> encoded = load.item(
                value, snapshot.meters().loaded(nanos), snapshot.policy().ttl());
        return write(load, encoded)
                .thenCompose(stored -> !stored && load.removesStale(encoded)
                        ? write(load, null)
                        : CompletableFuture.completedFuture(stored));
    }

    /** @param encoded null deletes the previous value */
    private <T> CompletableFuture<Boolean> write(LeasedLoad<T> load, EncodedEntry<T> encoded) {
        CacheStore store = load.store();
        CompletableFuture<Boolean> stored = encoded == null
                ? store.eval(operations.calls(), CacheStore.STORE, store.removeCall(load.owner()))
                        .thenApply(reply -> load.removed(ScriptValues.isOne(reply)))
                : load.writeOf(encoded).run(operations.calls()).thenApply(outcome -> load.stored(encoded, outcome));
        return stored.exceptionally(failure -> {
            load.notStored(encoded, failure);
            return false;
        });
    }

    /** Never fails: without Redis the lease is released later. */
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

    /**
     * Refreshes a value that was just served, if it is due, and ends the contexts.
     *
     * @param served null if the read has found nothing
     */
    <T> void refreshIfDue(
            Refresher refresher,
            CacheSnapshot<T> snapshot,
            String key,
            ValueCodec.Decoded<T> served,
            AsyncCacheLoader<? extends T> loader,
            LoadContexts contexts) {
        long left = served == null || served.value() == null ? -1 : refresher.begin(snapshot, key, served.metadata());
        if (left < 0) {
            contexts.end();
            return;
        }
        Load load = Refresher.tryStart(snapshot, key);
        if (load == null) {
            contexts.end();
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
                                ? lead(Miss.refreshing(lease), load, loader, contexts)
                                        .thenAccept(loaded -> snapshot.meters().count(CacheMeters.Event.REFRESH))
                                : CompletableFuture.<Void>completedFuture(null)))
                .whenComplete((done, failure) -> {
                    contexts.end();
                    load.abandon();
                    refresher.end(key);
                    if (failure != null) {
                        refresher.failed(snapshot, failure);
                    }
                });
    }
}
