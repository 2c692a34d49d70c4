package io.redtier.runtime.cache;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Turn;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One caller that has missed one key. It carries out the turns that {@link io.redtier.runtime.load.CacheLoads} gives it, until
 * it has a result or a load. {@link BlockingLoads} does so in the caller's thread, and {@link AsyncLoads} without one. For one thread
 * at a time.
 */
final class Miss<T> {

    private final Origin origin;

    /** Null if the cache is not active. */
    private final CacheSnapshot<T> snapshot;

    private final String key;
    private Caller caller;

    /** Null if the caller may always wait, or has left its wait. */
    private WaitPermission permission;

    /** Whether the caller has joined those who ask Redis, and has not asked yet. */
    private boolean awaitsAnswer;

    /** The latest attempt to get the key's lease; null if Redis is not asked. */
    private LeasedLoad<T> lease;

    private boolean granted;
    private boolean loadsAlone;
    private volatile boolean delayed;

    /** The stale entry that this caller reloads, or null. */
    private List<byte[]> staleParts;

    /** Why the request for the lease has failed, in a cache with {@code staleIfError}; otherwise null. */
    private RedisUnavailableException leaseFailure;

    /** How a miss continues: with a result, with a turn, or without either with a {@link Miss#read} of the stale value. */
    record Next<V>(Lookup<V> result, CompletableFuture<Turn> turn) {
        boolean reads() {
            return result == null && turn == null;
        }
    }

    Miss(Origin origin, CacheSnapshot<T> snapshot, String key, Caller caller) {
        this.origin = origin;
        this.snapshot = snapshot;
        this.key = key;
        this.caller = caller;
    }

    static <T> Miss<T> of(CacheSnapshot<T> snapshot, String key, Caller caller) {
        return new Miss<>(snapshot.origin(), snapshot, key, caller);
    }

    /** Returns the miss of a caller that leaves its wait unless it has the permission. */
    static <T> Miss<T> of(CacheSnapshot<T> snapshot, String key, Caller caller, WaitPermission permission) {
        Miss<T> miss = of(snapshot, key, caller);
        miss.permission = permission;
        return miss;
    }

    /** Returns the miss of a refresh, which holds the lease. */
    static <T> Miss<T> refreshing(LeasedLoad<T> lease) {
        Miss<T> miss = of(lease.snapshot(), lease.key(), Caller.now());
        miss.lease = lease.refreshing();
        miss.granted = true;
        return miss;
    }

    /** Begins the wait. */
    Next<T> join() {
        if (snapshot == null || origin.loads().isReplacing(key)) {
            return alone();
        }
        nextAttempt();
        return snapshot.policy().staleIfError() != null && stale().isPaused() ? new Next<>(null, null) : joinAskers();
    }

    /** Begins a wait for the loads of this process only. The load then shares its lease with other instances. */
    Next<T> joinLocally() {
        nextAttempt();
        return new Next<>(null, origin.loads().join(key, caller, false, null));
    }

    private Next<T> joinAskers() {
        leaseFailure = null;
        awaitsAnswer = true;
        WaitPermission required = permission;
        Runnable onDelay = required == null ? this::countDelay : () -> required.whenGranted(this::countDelay);
        return new Next<>(null, origin.loads().join(key, caller, true, onDelay));
    }

    /** Cancels a pending turn if the caller may not wait, and returns how the miss then continues; otherwise null. */
    Next<T> leaveUnlessPermitted(CompletableFuture<Turn> turn) {
        if (permission == null || permission.check() || !turn.cancel(false)) {
            return null;
        }
        permission = null;
        caller = Caller.withoutWaiting();
        return new Next<>(null, origin.loads().join(key, caller, awaitsAnswer, null));
    }

    /** Redis may still answer reads, so a stale value remains usable. */
    private Next<T> withoutLease(RedisUnavailableException cause) {
        if (snapshot.policy().staleIfError() == null || granted) {
            return withoutRedis(cause);
        }
        leaseFailure = cause;
        // Redis may still grant the failed request, after an invalidation. The next load must not store under that
        // lease.
        lease = LeasedLoad.of(snapshot, key);
        return new Next<>(null, null);
    }

