package io.redtier.runtime.cache.handle;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.LeaseReply;
import io.redtier.runtime.cache.SnapshotSource;
import io.redtier.runtime.cache.fill.ClaimedLease;
import io.redtier.runtime.cache.fill.KeyFill;
import io.redtier.runtime.cache.fill.Lease;
import io.redtier.runtime.cache.fill.LeasedLoad;
import io.redtier.runtime.cache.fill.Refresher;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.load.LeaseAnswer;
import io.redtier.runtime.proxy.CacheLease;
import io.redtier.runtime.proxy.CacheSteps.Claim;
import io.redtier.runtime.redis.KeyLength;
import org.jspecify.annotations.Nullable;

/** Takes the leases to load keys, for a caller of {@link PolicySteps}. */
public final class StepLeases<T> {
    private final String name;
    private final SnapshotSource<T> snapshots;
    private final Refresher refresher;

    StepLeases(String name, SnapshotSource<T> snapshots, Refresher refresher) {
        this.name = name;
        this.snapshots = snapshots;
        this.refresher = refresher;
    }

    /** @param answer what to reply to a {@link io.redtier.runtime.load.Turn.Ask}; null if Redis has a value */
    public record Asked<V>(Claim<V> claim, LeaseAnswer answer) {}

    /**
     * As {@link PolicySteps#claim}.
     *
     * @param replace whether the caller needs the lease although a value is stored
     */
    public Asked<T> ask(String key, boolean replace) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.readable();
        if (snapshot == null) {
            return new Asked<>(new Claim<>(null, null), new LeaseAnswer.Denied());
        }
        LeasedLoad<T> load = LeasedLoad.of(snapshot, key);
        // No value has the highest generation, so each counts as absent.
        LeaseReply reply = replace
                ? load.store()
                        .takeLease(
                                load.owner(), snapshot.lease(), snapshot.isExclusive(load.store()), Long.MAX_VALUE, 0)
                : load.tryAcquire();
        Decoded<T> found = snapshot.decodeAnyAge(load.store(), reply.parts());
        if (found != null && snapshot.isStale(found.metadata())) {
            load = load.reloading(reply.parts());
            reply = load.tryAcquire();
            found = snapshot.decode(load.store(), reply.parts());
        }
        CacheLease<T> lease = reply.granted()
                ? new ClaimedLease<>(KeyFill.withoutSlot(snapshot, key, new Lease.Granted<>(load)))
                : null;
        return new Asked<>(new Claim<>(StepRead.found(snapshot, found), lease), reply.answer());
    }

    /**
     * Returns a lease that makes no other caller wait; the first load that ends is stored. Null if none can be stored.
     *
     * @throws RedisUnavailableException if Redis is
     */
    public @Nullable CacheLease<T> sharedLease(String key) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.readable();
        if (snapshot == null) {
            return null;
        }
        LeasedLoad<T> wanted = LeasedLoad.shared(snapshot, key);
        Lease<T> lease = wanted.joined(wanted.store().joinLease(wanted.owner(), snapshot.lease()));
        // Not even the first load releases the lease, because the others may still store under it.
        return lease.isHeld()
                ? new ClaimedLease<>(KeyFill.withoutSlot(snapshot, key, new Lease.Joined<>(lease.load())))
                : null;
    }

    @Nullable
    CacheLease<T> claimRefresh(String key) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.readable();
        KeyFill<T> fill =
                snapshot == null ? null : refresher.tryBegin(snapshot, key, Refresher.Due.NOW, KeyFill.Runner.CLAIMANT);
        return fill == null ? null : new ClaimedLease<>(fill);
    }

    /** Releases a lease under which nothing was loaded, so that it does not count as a load. */
    public static void releaseUnused(CacheLease<?> lease) {
        ((ClaimedLease<?>) lease).releaseUnused();
    }
}
