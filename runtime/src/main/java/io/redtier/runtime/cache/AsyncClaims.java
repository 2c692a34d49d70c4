package io.redtier.runtime.cache;

import io.redtier.runtime.CacheSteps.Claim;
import io.redtier.runtime.CacheSteps.Found;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.redis.KeyLength;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Implements {@link io.redtier.runtime.AsyncCache#claim}. Thread-safe. */
record AsyncClaims<T>(
        Origin origin,
        SnapshotSource<T> snapshots,
        AsyncOperations operations,
        AsyncMisses<T> misses,
        AsyncLoads loads) {

    CompletableFuture<Claim<T>> claim(String key) {
        return operations.run(() -> start(key, Caller.now()), unwanted -> {
            if (unwanted.lease() != null) {
                unwanted.lease().release();
            }
        });
    }

    private CompletableFuture<Claim<T>> start(String key, Caller caller) {
        KeyLength.check("cache", origin.cache(), key);
        CacheSnapshot<T> snapshot = snapshots.readable();
        if (snapshot != null) {
            return ask(snapshot, key, caller, snapshot.maxWait(key, caller));
        }
        if (origin.loads().isLimited()) {
            return await(Miss.uncached(origin, null, key, caller));
        }
        origin.meters().count(Event.BYPASS);
        return CompletableFuture.completedFuture(new Claim<>(null, null));
    }

    private CompletableFuture<Claim<T>> ask(CacheSnapshot<T> snapshot, String key, Caller caller, Duration maxWait) {
        return snapshot.refresh(operations, snapshot.policy().readFrom())
                .thenCompose(refreshed -> {
                    LeasedLoad<T> lease = LeasedLoad.of(snapshot, key);
                    return misses.claim(lease, maxWait).thenApply(claim -> next(lease, claim, caller));
                })
                .exceptionally(failure -> () -> withoutRedis(snapshot, key, caller, AsyncOperations.cause(failure)))
                .thenCompose(Supplier::get);
    }

    private Supplier<CompletableFuture<Claim<T>>> next(LeasedLoad<T> lease, LeasedLoad.Claim<T> claim, Caller caller) {
        if (claim.found() == null) {
            return () -> await(Miss.of(lease, claim.granted(), caller));
        }
        lease.snapshot().keepNear(lease.key(), lease.store(), lease.mark(), claim.found());
        return () -> CompletableFuture.completedFuture(found(lease.snapshot().hit(claim.found())));
    }

    private CompletableFuture<Claim<T>> withoutRedis(
            CacheSnapshot<T> snapshot, String key, Caller caller, Throwable failure) {
        if (!(failure instanceof RedisUnavailableException unavailable)) {
            throw new CompletionException(failure);
        }
        snapshot.failIfConfigured(unavailable);
        Lookup<T> stale = snapshot.stale(key);
        return stale == null
                ? await(Miss.uncached(origin, snapshot, key, caller))
                : CompletableFuture.completedFuture(found(stale));
    }

    private CompletableFuture<Claim<T>> await(Miss<T> miss) {
        return loads.await(
                miss,
                new AsyncLoads.Next<>(
                        this::lease,
                        this::found,
                        () -> ask(miss.snapshot(), miss.key(), miss.caller(), Duration.ZERO)));
    }

    private CompletableFuture<Claim<T>> lease(Miss<T> miss, Load load) {
        return CompletableFuture.completedFuture(
                new Claim<>(null, ClaimedLease.of(miss, load, false, () -> misses.loaded(miss))));
    }

    private Claim<T> found(Lookup<T> lookup) {
        return new Claim<>(new Found<>(lookup.value(), lookup.source(), false), null);
    }
}
