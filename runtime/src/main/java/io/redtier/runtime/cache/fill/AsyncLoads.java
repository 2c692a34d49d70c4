package io.redtier.runtime.cache.fill;

import io.redtier.runtime.AsyncCacheLoader;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.CacheMeters;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.LeaseReply;
import io.redtier.runtime.cache.fill.Miss.Next;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Outcome;
import io.redtier.runtime.load.Turn;
import io.redtier.runtime.proxy.CacheSteps.Claim;
import io.redtier.runtime.proxy.CacheSteps.Found;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;

/** Does what {@link BlockingLoads} does, for loaders that hold no thread. Thread-safe. */
public final class AsyncLoads {

    private final AsyncOperations operations;

    public AsyncLoads(AsyncOperations operations) {
        this.operations = operations;
    }

    /** Gets the value of a miss that has no tagger or expiry to call. A caller that need not wait continues in its thread. */
    public <T> CompletableFuture<Lookup<T>> load(
            Miss<T> miss, Supplier<Next<T>> first, AsyncCacheLoader<? extends T> loader) {
        return LoadContexts.forCall(operations, null, true, contexts -> load(miss, first, loader, contexts));
    }

    /** Gets the value of a miss for a call that has left its caller's thread. */
    public <T> CompletableFuture<Lookup<T>> load(
            Miss<T> miss, Supplier<Next<T>> first, AsyncCacheLoader<? extends T> loader, LoadContexts contexts) {
        return new Run<T, Lookup<T>>(
                        miss, load -> run(miss.begin(load, KeyFill.Runner.LIBRARY), loader, contexts), found -> found)
                .run(first);
    }

    /** As {@link #load}, for a caller that gets a lease and runs the load itself. */
    public <T> CompletableFuture<Claim<T>> claim(Miss<T> miss, Supplier<Next<T>> first) {
        return new Run<T, Claim<T>>(
                        miss,
                        load -> CompletableFuture.completedFuture(
                                new Claim<>(null, new ClaimedLease<>(miss.begin(load, KeyFill.Runner.CLAIMANT)))),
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
                return miss.leave().send(operations.calls()).thenCompose(released -> CompletableFuture.failedFuture(e));
            }
            if (next instanceof Next.Done<T> done) {
                return miss.leave().send(operations.calls()).thenApply(released -> found.apply(done.result()));
            }
            if (next instanceof Next.Wait<T> wait) {
                return wait.turn().isDone()
                        ? wait.turn().thenCompose(turn -> take(turn, false))
                        : wait.turn().thenComposeAsync(turn -> take(turn, true), operations.callbacks());
            }
            return deferred(CompletableFuture.completedFuture(miss.store())
                            .thenCompose(store -> miss.stale().fetch(operations, store)))
                    .thenCompose(parts -> start(() -> miss.read(parts)));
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
                            attempt -> attempt.store().eval(operations.calls(), CacheStore.LEASE, attempt.leaseCall(0)))
                    .thenApply(reply -> LeaseReply.of(reply).orExceeded()));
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
    public static RedisUnavailableException unavailable(Throwable failure) {
        if (AsyncOperations.cause(failure) instanceof RedisUnavailableException e) {
            return e;
        }
        throw new CompletionException(AsyncOperations.cause(failure));
    }

    /** As {@link BlockingLoads#run}. */
    public <T> CompletableFuture<Lookup<T>> run(
            KeyFill<T> fill, AsyncCacheLoader<? extends T> loader, LoadContexts contexts) {
        AsyncLoaderCall<T> call = new AsyncLoaderCall<>(fill.load(), contexts);
        CompletableFuture<Lookup<T>> result = call.result()
                .thenCompose(value -> call.lacksContext()
                        ? keepToCaller(fill, value)
                        : fill.finish(new Outcome.Value<>(value), operations.calls())
                                .thenApply(stored -> fill.lookup(value)))
                .exceptionallyCompose(
                        failure -> fill.finish(new Outcome.Failed<>(AsyncOperations.cause(failure)), operations.calls())
                                .thenCompose(ended -> CompletableFuture.failedFuture(AsyncOperations.cause(failure))));
        // Last, so that the tagger and the expiry run where the result is completed, with the context.
        call.start(fill.entry().key(), loader);
        return result;
    }

    /** Neither stores nor shares a value that may belong to another tenant. */
    private <T> CompletableFuture<Lookup<T>> keepToCaller(KeyFill<T> fill, T value) {
        if (fill.lease().isHeld()) {
            fill.entry().origin().meters().count(CacheMeters.Event.BYPASS);
        }
        return fill.finish(new Outcome.Abandoned<>(), operations.calls())
                .thenApply(ended -> new Lookup<>(value, Lookup.Source.BYPASS));
    }

    /**
     * Refreshes a value that was just served, if it is due, and ends the contexts.
     *
     * @param served null if the read has found nothing
     */
    public <T> void refreshIfDue(
            Refresher refresher,
            CacheSnapshot<T> snapshot,
            String key,
            Decoded<T> served,
            AsyncCacheLoader<? extends T> loader,
            LoadContexts contexts) {
        Refresher.Due due =
                served == null || served.value() == null ? null : Refresher.due(snapshot, served.metadata());
        if (due == null) {
            contexts.end();
            return;
        }
        Future<?> unused = refresher
                .refresh(snapshot, key, due, operations, fill -> run(fill, loader, contexts))
                .whenComplete((done, failure) -> contexts.end());
    }
}
