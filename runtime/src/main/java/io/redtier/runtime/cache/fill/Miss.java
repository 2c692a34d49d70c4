package io.redtier.runtime.cache.fill;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.LeaseReply;
import io.redtier.runtime.cache.Origin;
import io.redtier.runtime.cache.SharedValue;
import io.redtier.runtime.cache.fill.KeyFill.Purpose;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.load.CacheLoads;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Turn;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One caller that has missed one key. It carries out the turns that {@link CacheLoads} gives it, until
 * it has a result or a {@link KeyFill}. {@link BlockingLoads} does so in the caller's thread, and {@link AsyncLoads} without one. For one thread
 * at a time.
 */
public final class Miss<T> {

    private final KeyFill.Entry<T> entry;
    private final CacheLoads loads;

    private final String key;
    private Caller caller;

    /** Null if the caller may always wait, or has left its wait. */
    private @Nullable WaitPermission permission;

    private Lease<T> lease = new Lease.None<>();
    private Purpose purpose = Purpose.MISSING;
    private volatile boolean delayed;

    /** How a miss continues. */
    public sealed interface Next<V> {
        record Done<V>(Lookup<V> result) implements Next<V> {}

        /** With a {@link Miss#read} of the stale value. */
        record Read<V>() implements Next<V> {}

        record Wait<V>(CompletableFuture<Turn> turn, Awaited awaited) implements Next<V> {}
    }

    enum Awaited {
        /** The first answer of Redis. */
        REDIS,
        LOAD,
        /** Only a slot, for a load that is not shared. */
        SLOT
    }

    public Miss(Origin origin, @Nullable CacheSnapshot<T> snapshot, String key, Caller caller) {
        this.entry = new KeyFill.Entry<>(origin, snapshot, key);
        this.loads = origin.loads();
        this.key = key;
        this.caller = caller;
    }

    public static <T> Miss<T> of(CacheSnapshot<T> snapshot, String key, Caller caller) {
        return new Miss<>(snapshot.origin(), snapshot, key, caller);
    }

    /** Returns the miss of a caller that leaves its wait unless it has the permission. */
    static <T> Miss<T> of(CacheSnapshot<T> snapshot, String key, Caller caller, WaitPermission permission) {
        Miss<T> miss = of(snapshot, key, caller);
        miss.permission = permission;
        return miss;
    }

    /** Begins the wait. */
    public Next<T> join() {
        if (entry.snapshot() == null || loads.isReplacing(key)) {
            return alone();
        }
        nextAttempt();
        return snapshot().policy().staleIfError() != null && stale().isPaused() ? new Next.Read<>() : joinAskers();
    }

    /** Begins a wait for the loads of this process only. The load then shares its lease with other instances. */
    Next<T> joinLocally() {
        nextAttempt();
        return joinLoads();
    }

    private Next<T> joinLoads() {
        return new Next.Wait<>(loads.join(key, caller, false, null), Awaited.LOAD);
    }

    private Next<T> joinAskers() {
        WaitPermission required = permission;
        Runnable onDelay = required == null ? this::countDelay : () -> required.whenGranted(this::countDelay);
        return new Next.Wait<>(loads.join(key, caller, true, onDelay), Awaited.REDIS);
    }

    private Next<T> alone() {
        return new Next.Wait<>(loads.alone(caller), Awaited.SLOT);
    }

    private void countDelay() {
        delayed = true;
        entry.origin().meters().count(Event.WAIT);
    }

    /** Cancels a pending turn if the caller may not wait, and returns how the miss then continues; otherwise null. */
    @Nullable
    Next<T> leaveUnlessPermitted(Next.Wait<T> wait) {
        if (permission == null || permission.check() || !wait.turn().cancel(false)) {
            return null;
        }
        permission = null;
        caller = Caller.withoutWaiting();
        return new Next.Wait<>(loads.join(key, caller, wait.awaited() == Awaited.REDIS, null), wait.awaited());
    }

    Turn await(Next.Wait<T> wait) {
        return wait.awaited() == Awaited.SLOT
                ? loads.await(wait.turn(), caller)
                : loads.awaitUnlessCyclic(key, wait.turn(), caller);
    }

