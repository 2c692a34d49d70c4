package io.redtier.sidecar.cache;

import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Outcome;
import io.redtier.sidecar.cache.MissedRequest.Attempt;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.redtier.sidecar.cache.ResponseWrites.FillLease;
import io.redtier.sidecar.http.AppPool;
import io.redtier.sidecar.http.Unanswered;
import io.redtier.sidecar.http.UnreadableResponseException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.httpproxy.Body;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyResponse;

/**
 * Fills the cache with the response to a request, or revalidates the stored one, which is served if the app fails and
 * stale-if-error allows it. For one event loop.
 */
final class CacheFill implements CacheInterceptor {
    private static final long MIN_BODY_MILLIS = 1000;
    private static final int BAD_GATEWAY = 502;

    private final HttpServerRequest request;
    private final CacheRequest cacheRequest;
    private final CacheMatch cacheMatch;

    /** Null if the response is only passed to the requests that wait for it. */
    private final FillLease fillLease;

    private final String pathVersion;
    private final ResponseFill fill;

    /** Whether the request passes the cache, unless its response turns out to be cacheable. */
    private final boolean passes;

    private final CacheContext cacheContext;
    /** The stored response, if there is room to keep it until the app has answered; or null. */
    private final CachedResponse stored;

    private final boolean replaces;
    private long reservedBytes;
    private final String forwardReason;
    private final long requestTime;
    /** The response to serve because the app has not answered; or null. */
    private CachedResponse afterFailure;

    private boolean privateFailure;
    private BodyRecorder bodyRecorder;

    CacheFill(
            HttpServerRequest request,
            CacheRequest cacheRequest,
            Attempt attempt,
            Load load,
            CacheContext cacheContext) {
        CacheMatch cacheMatch = attempt.cacheMatch();
        this.request = request;
        this.cacheRequest = cacheRequest;
        this.cacheMatch = cacheMatch.withoutResponse();
        this.fillLease = attempt.fillLease();
        this.pathVersion = fillLease == null ? null : fillLease.pathVersion();
        this.cacheContext = cacheContext;
        CachedResponse usable = cacheMatch.usable(cacheRequest);
        this.stored =
                usable != null && cacheContext.bodyMemoryBudget().tryReserve(usable.body().length) ? usable : null;
        this.replaces = usable != null;
        this.passes = attempt.uncacheable() && !replaces;
        this.fill = new ResponseFill(load, cacheContext, cacheRequest, this.cacheMatch, fillLease, passes);
        this.reservedBytes = stored == null ? 0 : stored.body().length;
        this.forwardReason = fillLease == null
                ? attempt.why()
                : cacheRequest.requestCacheControl().reload()
                        ? "request"
                        : cacheMatch.found() != null ? "stale" : "miss";
        this.requestTime = cacheContext.now();
    }

    @Override
    public Future<ProxyResponse> handleProxyRequest(ProxyContext context) {
        AppPool.markShared(context);
        return CacheInterceptor.super.handleProxyRequest(context);
    }

    @Override
    public void onRequest(MultiMap headers) {
        // The app answers the client's own conditions for a private response.
        if (!passes) {
            Revalidation.setConditions(headers, stored);
        }
    }

    @Override
    public Future<ProxyResponse> onFailure(ProxyContext context, Throwable failure) {
        return findFallback().compose(fallback -> onFailure(context, failure, fallback));
    }

    private Future<ProxyResponse> onFailure(ProxyContext context, Throwable failure, CachedResponse fallback) {
        if (fallback == null || UnreadableResponseException.isTooLarge(failure)) {
            if (UnreadableResponseException.isTooLarge(failure)
                    || Unanswered.of(context) == Unanswered.ABANDONED
                    || CacheResponder.isGone(request)) {
                abandon();
            } else {
                failed(BAD_GATEWAY);
            }
            return Future.failedFuture(failure);
        }
        afterFailure = fallback;
        privateFailure = Unanswered.of(context) == Unanswered.ABANDONED;
        return Future.succeededFuture(context.request().release().response());
    }

