package io.redtier.sidecar.cache;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.handle.StepLeases;
import io.redtier.runtime.load.CacheLoads;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.LeaseAnswer;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Turn;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.redtier.sidecar.cache.ResponseWrites.FillLease;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.CompletableFuture;

/**
 * A request that has found no usable response. It carries out the turns that {@link CacheLoads} gives it, together with the
 * requests of all event loops. It takes another's response only if that could have been stored for both. For one event loop.
 */
final class MissedRequest {

    /** The {@code fwd} parameter of {@code Cache-Status} during an outage. */
    static final String REDIS_UNAVAILABLE = "bypass; detail=redis-unavailable";

    private static final long MEMORY_PAUSE_MILLIS = 50;
    private static final int MAX_MEMORY_PAUSES = 100;

    /** A request misses again if Redis fails, or if a response turns out to vary by more headers. */
    private static final int MAX_WAITS = 4;

    /** The lookup that has missed, and that takes over again. */
    interface CacheLookup {
        void find();

        void unavailable(Throwable failure);

        /** Answers the request after its load was rejected, or a shared load has failed. */
        void notLoaded(CacheMatch cacheMatch, Throwable cause);

        /** Returns null if the request is no reload. */
        Reload reload();
    }

    /**
     * One request to the app.
     *
     * @param fillLease null if the response is not stored
     * @param why the {@code fwd} parameter of {@code Cache-Status} in that case
     * @param uncacheable whether the last response to such a request could not be shared
     */
    record Attempt(CacheMatch cacheMatch, FillLease fillLease, String why, boolean uncacheable) {}

    private final CacheContext cacheContext;
    private final CacheResponder cacheResponder;
    private final ResponseStore responses;
    private final HttpServerRequest request;
    private final CacheRequest cacheRequest;
    private final CacheRule cacheRule;
    private final CacheLookup lookup;
    private final Caller caller = Caller.now();

    private CacheMatch cacheMatch;
    private FillLease fillLease;
    private boolean redisAnswers;
    private boolean alone;

    /** Whether the request competes with other instances for the lease. Otherwise it waits at most for this instance. */
    private boolean exclusive;

    private int waits;

    /** Whether the request has waited since its last lookup. It keeps no stale response in memory meanwhile. */
    private boolean waited;

    private boolean everWaited;
    private boolean hadStaleResponse;

    MissedRequest(
            CacheResponder cacheResponder, HttpServerRequest request, CacheRequest cacheRequest, CacheLookup lookup) {
        this.cacheContext = cacheResponder.cacheContext();
        this.cacheResponder = cacheResponder;
        this.responses = cacheContext.responseStore();
        this.request = request;
        this.cacheRequest = cacheRequest;
        this.cacheRule = cacheRequest.cacheRule();
        this.lookup = lookup;
    }

    /** Waits for the response to another request where that can help, and asks the app otherwise. */
    void load(CacheMatch missed, boolean withRedis) {
        cacheMatch = missed;
        redisAnswers = withRedis;
        waited = false;
        caller.setOptional(lookup.reload() != null && lookup.reload().hasFallback());
        CacheLoads loads = cacheRule.origin().loads();
        String key = responses.history().waitKey(cacheRequest, missed);
        alone = ++waits > MAX_WAITS
                || cacheRequest.requestCacheControl().reload()
                || key == null
                || !loads.shares(key, caller);
        // The lease in Redis is for the URL, so it would make requests with other values of their headers wait too.
        exclusive = !alone && key.equals(cacheRequest.loadKey(missed));
        await(alone ? loads.alone(caller) : loads.join(key, caller, withRedis && exclusive, null));
    }

    private void await(CompletableFuture<Turn> next) {
        if (!next.isDone()) {
            waited = true;
            everWaited = true;
            hadStaleResponse |= cacheMatch.found() != null;
            cacheMatch = cacheMatch.withoutResponse();
            if (caller.isOptional()) {
                lookup.reload().cancelWhenOverdue(next);
            }
        }
        cacheContext.await(request, next, this::take);
    }

    /** @param turn null if the client has left, or a reload is overdue */
    private void take(Turn turn) {
        if (turn instanceof Turn.Ask ask) {
            ask(ask, waited);
        } else if (turn instanceof Load load) {
            lead(load);
        } else if (turn instanceof Turn.Alone) {
            alone = true;
            exclusive = false;
            await(cacheRule.origin().loads().alone(caller));
        } else {
            release().onComplete(released -> end(turn));
        }
    }

    /** @param read whether to look for the response before asking for the lease */
    private void ask(Turn.Ask ask, boolean read) {
        readAgain(read)
                .compose(found -> {
                    if (found != null) {
                        ask.finish(found);
                        take(found);
                        return Future.succeededFuture();
                    }
                    return claim().onSuccess(answer -> {
                        if (answer == null && !read) {
                            ask(ask, true);
                        } else {
                            // Without an answer, the primary has a response that a replica still lacks.
                            await(ask.reply(answer == null ? new LeaseAnswer.Held(null, 0) : answer));
                        }
                    });
                })
                .onFailure(failure -> {
                    ask.finish(failure instanceof RedisUnavailableException e ? new Turn.Unavailable(e) : null);
                    lookup.unavailable(failure);
                });
    }

