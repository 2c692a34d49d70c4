package io.redtier.sidecar.cache;

import io.redtier.sidecar.cache.ResponseCachingPolicy.Decision;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.redtier.sidecar.cache.ResponseStore.FillLease;
import io.redtier.sidecar.http.UnreadableResponseException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.httpproxy.Body;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyResponse;
import java.util.Set;

/**
 * Fills the cache with the response to a request, or revalidates the stored one, which is served if the app fails and
 * stale-if-error allows it. For one event loop.
 */
final class CacheFill implements CacheInterceptor {
    private static final String TOO_LARGE = "too-large";
    private static final String OVER_BUDGET = "over-budget";

    private final HttpServerRequest request;
    private final CacheRequest cacheRequest;
    private final CacheMatch cacheMatch;
    private final FillLease fillLease;
    private final CollapsedLoad collapsedLoad;
    private final Runnable onEnd;
    private final CacheContext cacheContext;
    /** The stored response, if there is room to keep it until the app has answered; or null. */
    private final CachedResponse stored;

    private final boolean replaces;
    private long reservedBytes;
    private final String forwardReason;
    private final long requestTime;
    private boolean appFailed;
    private BodyRecorder bodyRecorder;

    /**
     * @param collapsedLoad gets the result
     * @param onEnd         is called when others find the response in the cache, or may try themselves
     */
    CacheFill(
            HttpServerRequest request,
            CacheRequest cacheRequest,
            CacheMatch cacheMatch,
            FillLease fillLease,
            CollapsedLoad collapsedLoad,
            Runnable onEnd,
            CacheContext cacheContext) {
        this.request = request;
        this.cacheRequest = cacheRequest;
        this.cacheMatch = cacheMatch.withoutResponse();
        this.fillLease = fillLease;
        this.collapsedLoad = collapsedLoad;
        this.onEnd = onEnd;
        this.cacheContext = cacheContext;
        CachedResponse usable = cacheMatch.usable(cacheRequest);
        this.stored =
                usable != null && cacheContext.bodyMemoryBudget().tryReserve(usable.body().length) ? usable : null;
        this.replaces = usable != null;
        this.reservedBytes = stored == null ? 0 : stored.body().length;
        this.forwardReason =
                cacheRequest.requestCacheControl().reload() ? "request" : cacheMatch.found() != null ? "stale" : "miss";
        this.requestTime = cacheContext.now();
    }

    @Override
    public void onRequest(MultiMap headers) {
        Revalidation.setConditions(headers, stored);
    }

    @Override
    public Future<ProxyResponse> onFailure(ProxyContext context, Throwable failure) {
        if (!mayServeStale() || UnreadableResponseException.isTooLarge(failure)) {
            end(CollapsedLoad.Result.RETRY);
            return Future.failedFuture(failure);
        }
        appFailed = true;
        return Future.succeededFuture(context.request().release().response());
    }

    @Override
    public Future<Void> onResponse(ProxyContext context) {
        ProxyResponse response = context.response();
        int status = response.getStatusCode();
        if (appFailed || status >= 500 && mayServeStale()) {
            return serveStale(response);
        }
        if (status == 304 && stored != null) {
            return serveRevalidated(response);
        }
        Decision decision = decision(status, response.headers());
        Body body = response.getBody();
        if (decision.cacheControl() == null
                || body == null
                || isOverBudget()
                || body.length() > cacheRequest.cacheRule().maxBodyBytes()) {
            String detail =
                    decision.cacheControl() == null ? decision.refusal() : isOverBudget() ? OVER_BUDGET : TOO_LARGE;
            if (cacheRequest.isWithheld(decision.refusal())) {
                cacheRequest.cacheRule().steps().withheld();
            }
            if (status < 500) {
                notCacheable(detail);
            } else {
                end(CollapsedLoad.Result.RETRY);
            }
            response.headers().add(CacheStatus.NAME, CacheStatus.forward(forwardReason, detail));
            return context.sendResponse();
        }
        return store(context, decision.cacheControl());
    }

    private boolean isOverBudget() {
        return cacheRequest.cacheRule().policy().overBudget() != null;
    }

    private Decision decision(int status, MultiMap headers) {
        return ResponseCachingPolicy.decide(
                status,
                headers,
                cacheRequest.credentials(),
                cacheRequest.cacheRule().policy(),
                requestTime);
    }

    /** The response is not cacheable, so that the stored one is outdated. */
    private void notCacheable(String detail) {
        end(CollapsedLoad.Result.notCacheable(detail));
        if (replaces) {
            cacheContext.runBlocking(() -> cacheContext.responseStore().delete(cacheRequest, cacheMatch));
        }
    }