    @Override
    public Future<Void> onResponse(ProxyContext context) {
        return afterFailure != null || context.response().getStatusCode() < 500
                ? onResponse(context, afterFailure)
                : findFallback().compose(fallback -> onResponse(context, fallback));
    }

    private Future<Void> onResponse(ProxyContext context, CachedResponse fallback) {
        ProxyResponse response = context.response();
        int status = response.getStatusCode();
        privateFailure |= status >= 500 && SharedResponseRules.isPrivateFailure(response.headers());
        if (fallback != null) {
            return serveStale(response, afterFailure != null ? BAD_GATEWAY : status, fallback);
        }
        Body body = response.getBody();
        FillDecision decision = cacheRequest.decide(
                stored,
                new FillDecision.Head(status, response.headers(), body == null ? -1 : body.length()),
                requestTime);
        if (decision instanceof FillDecision.Store store) {
            return store(context, store.cacheControl());
        }
        if (decision instanceof FillDecision.Freshen freshen) {
            CachedResponse fresh = revalidated(freshen.headers(), freshen.cacheControl());
            end(new Outcome.Value<>(fresh));
            return sendRevalidated(response, fresh, "");
        }
        String detail = endWithoutStoring(decision, status);
        if (status == 304 && stored != null) {
            // The response is for this client alone, and so are its cookies.
            response.headers()
                    .getAll("Set-Cookie")
                    .forEach(cookie -> request.response().headers().add("Set-Cookie", cookie));
            return sendRevalidated(
                    response, revalidated(Revalidation.freshened(stored, response.headers()), null), detail);
        }
        response.headers().add(CacheStatus.NAME, CacheStatus.forward(forwardReason, fillLease == null ? "" : detail));
        return context.sendResponse();
    }

    /** Carries out a decision to delete or to keep the stored response, and returns its reason. */
    private String endWithoutStoring(FillDecision decision, int status) {
        if (decision instanceof FillDecision.Delete delete) {
            cacheRequest.countIfWithheld(delete.detail());
            notCacheable();
            return delete.detail();
        }
        String detail = ((FillDecision.Keep) decision).detail();
        if (status >= 500) {
            failed(status);
        } else if (cacheRequest.isWithheld(detail)) {
            cacheRequest.countIfWithheld(detail);
            notShared();
        } else {
            if (status == 304) {
                cacheRequest.cacheRule().origin().tap().uncached(cacheMatch.key());
            }
            abandon();
        }
        return detail;
    }

    @Override
    public void onIgnored(ProxyResponse response) {
        if (response == null || response.getStatusCode() < 500) {
            abandon();
        } else {
            privateFailure |= SharedResponseRules.isPrivateFailure(response.headers());
            failed(response.getStatusCode());
        }
    }

    /** The response is still offered to Redis, which may have room again. */
    private boolean isAtReserve() {
        return cacheRequest.cacheRule().origin().isAtReserve(cacheMatch.key());
    }

    private void notShared() {
        cacheRequest.cacheRule().origin().tap().uncached(cacheMatch.key());
        unshared();
    }

    /** The response is not cacheable, so that the stored one is outdated. */
    private void notCacheable() {
        notShared();
        if (replaces) {
            cacheContext.runBlocking(() -> cacheContext.responseStore().delete(cacheRequest, cacheMatch));
        }
    }