    /** Redis may still answer reads, so a stale value remains usable. */
    private Next<T> withoutLease(RedisUnavailableException cause) {
        if (snapshot().policy().staleIfError() == null || lease.isHeld()) {
            return withoutRedis(cause);
        }
        // Redis may still grant the failed request, after an invalidation. The next load must not store under that
        // lease.
        lease = new Lease.Unreachable<>(LeasedLoad.of(snapshot(), key), cause);
        return new Next.Read<>();
    }

    /** Continues as the policy says for a Redis that is unavailable. */
    public Next<T> withoutRedis(RedisUnavailableException cause) {
        if (lease.isHeld()) {
            store().releaseLater(lease.load().owner());
        }
        lease = new Lease.None<>();
        snapshot().failIfConfigured(cause);
        Lookup<T> stale = snapshot().stale(key);
        return stale == null ? joinLoads() : new Next.Done<>(stale);
    }

    /** @param redis gives the entry, or throws the failure of its read */
    Next<T> read(Supplier<List<byte[]>> redis) {
        List<byte[]> parts;
        Decoded<T> found;
        try {
            parts = redis.get();
            found = snapshot().decodeAnyAge(store(), parts);
        } catch (RedisUnavailableException e) {
            return withoutRedis(e);
        }
        if (!(lease instanceof Lease.Unreachable<T> unreachable)) {
            return found == null ? joinAskers() : new Next.Done<>(hit(found));
        }
        if (found == null) {
            return withoutRedis(unreachable.cause());
        }
        if (!snapshot().isStale(found.metadata()) || !stale().beginWithoutLease()) {
            return new Next.Done<>(hit(found));
        }
        purpose = new Purpose.Reload(parts);
        lease = new Lease.Unreachable<>(lease.load().reloading(parts), unreachable.cause());
        return joinLoads();
    }

    Next<T> read() {
        return read(() -> snapshot().read(store(), ReadFrom.Primary));
    }

    /** Returns whether a load that had to wait asks for its lease again. */
    boolean renews() {
        return lease instanceof Lease.Wanted || lease.isHeld();
    }

    /** Prepares a request for the lease, with what this process now knows about invalidations. */
    LeasedLoad<T> nextAttempt() {
        LeasedLoad<T> attempt = LeasedLoad.of(
                snapshot(),
                key,
                lease instanceof Lease.None
                        ? CacheSnapshot.newOwner()
                        : lease.load().owner());
        // During a pause, the request finds the stale value again.
        if (purpose instanceof Purpose.Reload reload && !stale().isPaused()) {
            attempt = attempt.reloading(reload.parts());
        }
        setLease(attempt, lease.isHeld());
        return attempt;
    }

    private void setLease(LeasedLoad<T> attempt, boolean granted) {
        lease = granted ? new Lease.Granted<>(attempt) : new Lease.Wanted<>(attempt);
    }

    /** Begins the wait, and asks Redis in the caller's thread unless another caller does. */
    public Next<T> joinAndAsk() {
        Next<T> next = askIfDue(readIfDue(join()));
        // The second request replaces a stale value.
        return readIfDue(purpose instanceof Purpose.Reload ? askIfDue(next) : next);
    }

    private Next<T> readIfDue(Next<T> next) {
        return next instanceof Next.Read ? read() : next;
    }

    private Next<T> askIfDue(Next<T> next) {
        return next instanceof Next.Wait<T> wait && wait.turn().getNow(null) instanceof Turn.Ask ask ? ask(ask) : next;
    }

    Next<T> ask(Turn.Ask ask) {
        return asked(ask, () -> nextAttempt().tryAcquire());
    }