    /** @param redis gives the entry, or throws the failure of its read */
    Next<T> read(Supplier<List<byte[]>> redis) {
        List<byte[]> parts;
        Decoded<T> found;
        try {
            parts = redis.get();
            found = snapshot.decodeAnyAge(lease.store(), parts);
        } catch (RedisUnavailableException e) {
            return withoutRedis(e);
        }
        if (found == null) {
            return leaseFailure == null ? joinAskers() : withoutRedis(leaseFailure);
        }
        if (leaseFailure == null || !snapshot.isStale(found.metadata()) || !stale().beginWithoutLease()) {
            return new Next<>(hit(found), null);
        }
        staleParts = parts;
        lease = lease.reloading(parts);
        return new Next<>(null, origin.loads().join(key, caller, false, null));
    }

    Next<T> read() {
        return read(() -> snapshot.read(lease.store(), ReadFrom.Primary));
    }

    /** Returns whether a load that had to wait asks for its lease again. */
    boolean renews() {
        return lease != null && leaseFailure == null;
    }

    /** Continues as the policy says for a Redis that is unavailable. */
    Next<T> withoutRedis(RedisUnavailableException cause) {
        if (granted) {
            lease.store().releaseLater(lease.owner());
        }
        lease = null;
        granted = false;
        snapshot.failIfConfigured(cause);
        Lookup<T> stale = snapshot.stale(key);
        return new Next<>(stale, stale == null ? origin.loads().join(key, caller, false, null) : null);
    }

    private Next<T> alone() {
        loadsAlone = true;
        return new Next<>(null, origin.loads().alone(caller));
    }

    private void countDelay() {
        delayed = true;
        origin.meters().count(Event.WAIT);
    }

    /** Prepares a request for the lease, with what this process now knows about invalidations. */
    LeasedLoad<T> nextAttempt() {
        lease = LeasedLoad.of(snapshot, key, lease == null ? CacheSnapshot.newOwner() : lease.owner());
        // During a pause, the request finds the stale value again.
        if (reloads() && !stale().isPaused()) {
            lease = lease.reloading(staleParts);
        }
        return lease;
    }

    /** Begins the wait, and asks Redis in the caller's thread unless another caller does. */
    Next<T> joinAndAsk() {
        Next<T> next = join();
        // The second request replaces a stale value.
        next = askIfDue(next.reads() ? read() : next);
        next = reloads() ? askIfDue(next) : next;
        return next.reads() ? read() : next;
    }

    private Next<T> askIfDue(Next<T> next) {
        return next.turn() != null && next.turn().getNow(null) instanceof Turn.Ask ask ? ask(ask) : next;
    }

    Next<T> ask(Turn.Ask ask) {
        return asked(ask, () -> nextAttempt().tryAcquire());
    }

    /** @param redis gives the reply to {@link #nextAttempt}, or throws its failure */
    Next<T> asked(Turn.Ask ask, Supplier<LeaseReply> redis) {
        awaitsAnswer = false;
        LeaseReply reply;
        Decoded<T> found;
        try {
            reply = redis.get();
            found = decode(reply);
        } catch (RedisUnavailableException e) {
            ask.finish(Thread.currentThread().isInterrupted() ? null : new Turn.Unavailable(e));
            return withoutLease(e);
        } catch (Throwable e) {
            ask.finish(null);
            throw e;
        }
        if (found != null) {
            ask.finish(new Turn.Found(new FoundValue(reply.parts(), snapshot.codec(), found)));
            if (snapshot.isStale(found.metadata()) && !stale().isPaused()) {
                staleParts = reply.parts();
                return new Next<>(null, origin.loads().reload(caller));
            }
            return new Next<>(hit(found), null);
        }
        if (reloads() && reply.answer() != null && (!granted || stale().isPaused())) {
            Decoded<T> last = snapshot.decodeAnyAge(lease.store(), staleParts);
            if (last != null) {
                return new Next<>(stale().serve(last), null);
            }
        }
        // Without an answer, the value was unreadable and is deleted by now, or a tag has invalidated it.
        return new Next<>(
                null, reply.answer() == null ? CompletableFuture.completedFuture(ask) : ask.reply(reply.answer()));
    }