    private Future<Void> store(ProxyContext context, ResponseCacheControl cacheControl) {
        ProxyResponse response = context.response();
        int status = response.getStatusCode();
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().addAll(response.headers());
        Body body = response.getBody();
        // A response that trickles is a stream, for which other clients should not wait.
        long patience = Math.max(
                MIN_BODY_MILLIS,
                cacheRequest.cacheRule().policy().stampedeProtection().maxWait().toMillis());
        long timer = cacheContext.vertx().setTimer(patience, late -> fill.load().stopSharing());
        bodyRecorder = new BodyRecorder(
                body.stream(),
                CacheRule.maxBodyBytes(cacheRequest.cacheRule().policy()),
                cacheContext.bodyMemoryBudget(),
                bytes -> {
                    cacheContext.vertx().cancelTimer(timer);
                    if (bytes == null) {
                        // Where the app has failed, or the client has left, the next request may well fill it.
                        if (bodyRecorder.isAboveLimit()) {
                            notCacheable();
                        } else if (bodyRecorder.isTooLarge()) {
                            unshared();
                        } else if (CacheResponder.isGone(request)) {
                            abandon();
                        } else {
                            failed(BAD_GATEWAY);
                        }
                        return Future.succeededFuture();
                    }
                    return end(new Outcome.Value<>(
                            Revalidation.response(status, headers, bytes, requestTime, cacheControl, pathVersion)));
                });
        bodyRecorder.expect(body.length());
        if (CacheResponder.isGone(request)) {
            bodyRecorder.drain();
            return Future.succeededFuture();
        }
        String cacheStatus = fillLease == null
                ? CacheStatus.forward(forwardReason)
                : isAtReserve()
                        ? CacheStatus.forward(forwardReason, "no-memory")
                        : CacheStatus.stored(forwardReason, status);
        if (status == 200
                && Validators.isKnown(
                        request.headers(), headers.get("ETag"), headers.get("Last-Modified"), requestTime)) {
            bodyRecorder.drain();
            CachedResponse head =
                    Revalidation.response(status, headers, new byte[0], requestTime, cacheControl, pathVersion);
            return cacheContext.send(request, cacheRequest.cacheRule(), head, cacheStatus);
        }
        response.headers().add(CacheStatus.NAME, cacheStatus);
        response.setBody(Body.body(bodyRecorder, body.length()));
        return context.sendResponse().onComplete(sent -> bodyRecorder.close());
    }

    private CachedResponse revalidated(MultiMap headers, ResponseCacheControl cacheControl) {
        return Revalidation.response(stored.status(), headers, stored.body(), requestTime, cacheControl, pathVersion);
    }

    private Future<Void> sendRevalidated(ProxyResponse notModified, CachedResponse fresh, String detail) {
        notModified.release();
        return cacheContext.send(
                request, cacheRequest.cacheRule(), fresh, CacheStatus.forward("stale", detail) + "; fwd-status=304");
    }

    private Future<Void> serveStale(ProxyResponse response, int status, CachedResponse fallback) {
        StaleResponses stale = new StaleResponses(cacheContext, cacheRequest);
        if (!privateFailure && cacheRequest.credentials().isNone()) {
            stale.pause(cacheMatch, fallback);
        }
        stale.count(fallback);
        response.release();
        failed(status);
        long left = Freshness.remaining(fallback, cacheRequest.cacheRule().policy(), cacheContext.now());
        return cacheContext.send(request, cacheRequest.cacheRule(), fallback, CacheStatus.hit(left));
    }

    /** Gives null if no response may replace the app's error. */
    private Future<CachedResponse> findFallback() {
        StaleResponses stale = new StaleResponses(cacheContext, cacheRequest);
        return !fill.isFinished() && stored != null && stale.mayServe(stored)
                ? stale.findFallback(stored)
                : Future.succeededFuture();
    }

    /** Ends without an outcome, so that the next request asks the app. */
    private void abandon() {
        end(new Outcome.Abandoned<>());
    }

    /** Ends before the app was asked. */
    void decline() {
        end(new Outcome.Declined<>());
    }

    private void unshared() {
        end(new Outcome.Unshared<>(false));
    }

    /** The failure of one user is not passed to others. */
    private void failed(int status) {
        end(
                privateFailure || !cacheRequest.credentials().isNone()
                        ? new Outcome.Abandoned<>()
                        : new Outcome.Failed<>(new AppFailure(status)));
    }

    /** Only the first call counts: after a failure, the proxy passes its own 502 through the interceptors. */
    private Future<Void> end(Outcome<CachedResponse> outcome) {
        cacheContext.bodyMemoryBudget().release(reservedBytes);
        reservedBytes = 0;
        return fill.end(outcome);
    }
}
