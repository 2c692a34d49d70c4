package io.redtier.runtime.cache.fill;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.Outcome;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One blocking call with stampede protection, up to the point where its caller runs the method. Not thread-safe. */
public final class SplitCall {
    private final CacheSnapshot<LabeledEntry> snapshot;
    private final String key;
    private final Refresher refresher;

    /** The entry that {@link #find} has read from Redis, which may be stale; or null. */
    private @Nullable Decoded<LabeledEntry> stored;

    private @Nullable RedisUnavailableException readFailure;

    /** The same for all waits of the call, which share one {@code maxWait}. */
    private @Nullable Caller caller;

    public SplitCall(CacheSnapshot<LabeledEntry> snapshot, String key, Refresher refresher) {
        this.snapshot = snapshot;
        this.key = key;
        this.refresher = refresher;
    }

    /** As {@code LabeledCache.find}. */
    public @Nullable Lookup<LabeledEntry> find() {
        Lookup<LabeledEntry> near = snapshot.nearHit(key);
        if (near != null) {
            return near;
        }
        try {
            CacheStore store = snapshot.store(key);
            NearCache.Mark mark = snapshot.mark(key);
            stored = snapshot.decodeAnyAge(store, snapshot.read(store));
            if (stored == null || snapshot.isStale(stored.metadata())) {
                return null;
            }
            snapshot.keepNear(key, store, mark, stored);
            return CacheSnapshot.lookup(stored);
        } catch (RedisUnavailableException e) {
            snapshot.failIfConfigured(e);
            readFailure = e;
            return snapshot.stale(key);
        }
    }

    /** Starts the early refresh of a hit; null if none is due, or another caller runs it. */
    public @Nullable SplitLoad tryRefresh() {
        Refresher.Due due = stored == null || requireNonNull(stored.value()).isAbsence() || holdsOnlyCopy()
                ? null
                : Refresher.due(snapshot, stored.metadata());
        KeyFill<LabeledEntry> fill =
                due == null ? null : refresher.tryBegin(snapshot, key, due, KeyFill.Runner.FRAMEWORK);
        return fill == null ? null : new SplitLoad(fill);
    }

    /** Returns whether the method may be unable to load a stored value again. */
    public boolean holdsOnlyCopy() {
        return snapshot.policy().holdsOnlyCopy();
    }

    /** Returns whether the policy lets only one caller load after this miss. Otherwise, use a {@link SharedLoad}. */
    public boolean isExclusive() {
        return snapshot.policy().stampedeProtection().mode() == StampedeProtection.Mode.Lock
                || (stored != null && snapshot.isStale(stored.metadata()));
    }

    /**
     * Blocks after a miss until the caller has an entry, or is to run the method.
     *
     * @param mayWait returns whether the caller may wait for the loads of others, for at most {@code maxWait}; is called only if
     *     the caller would block
     * @param onLoad becomes responsible for ending the load
     */
    public <R> R await(
            BooleanSupplier mayWait, Function<Lookup<LabeledEntry>, R> onEntry, Function<SplitLoad, R> onLoad) {
        if (caller == null) {
            caller = Caller.bounded();
        }
        Miss<LabeledEntry> miss = Miss.of(snapshot, key, caller, new WaitPermission(mayWait));
        return BlockingLoads.await(miss, begin(miss), onEntry, load -> {
            KeyFill<LabeledEntry> fill = miss.begin(load, KeyFill.Runner.FRAMEWORK);
            try {
                return onLoad.apply(new SplitLoad(fill));
            } catch (Throwable e) {
                fill.finish(new Outcome.Abandoned<>());
                throw e;
            }
        });
    }

    private Miss.Next<LabeledEntry> begin(Miss<LabeledEntry> miss) {
        if (readFailure != null) {
            return miss.withoutRedis(readFailure);
        }
        // Another instance can pass on only a result that it stores.
        boolean storesNothing = stored == null
                && snapshot.origin()
                        .loads()
                        .unstored()
                        .contains(key, snapshot.clock().millis());
        return storesNothing ? miss.joinLocally() : miss.join();
    }
}