    private Future<Void> store(ProxyContext context, ResponseCacheControl cacheControl) {
        ProxyResponse response = context.response();
        int status = response.getStatusCode();
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().addAll(response.headers());
        Body body = response.getBody();
        bodyRecorder = new BodyRecorder(
                body.stream(), cacheRequest.cacheRule().maxBodyBytes(), cacheContext.bodyMemoryBudget(), bytes -> {
                    if (bytes == null) {
                        // Where the app has failed, or the client has left, the next request may well fill it.
                        end(
                                bodyRecorder.isTooLarge()
                                        ? CollapsedLoad.Result.notCacheable(TOO_LARGE)
                                        : CollapsedLoad.Result.RETRY);
                        return Future.succeededFuture();
                    }
                    return end(Revalidation.response(
                            status, headers, bytes, requestTime, cacheControl, fillLease.pathVersion()));
                });
        String cacheStatus = CacheStatus.stored(forwardReason, status);
        if (status == 200
                && Validators.isKnown(
                        request.headers(), headers.get("ETag"), headers.get("Last-Modified"), requestTime)) {
            bodyRecorder.drain();
            CachedResponse head = Revalidation.response(
                    status, headers, new byte[0], requestTime, cacheControl, fillLease.pathVersion());
            return cacheContext.send(request, cacheRequest.cacheRule(), head, cacheStatus);
        }
        response.headers().add(CacheStatus.NAME, cacheStatus);
        response.setBody(Body.body(bodyRecorder, body.length()));
        return context.sendResponse().onComplete(sent -> bodyRecorder.close());
    }

    private Future<Void> serveRevalidated(ProxyResponse response) {
        MultiMap notModified = MultiMap.caseInsensitiveMultiMap().addAll(response.headers());
        response.release();
        MultiMap headers = Revalidation.freshened(stored, notModified);
        Decision decision = decision(stored.status(), headers);
        CachedResponse fresh = Revalidation.response(
                stored.status(), headers, stored.body(), requestTime, decision.cacheControl(), fillLease.pathVersion());
        String cacheStatus = CacheStatus.forward("stale", decision.refusal()) + "; fwd-status=304";
        if (decision.cacheControl() != null) {
            end(fresh);
            return cacheContext.send(request, cacheRequest.cacheRule(), fresh, cacheStatus);
        }
        notCacheable(decision.refusal());
        // The response is for this client alone, and so are its cookies.
        notModified
                .getAll("Set-Cookie")
                .forEach(cookie -> request.response().headers().add("Set-Cookie", cookie));
        return cacheContext.send(request, cacheRequest.cacheRule(), fresh, cacheStatus);
    }

    private Future<Void> serveStale(ProxyResponse response) {
        response.release();
        end(CollapsedLoad.Result.RETRY);
        long left = Freshness.remaining(stored, cacheRequest.cacheRule().policy(), cacheContext.now());
        return cacheContext.send(request, cacheRequest.cacheRule(), stored, CacheStatus.hit(left));
    }

    private boolean mayServeStale() {
        return stored != null
                && Freshness.mayServeOnError(
                        stored,
                        cacheRequest.cacheRule().policy(),
                        cacheRequest.requestCacheControl(),
                        cacheContext.now());
    }

    private void releaseStored() {
        cacheContext.bodyMemoryBudget().release(reservedBytes);
        reservedBytes = 0;
    }

    /** The client has gone before the app was asked. */
    void abandon() {
        end(CollapsedLoad.Result.RETRY);
    }

    private Future<Void> end(CachedResponse response) {
        releaseStored();
        if (cacheRequest.cacheRule().policy().hasTags()) {
            Set<String> tags = response.tags();
            collapsedLoad.invalidatedWhen(() -> fillLease.lease().isInvalidated(tags));
        }
        collapsedLoad.complete(new CollapsedLoad.Result(response, true, ""));
        return cacheContext
                .runBlocking(() -> cacheContext.responseStore().store(cacheRequest, cacheMatch, fillLease, response))
                .onComplete(stored -> onEnd.run());
    }

    private void end(CollapsedLoad.Result result) {
        releaseStored();
        if (!result.cacheable()) {
            collapsedLoad.complete(result);
        }
        // Those who try again find the lease free.
        cacheContext.runBlocking(fillLease.lease()::release).onComplete(released -> {
            onEnd.run();
            collapsedLoad.complete(result);
        });
    }
}
