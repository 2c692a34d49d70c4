package io.redtier.runtime.cache.fill;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.load.Outcome;
import io.redtier.runtime.redis.AsyncCalls;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A load without stampede protection. It shares its lease with concurrent loads of the key, and stores its entry only if
 * the key was not invalidated since it began. Thread-safe.
 */
public final class SharedLoad {
    /** Only version 0.2.0 waits for a shared lease, so it can outlast slow methods whatever the policy's lease is. */
    static final Duration MIN_LEASE = Duration.ofMinutes(5);

    private static final SharedLoad NOT_STORED = new SharedLoad(null);

    /** Null if the cache is not active. */
    private final @Nullable KeyFill<LabeledEntry> fill;

    private SharedLoad(@Nullable KeyFill<LabeledEntry> fill) {
        this.fill = fill;
    }

    public static SharedLoad begin(@Nullable CacheSnapshot<LabeledEntry> snapshot, String key) {
        return snapshot == null ? NOT_STORED : new SharedLoad(KeyFill.withoutSlot(snapshot, key, join(snapshot, key)));
    }

    public static CompletableFuture<SharedLoad> begin(
            @Nullable CacheSnapshot<LabeledEntry> snapshot, String key, AsyncCalls calls) {
        if (snapshot == null) {
            return CompletableFuture.completedFuture(NOT_STORED);
        }
        LeasedLoad<LabeledEntry> wanted = LeasedLoad.shared(snapshot, key);
        return wanted.store()
                .eval(calls, CacheStore.JOIN, wanted.store().joinCall(wanted.owner(), lease(snapshot)))
                .handle((owner, failure) ->
                        new SharedLoad(KeyFill.withoutSlot(snapshot, key, wanted.joined((byte[]) owner))));
    }

    /** Takes a lease that excludes no other load, or joins that of another load. */
    static <T> Lease<T> join(CacheSnapshot<T> snapshot, String key) {
        LeasedLoad<T> wanted = LeasedLoad.shared(snapshot, key);
        try {
            return wanted.joined(wanted.store().joinLease(wanted.owner(), lease(snapshot)));
        } catch (RedisUnavailableException e) {
            snapshot.failIfConfigured(e);
            return new Lease.None<>();
        }
    }

    private static Duration lease(CacheSnapshot<?> snapshot) {
        return snapshot.lease().compareTo(MIN_LEASE) > 0 ? snapshot.lease() : MIN_LEASE;
    }

    /** Returns whether {@link #store} can have any effect. */
    public boolean mayStore() {
        return fill != null && fill.writes();
    }

    /** Stores the entry, unless the key was invalidated meanwhile. Null stores nothing. Returns whether it was stored. */
    public boolean store(@Nullable LabeledEntry entry) {
        return fill != null && fill.finish(new Outcome.Value<>(entry));
    }

    /** Ends a load that has nothing to store. Its result may have been an answer or uncacheable, which outdates a stale value. */
    public void abandon() {
        if (fill != null) {
            fill.finish(new Outcome.Unshared<>(fill.entry().active().policy().staleIfError() != null));
        }
    }
}
