package io.redtier.runtime.cache.fill;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.CacheVersion;
import io.redtier.runtime.cache.LeaseReply;
import io.redtier.runtime.cache.ValueWrite;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.redis.ScriptBatch;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a missing value under a lease: of all processes one loads and stores it, while the others wait for its value.
 *
 * @param snapshot   the cache
 * @param key        the key, without prefix
 * @param store      the entry in Redis
 * @param owner      of the lease
 * @param version    of the cache before the load
 * @param mark       of the near cache before the load; null if there is none
 * @param kind       whether it is a load or a refresh
 */
public record LeasedLoad<T>(
        CacheSnapshot<T> snapshot,
        String key,
        CacheStore store,
        String owner,
        CacheVersion version,
        NearCache.@Nullable Mark mark,
        ValueWrite.Kind kind) {
    private static final Logger LOG = LoggerFactory.getLogger(LeasedLoad.class);

    public static <T> LeasedLoad<T> of(CacheSnapshot<T> snapshot, String key) {
        return of(snapshot, key, CacheSnapshot.newOwner());
    }

    static <T> LeasedLoad<T> of(CacheSnapshot<T> snapshot, String key, String owner) {
        return new LeasedLoad<>(
                snapshot,
                key,
                snapshot.store(key),
                owner,
                snapshot.version(),
                snapshot.mark(key),
                ValueWrite.Kind.LOAD);
    }

    /** Returns a load whose lease excludes no other. The scripts recognize it by the start of its owner. */
    public static <T> LeasedLoad<T> shared(CacheSnapshot<T> snapshot, String key) {
        return of(snapshot, key, "ls" + UUID.randomUUID());
    }

    /** Returns the lease that a reply of {@link CacheStore#joinLease} gives to this load. */
    public Lease<T> joined(byte[] reply) {
        if (reply == null || reply.length == 0) {
            return new Lease.None<>();
        }
        String holder = new String(reply, StandardCharsets.UTF_8);
        return holder.equals(owner)
                ? new Lease.Granted<>(this)
                : new Lease.Joined<>(new LeasedLoad<>(snapshot, key, store, holder, version, mark, kind));
    }

    /** Returns the same load for a value that also gets these tags, if the cache enables tags. */
    LeasedLoad<T> tagged(Collection<String> tags) {
        return tags.isEmpty() || !snapshot.tagging().isEnabled()
                ? this
                : new LeasedLoad<>(snapshot.taggedBy((same, value) -> tags), key, store, owner, version, mark, kind);
    }

    /** Returns the same load as the replacement of a stale value. */
    public LeasedLoad<T> reloading(List<byte[]> stale) {
        return new LeasedLoad<>(snapshot, key, store.reloading(stale), owner, version, mark, kind);
    }

    /** Returns the same load as the early refresh of a valid value. */
    LeasedLoad<T> refreshing() {
        return new LeasedLoad<>(snapshot, key, store, owner, version, mark, ValueWrite.Kind.REFRESH);
    }

    /** Tries once to get the lease. A process with a memory limit asks again for a value once it has room for it. */
    public LeaseReply tryAcquire() {
        LeaseReply reply = ask(0);
        return reply.omittedBytes() == 0 ? reply : ask(reply.omittedBytes()).orExceeded();
    }

    private LeaseReply ask(long valueBytes) {
        return LeaseReply.of(store.eval(CacheStore.LEASE, leaseCall(valueBytes)));
    }

    /** @param valueBytes the size of the stored value, or 0 if it is unknown */
    ScriptBatch.Call leaseCall(long valueBytes) {
        return store.leaseCall(
                owner,
                snapshot.lease(),
                snapshot.isExclusive(store),
                // The current one: an entry that was invalidated meanwhile must not be found again and again.
                snapshot.generations().current(),
                snapshot.codec().grant(valueBytes));
    }

    /** Returns whether an entry is a "not found", which must remove the stale value even if it cannot be stored. */
    public boolean removesStale(EncodedEntry<T> encoded) {
        return store.reloads()
                && encoded != null
                && snapshot.codec().isAbsence(encoded.value().value());
    }

    public ValueWrite writeOf(EncodedEntry<T> encoded) {
        return new ValueWrite(snapshot, store, kind, owner, encoded);
    }

    /** Ends a store, and returns whether the value is stored. */
    public boolean stored(EncodedEntry<T> encoded, ValueWrite.Outcome outcome) {
        switch (outcome) {
            case STORED -> snapshot.keepNear(key, mark, encoded);
            case LEASE_LOST -> snapshot.meters().count(Event.DISCARDED);
            case NO_MEMORY -> snapshot.invalidateNear(key);
        }
        return outcome == ValueWrite.Outcome.STORED;
    }

    void notStored(Throwable cause) {
        LOG.debug("cache \"{}\" could not store a loaded value", snapshot.name(), cause);
    }

    public void release() {
        try {
            uninterrupted(() -> store.releaseLease(owner));
        } catch (RedisUnavailableException e) {
            LOG.debug("cache \"{}\" could not release a load lease, retrying", snapshot.name(), e);
        }
    }

    /** Releases leases also in an interrupted thread, whose calls to Redis would fail otherwise. */
    public static void uninterrupted(Runnable call) {
        boolean interrupted = Thread.interrupted();
        try {
            call.run();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
