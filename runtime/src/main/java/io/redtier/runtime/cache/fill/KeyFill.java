package io.redtier.runtime.cache.fill;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.EntryEncoder;
import io.redtier.runtime.cache.Origin;
import io.redtier.runtime.cache.SharedValue;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.load.Fill;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Outcome;
import io.redtier.runtime.load.Turn;
import io.redtier.runtime.redis.AsyncCalls;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The {@link Fill} of one key. It renews the lease, decides what Redis gets for each outcome, and counts the load. Thread-safe. */
public final class KeyFill<T> extends Fill<T> {

    /** Who runs the loader. */
    public enum Runner {
        LIBRARY,
        /** A framework, between a read and a put. Its lease is renewed, and the waiting callers never get its failure. */
        FRAMEWORK,
        /** A caller that may never end the load. */
        CLAIMANT
    }

    /** Why the key is loaded. */
    sealed interface Purpose {
        Purpose MISSING = new Missing();

        record Missing() implements Purpose {}

        /** @param parts the stale entry */
        record Reload(List<byte[]> parts) implements Purpose {}

        record Refresh(Refresher refresher) implements Purpose {}
    }

    /**
     * @param snapshot null if the cache is not active
     */
    record Entry<T>(Origin origin, @Nullable CacheSnapshot<T> snapshot, String key) {
        static <T> Entry<T> of(CacheSnapshot<T> snapshot, String key) {
            return new Entry<>(snapshot.origin(), snapshot, key);
        }

        /** Only for an active cache. */
        CacheSnapshot<T> active() {
            return requireNonNull(snapshot);
        }

        StaleValue<T> stale() {
            return new StaleValue<>(active(), key);
        }
    }

    private final Entry<T> entry;
    private final Lease<T> lease;
    private final Purpose purpose;
    private final Runner runner;
    private final @Nullable LeaseRenewal renewal;
    private final long startedAt = System.nanoTime();
    private volatile boolean counted;

    KeyFill(Entry<T> entry, @Nullable Load load, Lease<T> lease, Purpose purpose, Runner runner) {
        super(load);
        this.entry = entry;
        this.lease = lease;
        this.purpose = purpose;
        this.runner = runner;
        this.renewal = runner == Runner.FRAMEWORK && isExclusive() ? LeaseRenewal.start(lease.load()) : null;
        if (runner == Runner.CLAIMANT && load != null) {
            load.expireAfterLease();
        }
        if (runner == Runner.CLAIMANT ? !writes() : !lease.isHeld()) {
            entry.origin().meters().count(Event.BYPASS);
        }
    }

    /** Returns the fill of a caller that gets and frees its slot itself. */
    public static <T> KeyFill<T> withoutSlot(CacheSnapshot<T> snapshot, String key, Lease<T> lease) {
        return new KeyFill<>(Entry.of(snapshot, key), null, lease, Purpose.MISSING, Runner.CLAIMANT);
    }

    Entry<T> entry() {
        return entry;
    }

    Lease<T> lease() {
        return lease;
    }

    boolean reloads() {
        return purpose instanceof Purpose.Reload;
    }

    boolean refreshes() {
        return purpose instanceof Purpose.Refresh;
    }

    /** Returns whether other instances wait for this load. */
    boolean isExclusive() {
        return lease instanceof Lease.Granted
                && !CacheStore.isShared(lease.load().owner());
    }

    /** Returns whether the result goes to Redis. A reload that has lost its lease may still have to remove the stale value. */
    boolean writes() {
        return lease.isHeld() || (reloads() && !(lease instanceof Lease.None));
    }

    boolean servesStaleAfter(Throwable failure) {
        return reloads() && entry.stale().replaces(failure);
    }

    Lookup<T> lookup(T value) {
        return new Lookup<>(value, lease.isHeld() ? Lookup.Source.LOADED : Lookup.Source.BYPASS);
    }

    /** Keeps a load whose result is not meant for the cache from counting as one. */
    void skipCount() {
        counted = true;
    }

    CompletableFuture<Boolean> finish(Outcome<T> outcome, AsyncCalls calls) {
        return finish(outcome, same -> decide(same).send(calls));
    }

    @Override
    protected boolean endLease(Outcome<T> outcome) {
        return decide(outcome).send();
    }

    private LeaseEnd decide(Outcome<T> outcome) {
        if (renewal != null) {
            renewal.stop();
        }
        if (!writes()) {
            return LeaseEnd.NOTHING;
        }
        if (outcome instanceof Outcome.Value<T> loaded) {
            return store(loaded);
        }
        boolean outdates = outcome instanceof Outcome.Unshared<T> unshared && unshared.outdates();
        if (outcome instanceof Outcome.Failed<T> failed) {
            outdates = reloads() && entry.stale().isAnswer(failed.cause());
        }
        if (!counted && isLoad(outcome)) {
            countLoad();
        }
        if (outdates) {
            return new LeaseEnd.Remove(lease.load());
        }
        return lease instanceof Lease.Granted ? new LeaseEnd.Release(lease.load()) : LeaseEnd.NOTHING;
    }

    private LeaseEnd store(Outcome.Value<T> loaded) {
        LeasedLoad<T> load = lease.load().tagged(loaded.tags());
        Duration atMost = Objects.requireNonNullElse(
                loaded.atMost(), load.snapshot().policy().ttl());
        EncodedEntry<T> encoded = EntryEncoder.encodeLoaded(
                load.snapshot(), load.key(), loaded.value(), load.version(), countLoad(), atMost);
        return encoded == null ? new LeaseEnd.Remove(load) : new LeaseEnd.Store<>(load, encoded);
    }

    /** Returns whether an outcome without a value counts as {@link Event#LOAD}. */
    private boolean isLoad(Outcome<T> outcome) {
        if (!(outcome instanceof Outcome.Failed<T> failed)) {
            return runner != Runner.LIBRARY;
        }
        return switch (runner) {
            case LIBRARY -> false;
            case FRAMEWORK -> !refreshes() && lease.isHeld() && !servesStaleAfter(failed.cause());
            case CLAIMANT -> !refreshes();
        };
    }

    private int countLoad() {
        counted = true;
        return entry.origin().meters().loaded(System.nanoTime() - startedAt);
    }

    @Override
    protected void failing(Throwable cause) {
        if (reloads()) {
            entry.stale().failed(cause);
        }
    }

    @Override
    protected void leaseEnded(Outcome<T> outcome) {
        if (purpose instanceof Purpose.Refresh refresh) {
            refresh.refresher().ended(entry.active(), outcome);
        } else if (reloads() && outcome instanceof Outcome.Value) {
            if (lease instanceof Lease.Unreachable || lease instanceof Lease.None) {
                entry.stale().loadedWithoutLease();
            }
        } else if (reloads() && !(outcome instanceof Outcome.Failed)) {
            entry.stale().endWithoutLease();
        }
    }

    @Override
    protected Turn.Shared share(String key, T value, boolean stored) {
        return SharedValue.of(entry.snapshot(), key, value, stored);
    }

    @Override
    protected void shareFailure(Throwable cause) {
        if (runner == Runner.FRAMEWORK) {
            load().share(key -> null);
        } else {
            super.shareFailure(cause);
        }
    }
}
