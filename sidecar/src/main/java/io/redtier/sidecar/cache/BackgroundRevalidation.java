package io.redtier.sidecar.cache;

import io.redtier.runtime.mask.Masks;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.redtier.sidecar.cache.ResponseWrites.FillLease;
import io.redtier.sidecar.http.AppPool;
import io.redtier.sidecar.http.Forwarding;
import io.redtier.sidecar.http.Unanswered;
import io.redtier.sidecar.http.UnreadableResponseException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.HostAndPort;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Revalidates responses in the background: stale-while-revalidate (RFC 5861), and refresh ahead. For one event loop. */
final class BackgroundRevalidation {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundRevalidation.class);
    private static final int MAX_RUNNING = 100;
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);
    private static final List<String> HOP_BY_HOP = List.of(
            "Connection",
            "Keep-Alive",
            "Proxy-Authorization",
            "TE",
            "Trailer",
            "Transfer-Encoding",
            "Upgrade",
            "HTTP2-Settings",
            "Host");

    private final AppPool app;
    private final CacheContext cacheContext;
    private final CacheRules cacheRules;
    private final Set<String> running = new HashSet<>();
    private long nextWarning = System.nanoTime();

    BackgroundRevalidation(AppPool app, CacheContext cacheContext, CacheRules cacheRules) {
        this.cacheRules = cacheRules;
        this.app = app;
        this.cacheContext = cacheContext;
    }

    /** Starts unless it is running already, here or in another instance. */
    void start(HttpServerRequest request, CacheRequest cacheRequest, CacheMatch cacheMatch) {
        String key = cacheRequest.cacheRule().name() + ' ' + cacheMatch.key();
        long reserved = cacheMatch.response().body().length;
        if (running.size() >= MAX_RUNNING
                || running.contains(key)
                || !cacheContext.bodyMemoryBudget().tryReserve(reserved)) {
            return;
        }
        running.add(key);
        String uri = request.uri();
        HostAndPort authority = request.authority();
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().addAll(request.headers());
        HOP_BY_HOP.forEach(headers::remove);
        if (cacheRules.tagInvalidation() != null) {
            TagHeaders.removeAll(headers);
        }
        Forwarding.addForwarded(headers, request);
        Revalidation.setConditions(headers, cacheMatch.response());
        cacheContext
                .askForLease(
                        cacheRequest.cacheRule(),
                        () -> cacheContext.responseStore().writes().claimRefresh(cacheRequest, cacheMatch))
                .compose(fillLease -> fillLease == null
                        ? Future.succeededFuture()
                        : run(request, uri, authority, headers, cacheRequest, cacheMatch, fillLease))
                .onComplete(end -> {
                    running.remove(key);
                    cacheContext.bodyMemoryBudget().release(reserved);
                    if (end.cause() instanceof TimeoutException) {
                        warnOfTimeout(cacheRequest);
                    } else if (end.failed()) {
                        LOG.debug(
                                "a response of cache \"{}\" was not revalidated",
                                cacheRequest.cacheRule().name(),
                                end.cause());
                    }
                });
    }

    private void warnOfTimeout(CacheRequest cacheRequest) {
        if (System.nanoTime() - nextWarning >= 0) {
            nextWarning = System.nanoTime() + WARNING_INTERVAL.toNanos();
            LOG.warn(
                    "cache \"{}\" keeps serving the old response of {}, because the app did not answer its revalidation within"
                            + " stampedeProtection.lease; raise the lease if the app needs longer",
                    cacheRequest.cacheRule().name(),
                    Masks.text(cacheRequest.target().path()));
        }
    }

    private Future<Void> run(
            HttpServerRequest client,
            String uri,
            HostAndPort authority,
            MultiMap headers,
            CacheRequest cacheRequest,
            CacheMatch cacheMatch,
            FillLease fillLease) {
        long requestTime = cacheContext.now();
        long lease =
                cacheRequest.cacheRule().policy().stampedeProtection().lease().toMillis();
        return app.request(
                        client,
                        headers,
                        new RequestOptions()
                                .setMethod(HttpMethod.GET)
                                .setURI(uri)
                                .setTimeout(lease))
                .compose(request -> {
                    if (authority != null) {
                        request.authority(authority);
                    }
                    request.headers().addAll(headers);
                    // The request's own timeout ends with the head of the response, whose body may stall.
                    long timer = cacheContext.vertx().setTimer(lease, late -> request.reset());
                    return request.send()
                            .recover(failure -> afterFailure(cacheRequest, cacheMatch, failure))
                            .compose(response ->
                                    store(request, response, requestTime, cacheRequest, cacheMatch, fillLease))
                            .onComplete(end -> cacheContext.vertx().cancelTimer(timer));
                })
                .recover(failure -> release(fillLease).compose(released -> Future.failedFuture(failure)));
    }

    /** A response with too large headers replaces the stored one, and may have invalidated tags. */
    private Future<HttpClientResponse> afterFailure(
            CacheRequest cacheRequest, CacheMatch cacheMatch, Throwable failure) {
        if (!UnreadableResponseException.isTooLarge(failure)) {
            return Future.failedFuture(failure);
        }
        LOG.warn(
                "cannot revalidate the response of {}: {}",
                Masks.text(cacheRequest.target().path()),
                UnreadableResponseException.of(failure).getMessage());
        TagInvalidation invalidation = cacheRules.tagInvalidation();
        return cacheContext
                .runBlocking(() -> cacheContext.responseStore().delete(cacheRequest, cacheMatch))
                .transform(deleted -> invalidation == null
                        ? Future.succeededFuture()
                        : invalidation.afterFailure(HttpMethod.GET, failure, Unanswered.APP_FAILED))
                .transform(done -> Future.failedFuture(failure));
    }

    private Future<Void> store(
            HttpClientRequest request,
            HttpClientResponse response,
            long requestTime,
            CacheRequest cacheRequest,
            CacheMatch cacheMatch,
            FillLease fillLease) {
        TagInvalidation invalidation = cacheRules.tagInvalidation();
        if (invalidation != null) {
            // No client waits for this response.
            invalidation.apply(response.headers());
        }
        CachedResponse stored = cacheMatch.response();
        int status = response.statusCode();
        MultiMap headers = response.headers();
        String length = headers.get("Content-Length");
        FillDecision decision = cacheRequest.decide(
                stored,
                new FillDecision.Head(status, headers, length == null ? -1 : Long.parseLong(length)),
                requestTime);
        if (decision instanceof FillDecision.Freshen fresh) {
            return store(
                    cacheRequest,
                    cacheMatch,
                    fillLease,
                    Revalidation.response(
                            stored.status(),
                            fresh.headers(),
                            stored.body(),
                            requestTime,
                            fresh.cacheControl(),
                            fillLease.pathVersion()));
        }
        if (!(decision instanceof FillDecision.Store store)) {
            if (status != 304) {
                response.exceptionHandler(reset -> {});
                request.reset();
            }
            return discard(decision instanceof FillDecision.Delete, cacheRequest, cacheMatch, fillLease);
        }
        Promise<byte[]> body = Promise.promise();
        Promise<Void> end = Promise.promise();
        BodyRecorder recorder = new BodyRecorder(
                response,
                CacheRule.maxBodyBytes(cacheRequest.cacheRule().policy()),
                cacheContext.bodyMemoryBudget(),
                bytes -> {
                    body.complete(bytes);
                    return end.future();
                });
        recorder.drain();
        Future<Void> storing = body.future().compose(bytes -> {
            if (bytes == null) {
                request.reset();
                return discard(recorder.isAboveLimit(), cacheRequest, cacheMatch, fillLease);
            }
            return store(
                    cacheRequest,
                    cacheMatch,
                    fillLease,
                    Revalidation.response(
                            status, headers, bytes, requestTime, store.cacheControl(), fillLease.pathVersion()));
        });
        return storing.onComplete(end);
    }

    /** Ends a revalidation without a new response, and deletes the stored response if it is outdated. */
    private Future<Void> discard(
            boolean outdated, CacheRequest cacheRequest, CacheMatch cacheMatch, FillLease fillLease) {
        return outdated
                ? cacheContext
                        .runBlocking(() -> cacheContext.responseStore().delete(cacheRequest, cacheMatch))
                        .compose(deleted -> release(fillLease))
                : release(fillLease);
    }

    private Future<Void> store(
            CacheRequest cacheRequest, CacheMatch cacheMatch, FillLease fillLease, CachedResponse response) {
        return cacheContext.runBlocking(
                () -> cacheContext.responseStore().writes().store(cacheRequest, cacheMatch, fillLease, response));
    }

    private Future<Void> release(FillLease fillLease) {
        return cacheContext.runBlocking(fillLease.lease()::release);
    }
}