    private Decoded<T> decode(LeaseReply reply) {
        granted = reply.granted();
        return snapshot.decodeAnyAge(lease.store(), reply.parts());
    }

    /** Continues after a turn that needs no I/O. */
    Next<T> after(Turn turn) {
        awaitsAnswer = false;
        if (turn instanceof Turn.Unavailable unavailable) {
            return withoutLease(unavailable.cause());
        }
        if (turn instanceof Turn.Found stored) {
            try {
                Decoded<T> found = FoundValue.copy(stored, snapshot, lease.store());
                return found == null ? join() : new Next<>(hit(found), null);
            } catch (RedisUnavailableException e) {
                return withoutRedis(e);
            }
        }
        if (turn instanceof Turn.Failed failed && !failed.concerns(Set.of(key))) {
            return alone();
        }
        Lookup<T> outcome = origin.outcome(snapshot, key, turn);
        return outcome == null ? alone() : new Next<>(outcome, null);
    }

    private Lookup<T> hit(Decoded<T> found) {
        if (snapshot.isStale(found.metadata())) {
            return stale().serve(found);
        }
        snapshot.keepNear(key, lease.store(), lease.mark(), found);
        // A claim also finds absences that were cached long before.
        return delayed || found.value() != null ? snapshot.averted(found) : snapshot.hit(found);
    }

    /**
     * Takes the reply to a last request before a load that had to wait: the lease may have expired meanwhile.
     *
     * @return the value if it has been stored by now, which ends the load; otherwise null
     */
    Lookup<T> renewed(Load load, Supplier<LeaseReply> redis) {
        try {
            Decoded<T> found = decode(redis.get());
            if (found == null) {
                return null;
            }
            if (snapshot.isStale(found.metadata())) {
                load.decline();
                return hit(found);
            }
            share(load, found.value(), true);
            return hit(found);
        } catch (RedisUnavailableException e) {
            lease.notStored(e);
            return null;
        } catch (Throwable e) {
            load.abandon();
            throw e;
        }
    }

    Turn await(CompletableFuture<Turn> turn) {
        return loadsAlone ? origin.loads().await(turn, caller) : origin.loads().awaitUnlessCyclic(key, turn, caller);
    }

    boolean reloads() {
        return staleParts != null;
    }

    /** Returns whether the result goes to Redis. A reload that has lost its lease may still have to remove the stale value. */
    boolean writes() {
        return granted || (reloads() && lease != null);
    }

    StaleValue<T> stale() {
        return new StaleValue<>(snapshot, key);
    }

    boolean servesStaleAfter(Throwable failure) {
        return reloads() && stale().replaces(failure);
    }

    /** Reports the loader's exception before its slot is freed. Returns whether it is an answer that removes the value. */
    boolean failed(Throwable failure) {
        if (!reloads()) {
            return false;
        }
        stale().failed(failure);
        return lease != null && stale().isAnswer(failure);
    }

    Lookup<T> loaded(T value) {
        return new Lookup<>(value, granted ? Lookup.Source.LOADED : Lookup.Source.BYPASS);
    }

    void share(Load load, T value, boolean cached) {
        if (reloads() && leaseFailure != null) {
            stale().loadedWithoutLease();
        }
        load.share(same -> SharedValue.of(snapshot, key, value, cached));
    }

    Origin origin() {
        return origin;
    }

    String key() {
        return key;
    }

    LeasedLoad<T> lease() {
        return lease;
    }

    boolean granted() {
        return granted;
    }
}
