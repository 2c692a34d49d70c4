package io.redtier.sidecar.api;

import io.redtier.runtime.RawJson;
import io.redtier.runtime.cache.fill.ClaimedLease;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.proxy.CacheLease;
import io.redtier.sidecar.memory.MemoryBudget;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/** Keeps the cache leases that callers hold between their read and their write. For one event loop. */
final class Leases {
    /** The objects of a lease, here and in the library. */
    private static final int LEASE_BYTES = 1 << 10;
    /** The key is also part of the names in Redis. */
    private static final long KEY_COPIES = 3;

    private final MemoryBudget memory;
    private final Vertx vertx;
    private final int limit;
    private final Map<String, Open> open = new HashMap<>();

    /** The latest leases that have expired. Other callers may still wait for the values of their slow loads. */
    private final Map<String, Open> expired = new LinkedHashMap<>();

    private record Open(String cache, String key, CacheLease<RawJson> lease, long timer) {}

    /** A lease that a call ends. */
    record Taken(CacheLease<RawJson> lease, boolean expired) {

        /** A lease that only this sidecar knows stores nothing, so it makes no difference whether it has expired. */
        void checkNotExpired(Call call) {
            if (expired && !(lease instanceof ClaimedLease<RawJson> claimed && claimed.isLocal())) {
                throw unknown(call);
            }
        }
    }

    Leases(Vertx vertx, int limit, MemoryBudget memory) {
        this.memory = memory;
        this.vertx = vertx;
        this.limit = limit;
    }

    /** Returns the ID for the caller; null if the lease was released because the caller hung up or there are too many. */
    String offer(Call call, CacheEntry policy, CacheLease<RawJson> lease) {
        if (call.hasHungUp() || open.size() >= limit) {
            decline(call, lease);
            return null;
        }
        String id = UUID.randomUUID().toString();
        // The lease in Redis expires at the same time.
        long timer = vertx.setTimer(policy.stampedeProtection().lease().toMillis(), late -> expire(id));
        open.put(id, new Open(call.name(), call.key(), lease, timer));
        memory.reserve(bytesOf(call.key()));
        return id;
    }

    /** Releases a lease that no caller has received. */
    static void decline(Call call, CacheLease<RawJson> lease) {
        call.blocking(() -> {
            ((ClaimedLease<RawJson>) lease).decline();
            return null;
        });
    }

    private static long bytesOf(String key) {
        return LEASE_BYTES + KEY_COPIES * key.length();
    }

    private Open close(String id) {
        Open closed = open.remove(id);
        if (closed != null) {
            memory.release(bytesOf(closed.key()));
        }
        return closed;
    }

    private void expire(String id) {
        expired.put(id, close(id));
        if (expired.size() > limit) {
            expired.remove(expired.keySet().iterator().next());
        }
    }

    /** Removes and returns a lease of the call's cache and key. */
    Taken take(Call call, String id) {
        Open found = open.getOrDefault(id, expired.get(id));
        if (found == null || !found.cache().equals(call.name()) || !found.key().equals(call.key())) {
            throw unknown(call);
        }
        close(id);
        vertx.cancelTimer(found.timer());
        return new Taken(found.lease(), expired.remove(id) != null);
    }

    private static ApiException unknown(Call call) {
        return new ApiException(
                "lease-expired",
                "Lease expired",
                409,
                "the lease has expired, was used before, or belongs to another key, so nothing was stored; if loads"
                        + " take this long, increase stampedeProtection.lease of cache \"" + call.name() + "\"");
    }

    /** As {@link #release}, for a load that has failed. */
    static Future<Void> fail(Call call, CacheLease<RawJson> lease) {
        ApiException failure = ApiException.loadFailed(call.name());
        return call.blocking(() -> {
            ((ClaimedLease<RawJson>) lease).fail(failure);
            return null;
        });
    }

    /** As {@link #release}, for a value that is too large to be passed on. */
    static Future<Void> releaseUnshared(Call call, CacheLease<RawJson> lease) {
        return call.blocking(() -> {
            ((ClaimedLease<RawJson>) lease).releaseUnshared();
            return null;
        });
    }

    static Future<Void> release(Call call, CacheLease<RawJson> lease) {
        return call.blocking(() -> {
            lease.release();
            return null;
        });
    }
}
