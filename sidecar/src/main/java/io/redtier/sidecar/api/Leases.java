package io.redtier.sidecar.api;

import io.redtier.runtime.CacheLease;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.document.CacheEntry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** Keeps the cache leases that callers hold between their read and their write. For one event loop. */
final class Leases {
    private final Vertx vertx;
    private final int limit;
    private final Map<String, Open> open = new HashMap<>();

    private record Open(String cache, String key, CacheLease<RawJson> lease, long timer) {}

    Leases(Vertx vertx, int limit) {
        this.vertx = vertx;
        this.limit = limit;
    }

    /** Returns the ID for the caller; null if the lease was released because the caller hung up or there are too many. */
    String offer(Call call, CacheEntry policy, CacheLease<RawJson> lease) {
        if (call.hasHungUp() || open.size() >= limit) {
            release(call, lease);
            return null;
        }
        String id = UUID.randomUUID().toString();
        // The lease in Redis expires at the same time.
        long timer = vertx.setTimer(policy.stampedeProtection().lease().toMillis(), expired -> open.remove(id));
        open.put(id, new Open(call.name(), call.key(), lease, timer));
        return id;
    }

    /** Removes and returns a lease of the call's cache and key. */
    CacheLease<RawJson> take(Call call, String id) {
        Open found = open.get(id);
        if (found == null || !found.cache().equals(call.name()) || !found.key().equals(call.key())) {
            throw new ApiException(
                    "lease-expired",
                    "Lease expired",
                    409,
                    "the lease has expired, was used before, or belongs to another key, so nothing was changed; if loads"
                            + " take this long, increase stampedeProtection.lease of cache \"" + call.name() + "\"");
        }
        open.remove(id);
        vertx.cancelTimer(found.timer());
        return found.lease();
    }

    static Future<Void> release(Call call, CacheLease<RawJson> lease) {
        return call.blocking(() -> {
            lease.release();
            return null;
        });
    }
}
