package io.redtier.runtime.cache;

import io.redtier.runtime.CacheLease;
import io.redtier.runtime.CacheSteps.Claim;
import io.redtier.runtime.CacheSteps.Found;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.redis.KeyLength;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Implements {@link io.redtier.runtime.AsyncCache#claim}. Thread-safe. */
record AsyncClaims<T>(
        String name,
        SnapshotSource<T> snapshots,
        CacheMeters meters,
        AsyncOperations operations,
        AsyncMisses<T> misses) {

    CompletableFuture<Claim<T>> claim(String key) {
        return operations.run(() -> start(key), unwanted -> {
            if (unwanted.lease() != null) {
                unwanted.lease().release();
            }
        });
    }

    private CompletableFuture<Claim<T>> start(String key) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.readable();
        if (snapshot == null) {
            return CompletableFuture.completedFuture(bypass());
        }
        return snapshot.refresh(operations, snapshot.policy().readFrom())
                .thenCompose(refreshed -> await(LeasedLoad.of(snapshot, key)))
                .exceptionally(failure -> withoutRedis(snapshot, key, AsyncOperations.cause(failure)));
    }

    private CompletableFuture<Claim<T>> await(LeasedLoad<T> load) {
        return misses.claim(load).thenApply(claim -> {
            if (claim.found() != null) {
                load.snapshot().keepNear(load.key(), load.store(), load.mark(), claim.found());
                return found(load.snapshot().hit(claim.found()));
            }
            return claim.granted()
                    ? new Claim<>(
                            null,
                            new AwaitedLease<>(
                                    new PolicySteps.HeldLease<>(load, false, System.nanoTime()),
                                    () -> misses.loaded(load)))
                    : bypass();
        });
    }

    private Claim<T> withoutRedis(CacheSnapshot<T> snapshot, String key, Throwable failure) {
        if (!(failure instanceof RedisUnavailableException unavailable)) {
            throw new CompletionException(failure);
        }
        snapshot.failIfConfigured(unavailable);
        Lookup<T> stale = snapshot.stale(key);
        return stale == null ? bypass() : found(stale);
    }

    private Claim<T> found(Lookup<T> lookup) {
        return new Claim<>(new Found<>(lookup.value(), lookup.source(), false), null);
    }

    private Claim<T> bypass() {
        meters.count(Event.BYPASS);
        return new Claim<>(null, null);
    }

    /** A lease whose end wakes the callers of this process that wait for its key. */
    private record AwaitedLease<V>(CacheLease<V> lease, Runnable wake) implements CacheLease<V> {
        @Override
        public boolean store(V value, Duration atMost) {
            try {
                return lease.store(value, atMost);
            } finally {
                wake.run();
            }
        }

        @Override
        public boolean storeAt(String key, V value, Duration kept) {
            return lease.storeAt(key, value, kept);
        }

        @Override
        public void release() {
            lease.release();
            wake.run();
        }

        @Override
        public CacheLease<V> tagged(Collection<String> tags) {
            return new AwaitedLease<>(lease.tagged(tags), wake);
        }

        @Override
        public boolean isInvalidated(Collection<String> tags) {
            return lease.isInvalidated(tags);
        }
    }
}