    /** Gives the result of a new lookup if it ends the wait; otherwise null. */
    private Future<Turn.Found> readAgain(boolean needed) {
        if (!needed || !redisAnswers) {
            return Future.succeededFuture();
        }
        return cacheContext.read(() -> responses.find(cacheRequest)).map(found -> {
            cacheContext.bodyMemoryBudget().release(found.reservedBytes());
            if (!found.key().equals(cacheMatch.key())
                    || found.isForOthers(cacheRequest)
                    || isFresh(found)
                    || new StaleResponses(cacheContext, cacheRequest).isPaused(found)) {
                return new Turn.Found(found);
            }
            cacheMatch = found;
            waited = false;
            return null;
        });
    }

    private boolean isFresh(CacheMatch found) {
        CachedResponse usable = found.usable(cacheRequest);
        return usable != null
                && !cacheRequest.requestCacheControl().reload()
                && found.key().equals(ResponseKeys.of(cacheRequest.baseKey(), found.vary(), cacheRequest.headers()))
                && Freshness.isFresh(
                        usable, cacheRule.policy(), cacheRequest.requestCacheControl(), cacheContext.now());
    }

    private Future<LeaseAnswer> claim() {
        return cacheContext
                .askForLease(cacheRule, () -> responses.writes().claim(cacheRequest, cacheMatch, exclusive))
                .map(claimed -> {
                    fillLease = claimed.fillLease();
                    return claimed.answer();
                });
    }

    private Future<Void> release() {
        FillLease unused = fillLease;
        fillLease = null;
        return unused == null
                ? Future.succeededFuture()
                : cacheContext.runBlocking(() -> StepLeases.releaseUnused(unused.lease()));
    }

    /** During a wait, the lease may have expired, the path may have changed, and the response may have been stored. */
    private void lead(Load load) {
        if (!redisAnswers || (!waited && (exclusive || fillLease != null))) {
            fill(load);
            return;
        }
        readAgain(waited).otherwiseEmpty().onSuccess(found -> {
            if (found == null || waits > MAX_WAITS) {
                release().compose(released -> claim()).onComplete(claimed -> fill(load));
            } else {
                load.decline();
                take(found);
            }
        });
    }

    private void fill(Load load) {
        Attempt attempt =
                new Attempt(cacheMatch, fillLease, why(), responses.history().wasUnshared(cacheRequest, cacheMatch));
        cacheMatch = cacheMatch.withoutResponse();
        CacheFill cacheFill = new CacheFill(request, cacheRequest, attempt, load, cacheContext);
        if (CacheResponder.isGone(request)) {
            cacheFill.decline();
            return;
        }
        if (fillLease == null) {
            cacheRule.steps().bypassed();
        }
        // Clients that have waited time out first. If their loads ended with them, all others would soon load alone.
        boolean outlivesClient = !alone && (fillLease == null || everWaited);
        if (!cacheResponder.send(request, cacheRule, cacheFill, load, outlivesClient, lookup.reload())) {
            cacheFill.decline();
        }
    }

    private String why() {
        if (!redisAnswers) {
            return REDIS_UNAVAILABLE;
        }
        return cacheRequest.requestCacheControl().reload() ? "request" : "miss";
    }

    private void end(Turn turn) {
        if (CacheResponder.isGone(request)) {
            return;
        }
        if (turn instanceof Turn.Failed failed) {
            readAgain(waited && hadStaleResponse && lookup.reload() == null)
                    .otherwiseEmpty()
                    .onSuccess(found -> {
                        if (found != null) {
                            end(found);
                        } else if (!CacheResponder.isGone(request)) {
                            lookup.notLoaded(cacheMatch, failed.cause());
                        }
                    });
        } else if (turn instanceof Turn.Unavailable unavailable) {
            lookup.unavailable(unavailable.cause());
        } else if (turn instanceof Turn.Found stored && stored.value() instanceof CacheMatch found && isFresh(found)) {
            send(found.response(), true, 0);
        } else if (turn instanceof Turn.Shared shared && shared.value() instanceof CachedResponse response) {
            share(response, shared.cached());
        } else {
            lookup.find();
        }
    }

    private void share(CachedResponse response, boolean stored) {
        if (!cacheMatch.vary().containsAll(response.vary())) {
            responses.learnVary(cacheRequest, cacheMatch, response);
            lookup.find();
        } else if (cacheRequest.refusal(response).isEmpty()) {
            send(response, stored, 0);
        } else {
            cacheResponder.bypass(request, cacheRule, why());
        }
    }

    private void send(CachedResponse response, boolean stored, int pauses) {
        if (CacheResponder.isGone(request)) {
            return;
        }
        if (cacheResponder.tryCollapsed(request, cacheRule, response, why())) {
            if (stored) {
                cacheRule.steps().averted();
            } else {
                cacheRule.origin().shared();
            }
        } else if (pauses < MAX_MEMORY_PAUSES) {
            // Memory is free again when the other requests have been sent the response.
            cacheContext.vertx().setTimer(MEMORY_PAUSE_MILLIS, timer -> send(response, stored, pauses + 1));
        } else {
            cacheResponder.bypass(request, cacheRule, "bypass; detail=memory");
        }
    }
}
