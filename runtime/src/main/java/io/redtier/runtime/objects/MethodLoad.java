package io.redtier.runtime.objects;

import io.redtier.runtime.AsyncCacheLoader;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.key.CacheKey;
import io.redtier.runtime.load.Caller;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * One cached call with stampede protection. The caller that runs the method gets the method's own result, not a copy. An
 * entry that is not this caller's is invalidated and loaded again; if another one has taken its place by then, the method
 * runs without the cache.
 */
final class MethodLoad {
    private final Entries entries;
    private final CacheKey key;
    private volatile Lookup<Object> result;

    MethodLoad(Entries entries, CacheKey key) {
        this.entries = entries;
        this.key = key;
    }

    /** @param withoutCache calls the method without storing its result */
    Lookup<Object> get(Callable<Object> method, Supplier<Object> withoutCache) {
        if (entries.redis().isReplacing(key.text())) {
            // The enclosing call has the lease, which an invalidation would delete.
            return bypass(withoutCache.get());
        }
        Lookup<Object> found = attempt(method);
        if (found == null) {
            entries.redis().blocking().invalidate(key.text());
            found = attempt(method);
        }
        return found == null ? bypass(withoutCache.get()) : found;
    }

    private static Lookup<Object> bypass(Object value) {
        return new Lookup<>(value, Lookup.Source.BYPASS);
    }

    private Lookup<Object> attempt(Callable<Object> method) {
        return outcome(entries.redis().blocking().get(key.text(), text -> loaded(method.call())));
    }

    /** @param mayBlock whether the calling thread may wait for Redis, so that the method can start in it */
    CompletionStage<Lookup<Object>> getAsync(Supplier<CompletionStage<Object>> method, boolean mayBlock) {
        Caller caller = Caller.now();
        if (entries.redis().isReplacing(key.text())) {
            return entries.redis().gatedCalls().callAsync(caller, method).thenApply(MethodLoad::bypass);
        }
        CompletionStage<Lookup<Object>> first = attemptAsync(method, mayBlock);
        // If the first attempt had to wait, another thread continues here.
        boolean stillInCaller = mayBlock && first.toCompletableFuture().isDone();
        return first.thenCompose(found -> found != null
                        ? CompletableFuture.completedFuture(found)
                        : invalidate(stillInCaller).thenCompose(done -> attemptAsync(method, stillInCaller)))
                .thenCompose(found -> found == null
                        ? entries.redis().gatedCalls().callAsync(caller, method).thenApply(MethodLoad::bypass)
                        : CompletableFuture.completedFuture(found));
    }

    private CompletionStage<Boolean> invalidate(boolean mayBlock) {
        return mayBlock
                ? CompletableFuture.completedFuture(entries.redis().blocking().invalidate(key.text()))
                : entries.redis().continueForCaller(entries.redis().async().invalidate(key.text()), done -> true);
    }

    private CompletionStage<Lookup<Object>> attemptAsync(Supplier<CompletionStage<Object>> method, boolean mayBlock) {
        AsyncCacheLoader<LabeledEntry> loader = text -> method.get().thenApply(this::loaded);
        CompletionStage<Lookup<Object>> attempt = (mayBlock
                        ? entries.redis().getInCallingThread(key.text(), loader)
                        : entries.redis().async().get(key.text(), loader))
                .thenApply(this::outcome);
        return entries.redis().continueForCaller(attempt, found -> found == null);
    }

    private LabeledEntry loaded(Object value) {
        result = new Lookup<>(value, Lookup.Source.LOADED);
        return entries.encode(key, value);
    }

    private Lookup<Object> outcome(Lookup<LabeledEntry> found) {
        // A refresh runs the method although an entry was found.
        Lookup<Object> served = found.isHit() || result == null ? entries.serve(key, found) : null;
        return result == null ? served : result;
    }
}
