package io.redtier.runtime.cache;

import io.redtier.runtime.CacheLoader;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.ValueCodec.Decoded;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Turn;
import io.redtier.runtime.load.Waiter;
import java.util.concurrent.CompletableFuture;

/**
 * A read that needs the origin. It waits for its turn, and then loads the value, unless it gets that of another caller.
 *
 * @param snapshot null if the cache is not active
 * @param lease    the attempt to get the key's lease; null if Redis was not asked or did not answer
 * @param granted  whether the caller holds that lease
 */
record Miss<T>(
        Origin origin, CacheSnapshot<T> snapshot, String key, Caller caller, LeasedLoad<T> lease, boolean granted) {

    /** Returns a miss whose value is not stored. */
    static <T> Miss<T> uncached(Origin origin, CacheSnapshot<T> snapshot, String key, Caller caller) {
        return new Miss<>(origin, snapshot, key, caller, null, false);
    }

    static <T> Miss<T> of(LeasedLoad<T> lease, boolean granted, Caller caller) {
        return new Miss<>(lease.snapshot().origin(), lease.snapshot(), lease.key(), caller, lease, granted);
    }

    CompletableFuture<Turn> turn() {
        if (snapshot == null) {
            return alone();
        }
        Waiter.Kind kind = granted ? Waiter.Kind.LEASED : lease == null ? Waiter.Kind.UNCACHED : Waiter.Kind.OUTWAITED;
        return origin.loads().join(key, caller, kind);
    }

    CompletableFuture<Turn> alone() {
        return origin.loads().alone(caller);
    }

    /** See {@link Origin#outcome}. */
    Lookup<T> outcome(Turn turn) {
        return origin.outcome(snapshot, key, turn);
    }

    /** Returns the attempt to repeat after a wait, during which the lease may have expired or the value may have been stored. */
    LeasedLoad<T> nextAttempt() {
        return LeasedLoad.of(snapshot, key).ownedBy(lease.owner());
    }

    /** Ends a load whose value was found in Redis just before it would have started. */
    Lookup<T> found(Load load, Decoded<T> found) {
        share(load, found.value(), true);
        origin.meters().count(Event.STAMPEDE_AVERTED);
        return snapshot.hit(found);
    }

    void share(Load load, T value, boolean cached) {
        load.share(same -> SharedValue.of(snapshot, key, value, cached));
    }

    /** Blocks until the value is loaded; null if the caller is to read the cache again. */
    Lookup<T> load(CacheLoader<? extends T> loader) {
        boolean leading = false;
        try {
            for (CompletableFuture<Turn> next = turn(); ; next = alone()) {
                boolean waited = !next.isDone();
                Turn turn = origin.loads().await(next, caller);
                if (turn instanceof Load load) {
                    leading = true;
                    return waited && lease != null ? leadAfterWait(load, loader) : lead(load, loader);
                }
                Lookup<T> outcome = outcome(turn);
                if (outcome != null || turn == Turn.Retry.READ_AGAIN) {
                    return outcome;
                }
            }
        } finally {
            if (granted && !leading) {
                lease.release();
            }
        }
    }

    private Lookup<T> leadAfterWait(Load load, CacheLoader<? extends T> loader) {
        try {
            Miss<T> current = this;
            try {
                LeasedLoad<T> attempt = nextAttempt();
                CacheStore.LeaseReply reply = attempt.tryAcquire();
                Decoded<T> found = snapshot.decode(attempt.store(), reply.parts());
                if (found != null) {
                    return found(load, found);
                }
                current = of(attempt, reply.granted(), caller);
            } catch (RedisUnavailableException e) {
                lease.notStored(e);
            }
            return current.lead(load, loader);
        } finally {
            load.abandon();
        }
    }

    /** Calls the loader, stores the value if the lease is held, and ends the load. */
    Lookup<T> lead(Load load, CacheLoader<? extends T> loader) {
        try {
            if (!granted) {
                origin.meters().count(Event.BYPASS);
            }
            long start = System.nanoTime();
            T value = load.call(() -> LoaderCalls.load(origin.cache(), key, loader));
            load.freeSlot();
            boolean stored = granted
                    && lease.store(
                            value,
                            origin.meters().loaded(System.nanoTime() - start),
                            snapshot.policy().ttl());
            share(load, value, stored);
            return loaded(value);
        } catch (Throwable e) {
            load.freeSlot();
            try {
                if (granted) {
                    lease.release();
                }
            } finally {
                load.fail(e);
            }
            throw e;
        }
    }

    Lookup<T> loaded(T value) {
        return new Lookup<>(value, granted ? Lookup.Source.LOADED : Lookup.Source.BYPASS);
    }
}
