package io.redtier.sidecar.cache;

import io.redtier.runtime.CacheSteps.Found;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.load.CacheLoads;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.vertx.core.Future;

/** Applies {@code stale-if-error} to one request while the app fails. For one event loop. */
record StaleResponses(CacheContext context, CacheRequest request) {
    private static final long PAUSE_MILLIS = 5000;

    /** Keeps further requests for a stored response from the app for a short time. */
    void pause(CacheMatch match, CachedResponse stored) {
        loads().pauses().begin(pauseKey(match, stored), context.now(), PAUSE_MILLIS);
    }

    /** Returns whether the stored response is served without the app: during a pause, and during the attempt after it. */
    boolean isPaused(CacheMatch match) {
        CachedResponse stored = match.usable(request);
        long now = context.now();
        if (stored == null
                || request.requestCacheControl().reload()
                || !Freshness.mayServeOnError(
                        stored, request.cacheRule().policy(), request.requestCacheControl(), now)) {
            return false;
        }
        return loads().pauses().contains(pauseKey(match, stored), loads().isRunning(request.loadKey(match)) ? 0 : now);
    }

    /** Gives whether a response has neither expired nor been invalidated while the app was asked. Never fails. */
    Future<Boolean> isStillStored(CachedResponse stored) {
        return context.callBlocking(() -> context.responseStore().find(request))
                .map(match -> {
                    context.bodyMemoryBudget().release(match.reservedBytes());
                    CachedResponse current = match.usable(request);
                    return current != null && current.born() == stored.born();
                })
                .otherwise(unreadable -> !request.cacheRule().origin().pending().isActive());
    }

    void count(CachedResponse served) {
        request.cacheRule().steps().used(new Found<>(served, Lookup.Source.STALE, false));
    }

    private CacheLoads loads() {
        return request.cacheRule().origin().loads();
    }

    private static String pauseKey(CacheMatch match, CachedResponse stored) {
        return stored.born() + " " + match.key();
    }
}