    /** @param redis gives the reply to {@link #nextAttempt}, or throws its failure */
    Next<T> asked(Turn.Ask ask, Supplier<LeaseReply> redis) {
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
            ask.finish(new Turn.Found(new FoundValue(reply.parts(), snapshot().codec(), found)));
            if (snapshot().isStale(found.metadata()) && !stale().isPaused()) {
                purpose = new Purpose.Reload(reply.parts());
                return new Next.Wait<>(loads.reload(caller), Awaited.LOAD);
            }
            return new Next.Done<>(hit(found));
        }
        if (reply.answer() == null) {
            // The value was unreadable and is deleted by now, or a tag has invalidated it.
            return new Next.Wait<>(CompletableFuture.completedFuture(ask), Awaited.LOAD);
        }
        if (purpose instanceof Purpose.Reload reload && (!lease.isHeld() || stale().isPaused())) {
            Decoded<T> last = snapshot().decodeAnyAge(store(), reload.parts());
            if (last != null) {
                return new Next.Done<>(stale().serve(last));
            }
        }
        return new Next.Wait<>(ask.reply(reply.answer()), Awaited.LOAD);
    }

    private Decoded<T> decode(LeaseReply reply) {
        setLease(lease.load(), reply.granted());
        return snapshot().decodeAnyAge(store(), reply.parts());
    }

    /** Continues after a turn that needs no I/O. */
    Next<T> after(Turn turn) {
        if (turn instanceof Turn.Unavailable unavailable) {
            return withoutLease(unavailable.cause());
        }
        if (turn instanceof Turn.Found stored) {
            try {
                Decoded<T> found = FoundValue.copy(stored, snapshot(), store());
                return found == null ? join() : new Next.Done<>(hit(found));
            } catch (RedisUnavailableException e) {
                return withoutRedis(e);
            }
        }
        if (turn instanceof Turn.Failed failed && !failed.concerns(Set.of(key))) {
            return alone();
        }
        Lookup<T> outcome = entry.origin().outcome(entry.snapshot(), key, turn);
        return outcome == null ? alone() : new Next.Done<>(outcome);
    }

    private Lookup<T> hit(Decoded<T> found) {
        if (snapshot().isStale(found.metadata())) {
            return stale().serve(found);
        }
        snapshot().keepNear(key, store(), lease.load().mark(), found);
        // A claim also finds absences that were cached long before.
        return delayed || found.value() != null
                ? snapshot().averted(found)
                : snapshot().hit(found);
    }

    /**
     * Takes the reply to a last request before a load that had to wait: the lease may have expired meanwhile.
     *
     * @return the value if it has been stored by now, so that the load does not begin; otherwise null
     */
    @Nullable
    Lookup<T> renewed(Load load, Supplier<LeaseReply> redis) {
        try {
            Decoded<T> found = decode(redis.get());
            if (found == null) {
                return null;
            }
            if (snapshot().isStale(found.metadata())) {
                load.decline();
            } else {
                load.share(same -> SharedValue.of(snapshot(), key, found.value(), true));
            }
            return hit(found);
        } catch (RedisUnavailableException e) {
            lease.load().notStored(e);
            return null;
        } catch (Throwable e) {
            load.abandon();
            throw e;
        }
    }

    /** Begins the load, which takes over the lease. A framework without the lease stores under a shared one. */
    KeyFill<T> begin(Load load, KeyFill.Runner runner) {
        Lease<T> own = lease;
        lease = new Lease.None<>();
        try {
            if (runner == KeyFill.Runner.FRAMEWORK
                    && own instanceof Lease.Wanted
                    && purpose instanceof Purpose.Missing) {
                own = SharedLoad.join(snapshot(), key);
            }
            return new KeyFill<>(entry, load, own, purpose, runner);
        } catch (Throwable e) {
            load.abandon();
            throw e;
        }
    }

    /** Returns the end of a lease that no load has taken over. */
    LeaseEnd leave() {
        return lease.isHeld() ? new LeaseEnd.Release(lease.load()) : LeaseEnd.NOTHING;
    }

    boolean servesStaleAfter(Throwable failure) {
        return purpose instanceof Purpose.Reload && stale().replaces(failure);
    }

    private CacheSnapshot<T> snapshot() {
        return entry.active();
    }

    StaleValue<T> stale() {
        return entry.stale();
    }

    CacheStore store() {
        return lease.load().store();
    }
}
