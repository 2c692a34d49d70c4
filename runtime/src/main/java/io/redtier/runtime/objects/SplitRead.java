package io.redtier.runtime.objects;

import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.fill.GatedCalls;
import io.redtier.runtime.cache.fill.SharedLoad;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.cache.handle.LabeledCache;
import io.redtier.runtime.key.CacheKey;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Turn;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Begins one cached call without stampede protection, whose method the framework runs after the read. A miss waits for the cache's
 * {@code loadLimit}, and reads again if it had to wait.
 *
 * @param key          null if the call bypasses Redis
 * @param withoutRedis begins the call in that case
 * @param pendingAsync finds a write-behind change without blocking
 */
record SplitRead(
        Entries entries,
        PendingChanges changes,
        CacheKey key,
        Supplier<Read> withoutRedis,
        Function<CacheKey, CompletableFuture<Lookup<Object>>> pendingAsync) {

    private LabeledCache redis() {
        return entries.redis();
    }

    Read read() {
        Read first = find();
        if (first.hit() != null) {
            return first;
        }
        reportMiss();
        return load(first);
    }

    /** Continues after a miss. */
    Read load(Read first) {
        GatedCalls gate = redis().gatedCalls();
        Caller caller = Caller.now();
        CompletableFuture<Turn> request = gate.request(caller);
        boolean waited = !request.isDone();
        Load load;
        try {
            load = gate.await(request, caller);
        } catch (LoadRejectedException e) {
            return stale(e);
        }
        return begin(first, load, waited);
    }

    /**
     * @param mayBlock whether the calling thread may wait for Redis, so that the future is complete unless the call waits for the
     *                 limit
     */
    CompletableFuture<Read> readAsync(boolean mayBlock) {
        Caller caller = Caller.now();
        return (mayBlock ? CompletableFuture.completedFuture(find()) : findAsync()).thenCompose(first -> {
            if (first.hit() != null) {
                return CompletableFuture.completedFuture(first);
            }
            reportMiss();
            CompletableFuture<Load> acquired = redis().gatedCalls().acquire(caller);
            boolean waited = !acquired.isDone();
            return acquired.thenCompose(load -> {
                        // The framework may never run the method, as for a Mono without a subscriber.
                        load.expireAfterLease();
                        return mayBlock && !waited
                                ? CompletableFuture.completedFuture(begin(first, load, false))
                                : beginAsync(first, load, waited);
                    })
                    .exceptionally(failure -> {
                        if (AsyncOperations.cause(failure) instanceof LoadRejectedException rejection) {
                            return stale(rejection);
                        }
                        throw new CompletionException(AsyncOperations.cause(failure));
                    });
        });
    }

    private void reportMiss() {
        if (key != null) {
            redis().reportUnprotectedMiss();
        }
    }

    private Read find() {
        return key == null ? withoutRedis.get() : Read.of(entries.serve(key, redis().find(key.text())));
    }

    private CompletableFuture<Read> findAsync() {
        return key == null
                ? CompletableFuture.completedFuture(withoutRedis.get())
                : redis().findAsync(key.text()).thenApply(found -> Read.of(entries.serve(key, found)));
    }

    private Read stale(LoadRejectedException rejection) {
        Lookup<Object> stale = key == null ? null : entries.serve(key, redis().stale(key.text()));
        if (stale == null) {
            throw rejection;
        }
        return Read.of(stale);
    }

    private Read begin(Read first, Load load, boolean waited) {
        try {
            Read current = key != null && waited ? find() : first;
            if (key == null || current.hit() != null) {
                return current.holding(load);
            }
            // The lease comes first: a change that is recorded later deletes it.
            SharedLoad lease = redis().beginLoad(key.text());
            return afterMiss(lease, changes.find(key)).holding(load);
        } catch (Throwable e) {
            load.abandon();
            throw e;
        }
    }

    private CompletableFuture<Read> beginAsync(Read first, Load load, boolean waited) {
        return (key != null && waited ? findAsync() : CompletableFuture.completedFuture(first))
                .thenCompose(current -> key == null || current.hit() != null
                        ? CompletableFuture.completedFuture(current)
                        : redis().beginLoadAsync(key.text())
                                .thenCompose(
                                        lease -> pendingAsync.apply(key).thenApply(change -> afterMiss(lease, change))))
                .whenComplete((read, failure) -> {
                    if (failure != null) {
                        load.abandon();
                    }
                })
                .thenApply(read -> read.holding(load));
    }

    private Read afterMiss(SharedLoad lease, Lookup<Object> pending) {
        if (!lease.mayStore()) {
            return Read.of(pending);
        }
        if (pending != null) {
            lease.store(entries.encode(key, pending.value()));
            return Read.of(pending);
        }
        return new Read(
                null,
                value -> {
                    LabeledEntry entry = entries.encode(key, value);
                    return () -> lease.store(entry);
                },
                lease::abandon,
                null);
    }
}
