package io.redtier.sidecar.cache;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.load.CacheLoads;
import io.redtier.runtime.proxy.CacheSteps.Found;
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
        if (stored == null || request.requestCacheControl().reload() || !mayServe(stored)) {
            return false;
        }
        return loads().pauses().contains(pauseKey(match, stored), loads().isRunning(request.loadKey(match)) ? 0 : now);
    }

    /**
     * Gives the response to serve after the app has failed: the one from before the request, or a newer one that has replaced it. Gives
     * null if it has expired or was invalidated meanwhile. Never fails.
     */
    Future<CachedResponse> findFallback(CachedResponse before) {
        return context.read(() -> context.responseStore().find(request))
                .map(match -> {
                    context.bodyMemoryBudget().release(match.reservedBytes());
                    CachedResponse current = match.usable(request);
                    if (current == null || current.born() < before.born()) {
                        return null;
                    }
                    if (current.born() == before.born()) {
                        return before;
                    }
                    return mayServe(current) ? current : null;
                })
                .otherwise(unreadable -> request.cacheRule().origin().pending().isActive() ? null : before);
    }

    /** Returns whether a response may be served in place of the app's error. */
    boolean mayServe(CachedResponse response) {
        return Freshness.mayServeOnError(
                response, request.cacheRule().policy(), request.requestCacheControl(), context.now());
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
