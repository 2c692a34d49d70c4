package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.RequestCacheControl;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A request whose own directives reject a stored response, such as a browser's reload. Its fallback is the stored response that
 * a request without these directives gets while the app fails. For one event loop.
 */
final class Reload {
    private static final long MEMORY_PAUSE_MILLIS = 50;
    private static final int MAX_MEMORY_PAUSES = 100;

    private final CacheContext context;
    private final HttpServerRequest request;
    private final CacheRequest plain;
    private final CacheEntry policy;
    private final long beganAt = System.nanoTime();
    private boolean hasFallback;

    Reload(CacheContext context, HttpServerRequest request, CacheRequest cacheRequest) {
        this.context = context;
        this.request = request;
        this.plain = cacheRequest.withoutDirectives();
        this.policy = cacheRequest.cacheRule().policy();
    }

    static boolean isReload(RequestCacheControl directives) {
        return directives.isStrict() && !directives.onlyIfCached();
    }

    /** Records the result of the latest lookup, and returns whether its response may replace an error. */
    boolean accept(CacheMatch match) {
        CachedResponse stored = match.usable(plain);
        long now = context.now();
        hasFallback = stored != null && isHit(match, now);
        return hasFallback
                || (stored != null && Freshness.mayServeOnError(stored, policy, RequestCacheControl.NONE, now));
    }

    /** Returns whether a request without directives gets the response without waiting for the app. */
    private boolean isHit(CacheMatch match, long now) {
        CachedResponse stored = match.response();
        return Freshness.isFresh(stored, policy, RequestCacheControl.NONE, now)
                || Freshness.mayServeWhileRevalidating(stored, policy, RequestCacheControl.NONE, now)
                || (match.found().source() == Lookup.Source.STALE
                        && Freshness.mayServeWithoutRedis(stored, RequestCacheControl.NONE));
    }

    /** Returns whether the latest lookup has found a fallback that needs no error, so that the request need not wait for the app. */
    boolean hasFallback() {
        return hasFallback;
    }

    /** Returns how much longer the request waits for the app if it has a fallback. A load may take as long as its lease. */
    long millisLeft() {
        return policy.stampedeProtection().lease().toMillis()
                - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganAt);
    }

    CacheEntry policy() {
        return policy;
    }

    /** Cancels a wait for the load of another request when no time is left. */
    void cancelWhenOverdue(CompletableFuture<?> turn) {
        long timer = context.vertx().setTimer(Math.max(1, millisLeft()), overdue -> turn.cancel(false));
        var unused = turn.whenComplete((next, canceled) -> context.vertx().cancelTimer(timer));
    }

    /**
     * Looks up the fallback again, because the response may have been invalidated or replaced since the request began. Gives
     * null if there is none. Never fails.
     */
    Future<CacheMatch> findFallback() {
        Promise<CacheMatch> fallback = Promise.promise();
        findFallback(fallback, 0);
        return fallback.future();
    }

    private void findFallback(Promise<CacheMatch> fallback, int pauses) {
        if (CacheResponder.isGone(request)) {
            fallback.complete();
            return;
        }
        context.read(() -> context.responseStore().find(plain)).onComplete(found -> {
            if (found.succeeded()) {
                context.bodyMemoryBudget().release(found.result().reservedBytes());
                fallback.complete(accept(found.result()) ? found.result() : null);
            } else if (found.cause() instanceof BodyMemoryBudget.FullException && pauses < MAX_MEMORY_PAUSES) {
                context.vertx().setTimer(MEMORY_PAUSE_MILLIS, timer -> findFallback(fallback, pauses + 1));
            } else {
                hasFallback = false;
                fallback.complete();
            }
        });
    }

    /**
     * Answers with the fallback.
     *
     * @param noMemory takes over if there is no memory for sending the response
     */
    void serve(CacheMatch fallback, Runnable noMemory) {
        if (CacheResponder.isGone(request)) {
            return;
        }
        int length = fallback.response().body().length;
        if (context.bodyMemoryBudget().tryReserve(length)) {
            send(fallback);
            context.bodyMemoryBudget().release(length);
        } else {
            noMemory.run();
        }
    }

    /** Answers with the fallback, even if memory is short. */
    Future<Void> send(CacheMatch fallback) {
        CachedResponse stored = fallback.response();
        long now = context.now();
        if (isHit(fallback, now)) {
            plain.cacheRule().steps().used(fallback.found());
        } else {
            new StaleResponses(context, plain).count(stored);
        }
        return context.send(
                request, plain.cacheRule(), stored, CacheStatus.hit(Freshness.remaining(stored, policy, now)));
    }
}
