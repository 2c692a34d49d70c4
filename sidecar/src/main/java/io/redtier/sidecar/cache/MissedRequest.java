package io.redtier.sidecar.cache;

import io.redtier.runtime.cache.PolicySteps;
import io.redtier.runtime.load.CacheLoads;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Turn;
import io.redtier.runtime.load.Waiter;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.redtier.sidecar.cache.ResponseStore.FillLease;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.CompletableFuture;

/**
 * A request that needs the app. The sidecar sends one request for a response at a time, whichever event loop has it, and passes the
 * response to the waiting requests for which it could have been stored. For one event loop.
 */
final class MissedRequest {

    /** The {@code fwd} parameter of {@code Cache-Status} during an outage. */
    static final String REDIS_UNAVAILABLE = "bypass; detail=redis-unavailable";

    private static final long MEMORY_PAUSE_MILLIS = 50;
    private static final int MAX_MEMORY_PAUSES = 100;

    private final CacheContext cacheContext;
    private final CacheResponder cacheResponder;
    private final HttpServerRequest request;
    private final CacheRequest cacheRequest;
    private final CacheRule cacheRule;
    private final Caller caller;
    private final Runnable lookUpAgain;

    MissedRequest(
            CacheResponder cacheResponder, HttpServerRequest request, CacheRequest cacheRequest, Runnable lookUpAgain) {
        this.cacheContext = cacheResponder.cacheContext();
        this.cacheResponder = cacheResponder;
        this.request = request;
        this.cacheRequest = cacheRequest;
        this.cacheRule = cacheRequest.cacheRule();
        this.caller = Caller.now();
        this.lookUpAgain = lookUpAgain;
    }

    /**
     * One attempt to get the response.
     *
     * @param fillLease     null if the response is not stored
     * @param why           the {@code fwd} parameter of {@code Cache-Status} in that case
     * @param collapsedLoad for which other requests of this event loop wait
     * @param onEnd         is called when these find the response in the cache, or may try themselves
     */
    record Attempt(
            CacheMatch cacheMatch, FillLease fillLease, String why, CollapsedLoad collapsedLoad, Runnable onEnd) {

        Attempt withoutResponse() {
            return new Attempt(cacheMatch.withoutResponse(), fillLease, why, collapsedLoad, onEnd);
        }

        Attempt with(FillLease other) {
            return new Attempt(cacheMatch, other, why, collapsedLoad, onEnd);
        }
    }

    void load(Attempt attempt) {
        CacheLoads loads = cacheRule.origin().loads();
        Waiter.Kind kind = attempt.fillLease() != null
                ? Waiter.Kind.LEASED
                : attempt.why().equals(REDIS_UNAVAILABLE) ? Waiter.Kind.UNCACHED : Waiter.Kind.OUTWAITED;
        await(
                attempt,
                cacheRequest.requestCacheControl().reload()
                        ? loads.alone(caller)
                        : loads.join(cacheRequest.loadKey(attempt.cacheMatch()), caller, kind));
    }

    private void await(Attempt attempt, CompletableFuture<Turn> next) {
        boolean waits = !next.isDone();
        CachedResponse stale = attempt.cacheMatch().response();
        long bytes = waits && stale != null ? stale.body().length : 0;
        boolean reserved = bytes > 0 && cacheContext.bodyMemoryBudget().tryReserve(bytes);
        Attempt waiting = bytes == 0 || reserved ? attempt : attempt.withoutResponse();
        cacheContext.await(request, next, turn -> {
            cacheContext.bodyMemoryBudget().release(reserved ? bytes : 0);
            resume(waiting, turn, waits);
        });
    }

    /** @param turn null if the client has left */
    private void resume(Attempt attempt, Turn turn, boolean waited) {
        if (turn instanceof Load load) {
            if (waited && attempt.fillLease() != null) {
                fillAfterWait(attempt, load);
            } else {
                fill(attempt, load);
            }
        } else if (turn == Turn.Retry.ALONE) {
            await(attempt, cacheRule.origin().loads().alone(caller));
        } else if (attempt.fillLease() == null) {
            end(attempt, turn);
        } else {
            cacheContext
                    .runBlocking(
                            () -> PolicySteps.releaseUnused(attempt.fillLease().lease()))
                    .onComplete(released -> end(attempt, turn));
        }
    }

    /** Takes the lease anew, because it may have expired, and the path may have changed. */
    private void fillAfterWait(Attempt attempt, Load load) {
        cacheContext
                .callBlocking(() -> {
                    PolicySteps.releaseUnused(attempt.fillLease().lease());
                    return cacheContext.responseStore().claim(cacheRequest, attempt.cacheMatch(), false);
                })
                .onComplete(claimed -> fill(attempt.with(claimed.result()), load));
    }

    private void fill(Attempt attempt, Load load) {
        CacheFill cacheFill = new CacheFill(request, cacheRequest, attempt, load, cacheContext);
        if (CacheResponder.isGone(request)) {
            cacheFill.abandon();
            return;
        }
        if (attempt.fillLease() == null) {
            cacheRule.steps().bypassed();
        }
        if (!cacheResponder.send(request, cacheRule, cacheFill, load, attempt.fillLease() == null)) {
            cacheFill.abandon();
        }
    }

    private void end(Attempt attempt, Turn turn) {
        attempt.onEnd().run();
        attempt.collapsedLoad().complete(CollapsedLoad.Result.RETRY);
        if (CacheResponder.isGone(request)) {
            return;
        }
        if (turn instanceof Turn.Failed failed) {
            cacheResponder.notLoaded(request, cacheRequest, attempt.cacheMatch(), failed.cause());
        } else if (turn instanceof Turn.Shared shared && shared.value() instanceof CachedResponse response) {
            share(attempt, response, 0);
        } else {
            lookUpAgain.run();
        }
    }

    private void share(Attempt attempt, CachedResponse response, int pauses) {
        if (CacheResponder.isGone(request)) {
            return;
        }
        if (!attempt.cacheMatch().vary().containsAll(response.vary())) {
            cacheContext.responseStore().learnVary(cacheRequest, attempt.cacheMatch(), response);
            lookUpAgain.run();
        } else if (!cacheRequest.refusal(response).isEmpty()) {
            cacheResponder.bypass(request, cacheRule, attempt.why());
        } else if (cacheResponder.tryCollapsed(request, cacheRule, response, attempt.why())) {
            cacheRule.origin().shared();
        } else if (pauses < MAX_MEMORY_PAUSES) {
            // Memory is free again when the other requests have been sent the response.
            cacheContext.vertx().setTimer(MEMORY_PAUSE_MILLIS, timer -> share(attempt, response, pauses + 1));
        } else {
            cacheResponder.bypass(request, cacheRule, "bypass; detail=memory");
        }
    }
}
