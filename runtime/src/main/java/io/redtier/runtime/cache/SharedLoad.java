package io.redtier.runtime.cache;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.redis.AsyncCalls;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A load without stampede protection. It shares its lease with concurrent loads of the key, and stores its entry only if
 * the key was not invalidated since it began. Thread-safe.
 */
public final class SharedLoad {
    /** Only version 0.2.0 waits for a shared lease, so it can outlast slow methods whatever the policy's lease is. */
    static final Duration MIN_LEASE = Duration.ofMinutes(5);

    private static final SharedLoad NOT_STORED = new SharedLoad(null, false);

    private final LeasedLoad<LabeledEntry> load;
    private final boolean ownsLease;
    private final long startedAt = System.nanoTime();

    private SharedLoad(LeasedLoad<LabeledEntry> load, boolean ownsLease) {
        this.load = load;
        this.ownsLease = ownsLease;
    }

    static SharedLoad begin(CacheSnapshot<LabeledEntry> snapshot, String key) {
        if (snapshot == null) {
            return NOT_STORED;
        }
        LeasedLoad<LabeledEntry> wanted = LeasedLoad.shared(snapshot, key);
        try {
            return joined(wanted, wanted.store().joinLease(wanted.owner(), lease(snapshot)));
        } catch (RedisUnavailableException e) {
            snapshot.failIfConfigured(e);
            return joined(wanted, null);
        }
    }

    static CompletableFuture<SharedLoad> begin(CacheSnapshot<LabeledEntry> snapshot, String key, AsyncCalls calls) {
        if (snapshot == null) {
            return CompletableFuture.completedFuture(NOT_STORED);
        }
        LeasedLoad<LabeledEntry> wanted = LeasedLoad.shared(snapshot, key);
        return wanted.store()
                .eval(calls, CacheStore.JOIN, wanted.store().joinCall(wanted.owner(), lease(snapshot)))
                .handle((owner, failure) -> joined(wanted, (byte[]) owner));
    }

    private static Duration lease(CacheSnapshot<?> snapshot) {
        return snapshot.lease().compareTo(MIN_LEASE) > 0 ? snapshot.lease() : MIN_LEASE;
    }

    private static SharedLoad joined(LeasedLoad<LabeledEntry> wanted, byte[] reply) {
        if (reply == null || reply.length == 0) {
            wanted.snapshot().meters().count(CacheMeters.Event.BYPASS);
            return NOT_STORED;
        }
        String owner = new String(reply, StandardCharsets.UTF_8);
        return new SharedLoad(wanted.ownedBy(owner), owner.equals(wanted.owner()));
    }

    /** Returns whether {@link #store} can have any effect. */
    public boolean mayStore() {
        return load != null;
    }

    /** Stores the entry, unless the key was invalidated meanwhile. Null stores nothing. Returns whether it was stored. */
    public boolean store(LabeledEntry entry) {
        return load != null
                && load.store(entry, countLoad(), load.snapshot().policy().ttl());
    }

    /** Ends a load that has nothing to store. */
    public void abandon() {
        if (load != null && load.snapshot().policy().staleIfError() != null) {
            countLoad();
            // The result may have been an answer or uncacheable.
            load.remove();
        } else {
            release();
        }
    }

    /** Ends a load without changing the stored value. */
    void release() {
        if (load != null) {
            countLoad();
            if (ownsLease) {
                load.release();
            }
        }
    }

    private int countLoad() {
        return load.snapshot().meters().loaded(System.nanoTime() - startedAt);
    }
}
