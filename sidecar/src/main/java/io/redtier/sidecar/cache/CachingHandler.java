package io.redtier.sidecar.cache;

import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;

/** Answers requests from the cache, and passes those that miss to a {@link MissedRequest}. For one event loop. */
final class CachingHandler {
    private static final long MEMORY_PAUSE_MILLIS = 50;
    private static final int MAX_MEMORY_PAUSES = 100;
    private static final int PAUSES_PER_LOOKUP = 10;

    private final CacheContext cacheContext;
    private final CacheResponder cacheResponder;
    private final LoopLookups loopLookups;

    CachingHandler(CacheContext cacheContext, CacheResponder cacheResponder, LoopLookups loopLookups) {
        this.loopLookups = loopLookups;
        this.cacheContext = cacheContext;
        this.cacheResponder = cacheResponder;
    }

    /**
     * Answers a request.
     *
     * @param cacheMatch null if the response is still to be looked up
     */
    void answer(HttpServerRequest request, CacheRequest cacheRequest, CacheMatch cacheMatch) {
        request.pause();
        cacheRequest.cacheRule().steps().requested(cacheRequest.baseKey());
        CacheLookup lookup = new CacheLookup(request, cacheRequest);
        if (cacheMatch != null) {
            lookup.found(cacheMatch);
        } else if (cacheRequest.readsHeadFirst()) {
            lookup.findHead();
        } else {
            lookup.findWhole();
        }
    }

    /** The lookup of one request. */
    private final class CacheLookup implements MissedRequest.CacheLookup {
        private final HttpServerRequest request;
        private final CacheRequest cacheRequest;
        private final CacheRule cacheRule;

        /** Null if the request is no reload. */
        private Reload reload;

        private int memoryPauses;
        private MissedRequest missed;

        /** The key of the response that was looked up first; null before that. */
        private String firstKey;

        CacheLookup(HttpServerRequest request, CacheRequest cacheRequest) {
            this.request = request;
            this.cacheRequest = cacheRequest;
            this.cacheRule = cacheRequest.cacheRule();
        }

        @Override
        public void find() {
            cacheContext
                    .read(() -> cacheContext.responseStore().find(cacheRequest))
                    .onSuccess(this::found)
                    .onFailure(this::unavailable);
        }

        private void findWhole() {
            loopLookups.findLarge(cacheRequest, this::found, this::find);
        }

        private void findHead() {
            cacheContext
                    .read(() -> cacheContext.responseStore().findHead(cacheRequest))
                    .onSuccess(head -> {
                        if (isGone() || cacheResponder.serveHead(request, cacheRequest, head)) {
                            recordRead(head.match());
                        } else {
                            findWhole();
                        }
                    })
                    .onFailure(this::unavailable);
        }

        private void recordRead(CacheMatch cacheMatch) {
            if (firstKey == null) {
                firstKey = cacheMatch.key();
                cacheRule.origin().tap().read(firstKey);
            }
        }

        private void found(CacheMatch cacheMatch) {
            recordRead(cacheMatch);
            cacheContext.bodyMemoryBudget().release(cacheMatch.reservedBytes());
            if (isGone() || cacheResponder.serve(request, cacheRequest, cacheMatch, this::noMemory)) {
                return;
            }
            if (cacheRequest.requestCacheControl().onlyIfCached()) {
                cacheResponder.notCached(request);
            } else if (reload() != null
                    && reload.accept(cacheMatch)
                    && reload.hasFallback()
                    && reload.millisLeft() <= 0) {
                reload.serve(cacheMatch, this::noMemory);
            } else if (cacheMatch.isForOthers(cacheRequest)) {
                String refusal = cacheRequest.refusal(cacheMatch.response());
                bypassUncacheable(cacheRequest.isWithheld(refusal) ? refusal : "");
            } else if (request.method().equals(HttpMethod.HEAD)) {
                cacheResponder.bypass(
                        request, cacheRule, "miss", reload, rejection -> notLoaded(cacheMatch, rejection));
            } else {
                missed().load(cacheMatch, true);
            }
        }

        @Override
        public Reload reload() {
            if (reload == null && Reload.isReload(cacheRequest.requestCacheControl())) {
                reload = new Reload(cacheContext, request, cacheRequest);
            }
            return reload;
        }

        @Override
        public void notLoaded(CacheMatch cacheMatch, Throwable cause) {
            if (reload == null) {
                cacheResponder.notLoaded(request, cacheRequest, cacheMatch, cause);
                return;
            }
            boolean skippedQueue = reload.hasFallback() && cause instanceof LoadRejectedException;
            if (reload.accept(cacheMatch)) {
                reload.serve(cacheMatch, this::noMemory);
                return;
            }
            fallBack(
                    skippedQueue
                            ? this::find
                            : () -> cacheResponder.notLoaded(
                                    request, cacheRequest.withoutDirectives(), cacheMatch, cause));
        }

        /** Answers a reload with the response that is stored now, if there is one. */
        private void fallBack(Runnable otherwise) {
            reload.findFallback().onSuccess(fallback -> {
                if (fallback != null) {
                    reload.serve(fallback, this::noMemory);
                } else if (!isGone()) {
                    otherwise.run();
                }
            });
        }

        private MissedRequest missed() {
            if (missed == null) {
                missed = new MissedRequest(cacheResponder, request, cacheRequest, this);
            }
            return missed;
        }

        /** Waits for memory, because forwarding the hits of a busy sidecar would overload the app too. */
        private void noMemory() {
            if (isGone()) {
                return;
            }
            if (++memoryPauses > MAX_MEMORY_PAUSES) {
                bypass("bypass; detail=memory");
            } else {
                cacheContext.vertx().setTimer(MEMORY_PAUSE_MILLIS, timer -> retry());
            }
        }

        /** A lookup costs a round trip, so it is rare while it would probably find no room. */
        private void retry() {
            if (memoryPauses % PAUSES_PER_LOOKUP != 0
                    && cacheContext.bodyMemoryBudget().isScarce()) {
                noMemory();
            } else {
                find();
            }
        }

        private void bypass(String why) {
            cacheResponder.bypass(request, cacheRule, why);
        }

        private void bypassUncacheable(String refusal) {
            cacheRule.origin().tap().uncached(firstKey);
            cacheResponder.bypassUncacheable(request, cacheRequest, refusal);
        }

        @Override
        public void unavailable(Throwable failure) {
            if (failure instanceof BodyMemoryBudget.FullException) {
                noMemory();
            } else if (cacheRule.failsWithoutRedis() && reload != null && reload.hasFallback()) {
                // Redis may still answer reads while it grants no lease.
                fallBack(() -> cacheResponder.unavailable(request, cacheRule, failure));
            } else if (failure instanceof RedisUnavailableException
                    && !cacheRule.failsWithoutRedis()
                    && request.method().equals(HttpMethod.GET)
                    && !cacheRequest.requestCacheControl().reload()) {
                missed().load(cacheContext.responseStore().expected(cacheRequest), false);
            } else {
                cacheResponder.unavailable(request, cacheRule, failure);
            }
        }

        private boolean isGone() {
            return CacheResponder.isGone(request);
        }
    }
}
