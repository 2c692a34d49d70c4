package io.redtier.runtime.cache;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.load.Load;

/**
 * The load of a {@link SplitCall}, which its caller ends with {@link #store}, {@link #abandon} or {@link #fail}. The waiting callers get
 * only an entry that is passed to {@link #store}. Without one, they run their own loads in parallel. Not thread-safe.
 */
public final class SplitLoad {
    /** How long the callers of a key that has stored nothing do not wait for other instances. */
    private static final long UNSTORED_MILLIS = 30_000;

    private final CacheSnapshot<LabeledEntry> snapshot;
    private final Miss<LabeledEntry> miss;
    private final Load load;
    private final Refresher refresher;
    private final long startedAt = System.nanoTime();

    /** Stores the result of a caller that was not granted the lease; otherwise null. */
    private final SharedLoad joined;

    /** Null unless the caller was granted the lease. */
    private final LeaseRenewal renewal;

    /** @param refresher null unless the load is an early refresh */
    SplitLoad(CacheSnapshot<LabeledEntry> snapshot, Miss<LabeledEntry> miss, Load load, Refresher refresher) {
        this.snapshot = snapshot;
        this.miss = miss;
        this.load = load;
        this.refresher = refresher;
        this.joined = !miss.writes() && miss.renews() ? SharedLoad.begin(snapshot, miss.key()) : null;
        this.renewal = miss.granted() ? LeaseRenewal.start(miss.lease()) : null;
        load.runsFor(miss.key(), refresher != null || miss.reloads());
        if (joined == null && !miss.granted()) {
            snapshot.meters().count(Event.BYPASS);
        }
    }

    /** Returns the load in which the method is to run. */
    public Load load() {
        return load;
    }

    /**
     * Stores and shares the method's result.
     *
     * @param entry null if the result is only for this caller, which also removes the value that it was to replace
     */
    public void store(LabeledEntry entry) {
        stopRenewal();
        load.freeSlot();
        try {
            boolean stored = write(entry);
            if (stored) {
                miss.origin().loads().unstored().end(miss.key());
            } else if (miss.granted() || entry == null || entry.isAbsence()) {
                // Any other result may have lost only against the result of another caller.
                rememberUnstored();
            }
            miss.share(load, entry, stored);
        } catch (Throwable e) {
            fail(e);
            throw e;
        }
        if (refresher != null) {
            snapshot.meters().count(Event.REFRESH);
        }
    }

    private boolean write(LabeledEntry entry) {
        if (joined == null) {
            return miss.writes()
                    && miss.lease().store(entry, countLoad(), snapshot.policy().ttl());
        }
        if (entry == null) {
            // The holder of the lease may still have a result to store.
            joined.release();
            return false;
        }
        return joined.store(entry);
    }

    /** Ends the load without a result to store. Removes a stale value, unless it may be the only copy. */
    public void abandon() {
        if (joined != null || (refresher == null && !snapshot.policy().holdsOnlyCopy())) {
            store(null);
            return;
        }
        stopRenewal();
        rememberUnstored();
        load.freeSlot();
        try {
            if (miss.granted()) {
                countLoad();
                miss.lease().release();
            }
        } finally {
            miss.share(load, null, false);
        }
    }

    /** Ends the load after the method has failed. */
    public void fail(Throwable failure) {
        stopRenewal();
        rememberUnstored();
        try {
            BlockingLoads.releaseAfter(failure, miss, load);
            if (joined != null) {
                joined.release();
            } else if (refresher != null) {
                refresher.failed(snapshot, failure);
            } else if (miss.granted() && !miss.servesStaleAfter(failure)) {
                countLoad();
            }
        } finally {
            load.share(key -> null);
        }
    }

    /** Returns the entry that {@code staleIfError} serves instead of a failure, or null. */
    public Lookup<LabeledEntry> staleAfter(Throwable failure) {
        return miss.servesStaleAfter(failure) ? miss.stale().read() : null;
    }

    private void rememberUnstored() {
        if (refresher == null && !miss.reloads()) {
            miss.origin().loads().unstored().begin(miss.key(), snapshot.clock().millis(), UNSTORED_MILLIS);
        }
    }

    private void stopRenewal() {
        if (renewal != null) {
            renewal.stop();
        }
    }

    private int countLoad() {
        return snapshot.meters().loaded(System.nanoTime() - startedAt);
    }
}
