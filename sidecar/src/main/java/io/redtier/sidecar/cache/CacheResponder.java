package io.redtier.sidecar.cache;

import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Turn;
import io.redtier.runtime.problem.ProblemDocument;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.redtier.sidecar.cache.ResponseStore.HeadMatch;
import io.redtier.sidecar.http.Problem;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.httpproxy.ProxyInterceptor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers requests that were looked up: with the stored response, with that of the app past the cache, or with a problem.
 * For one event loop.
 *
 * @param forward forwards a request to the app, with an interceptor for this request alone
 * @param refuse  answers a request with a problem
 */
record CacheResponder(
        CacheContext cacheContext,
        BackgroundRevalidation backgroundRevalidation,
        BiConsumer<HttpServerRequest, ProxyInterceptor> forward,
        BiConsumer<HttpServerRequest, Problem> refuse) {
    private static final Logger LOG = LoggerFactory.getLogger(CacheResponder.class);

    /** Whether the client has left, or has its answer. */
    static boolean isGone(HttpServerRequest request) {
        return request.response().closed() || request.response().ended();
    }

    /**
     * Answers with the stored response; false if it may not be used.
     *
     * @param noMemory takes over if there is no memory for sending the response
     */
    boolean serve(HttpServerRequest request, CacheRequest cacheRequest, CacheMatch cacheMatch, Runnable noMemory) {
        CacheRule cacheRule = cacheRequest.cacheRule();
        CachedResponse stored = cacheMatch.usable(cacheRequest);
        if (stored == null || cacheRequest.requestCacheControl().reload()) {
            return false;
        }
        long now = cacheContext.now();
        boolean fresh = Freshness.isFresh(stored, cacheRule.policy(), cacheRequest.requestCacheControl(), now);
        boolean withoutRedis = cacheMatch.found().source() == Lookup.Source.STALE
                && Freshness.mayServeWithoutRedis(stored, cacheRequest.requestCacheControl());
        boolean stale = !fresh
                && !withoutRedis
                && cacheRequest.mayReplace(stored)
                && Freshness.mayServeWhileRevalidating(
                        stored, cacheRule.policy(), cacheRequest.requestCacheControl(), now);
        boolean needsApp = !fresh && !withoutRedis && !stale;
        if (needsApp && !new StaleResponses(cacheContext, cacheRequest).isPaused(cacheMatch)) {
            return false;
        }
        if (!cacheContext.bodyMemoryBudget().tryReserve(stored.body().length)) {
            noMemory.run();
            return true;
        }
        if (stale || (!needsApp && cacheMatch.found().refreshDue() && cacheRequest.mayReplace(stored))) {
            backgroundRevalidation.start(request, cacheRequest, cacheMatch);
        }
        if (needsApp) {
            new StaleResponses(cacheContext, cacheRequest).count(stored);
        } else {
            cacheRule.steps().used(cacheMatch.found());
        }
        String status = CacheStatus.hit(Freshness.remaining(stored, cacheRule.policy(), now));
        CachedResponseWriter.send(request, stored, cacheRule.hidesTags(), status, now, cacheContext.bodyMemoryBudget());
        return true;
    }

    /** Answers with the head of a fresh response; false if the request or a revalidation needs the body. */
    boolean serveHead(HttpServerRequest request, CacheRequest cacheRequest, HeadMatch head) {
        CacheRule cacheRule = cacheRequest.cacheRule();
        CachedResponse stored = head.match().usable(cacheRequest);
        long now = cacheContext.now();
        if (stored == null
                || head.match().found().refreshDue()
                || !Freshness.isFresh(stored, cacheRule.policy(), cacheRequest.requestCacheControl(), now)
                || CachedResponseWriter.needsBody(request, stored, now)) {
            return false;
        }
        cacheRule.steps().used(head.match().found());
        String status = CacheStatus.hit(Freshness.remaining(stored, cacheRule.policy(), now));
        CachedResponseWriter.write(request, stored, head.bodyLength(), cacheRule.hidesTags(), status, now);
        return true;
    }

    /** Answers with the response to another request; false if there is no memory for sending it. */
    boolean tryCollapsed(HttpServerRequest request, CacheRule cacheRule, CachedResponse response, String why) {
        BodyMemoryBudget budget = cacheContext.bodyMemoryBudget();
        if (!budget.tryReserve(response.body().length)) {
            return false;
        }
        CachedResponseWriter.send(
                request, response, cacheRule.hidesTags(), CacheStatus.collapsed(why), cacheContext.now(), budget);
        return true;
    }

    /**
     * Forwards a request whose response is neither stored nor shared, when the cache's {@code loadLimit} allows it.
     *
     * @param why see {@link CacheStatus#forward}
     */
    void bypass(HttpServerRequest request, CacheRule cacheRule, String why) {
        bypass(request, cacheRule, why, null, rejection -> {
            cacheRule.origin().rejected();
            refuse.accept(request, problem(rejection));
        });
    }

    /** @param reload null if the request is no reload */
    void bypass(
            HttpServerRequest request, CacheRule cacheRule, String why, Reload reload, Consumer<Throwable> rejected) {
        if (isGone(request)) {
            return;
        }
        Caller caller = Caller.now();
        caller.setOptional(reload != null && reload.hasFallback());
        cacheContext.await(request, cacheRule.origin().loads().alone(caller), turn -> {
            if (turn instanceof Load load) {
                cacheRule.steps().bypassed();
                if (isGone(request)
                        || !send(
                                request,
                                cacheRule,
                                CacheInterceptor.bypass(CacheStatus.forward(why)),
                                load,
                                false,
                                reload)) {
                    load.abandon();
                }
            } else if (!isGone(request)) {
                rejected.accept(((Turn.Failed) turn).cause());
            }
        });
    }

    /**
     * Sends a request to the app as a load; false if the proxy has answered it without the app.
     *
     * @param protects whether the load counts until the app answers even without a {@code loadLimit}
     * @param reload null if the request is no reload
     */
    boolean send(
            HttpServerRequest request,
            CacheRule cacheRule,
            CacheInterceptor cache,
            Load load,
            boolean protects,
            Reload reload) {
        boolean kept = protects || cacheRule.policy().loadLimit() != null;
        GatedRequest gated = new GatedRequest(
                cache, load, kept ? cacheRule.policy().stampedeProtection().lease() : null);
        forward.accept(
                request, reload == null ? gated : new ReloadInterceptor(gated, cache, reload, cacheContext.vertx()));
        return gated.wasSent();
    }

    /** Answers a request whose load was rejected or has failed: with the stale response if that is allowed, or with a problem. */
    void notLoaded(HttpServerRequest request, CacheRequest cacheRequest, CacheMatch cacheMatch, Throwable cause) {
        CacheRule cacheRule = cacheRequest.cacheRule();
        if (cause instanceof LoadRejectedException) {
            cacheRule.origin().rejected();
        } else {
            cacheRule.origin().shared();
        }
        CachedResponse stored = cacheMatch.usable(cacheRequest);
        long now = cacheContext.now();
        if (stored != null
                && Freshness.mayServeOnError(stored, cacheRule.policy(), cacheRequest.requestCacheControl(), now)) {
            new StaleResponses(cacheContext, cacheRequest).count(stored);
            cacheContext.send(
                    request, cacheRule, stored, CacheStatus.hit(Freshness.remaining(stored, cacheRule.policy(), now)));
            return;
        }
        Runnable refusal = () -> refuse.accept(request, problem(cause));
        Found<ResponseCacheEntry> stale =
                cause instanceof LoadRejectedException ? cacheRule.origin().findStale(cacheMatch.key()) : null;
        if (stale == null
                || !(stale.value() instanceof CachedResponse)
                || !serve(
                        request,
                        cacheRequest,
                        new CacheMatch(cacheMatch.key(), cacheMatch.vary(), stale, cacheMatch.pathVersion(), 0),
                        refusal)) {
            refusal.run();
        }
    }

    private static Problem problem(Throwable cause) {
        return new Problem(
                cause instanceof AppFailure failure
                        ? ProblemDocument.loadFailed(failure.status(), failure.getMessage())
                        : ProblemDocument.of(cause).orElseGet(ProblemDocument::unavailable));
    }

    /** @param refusal why such a response is not cached; empty if unknown */
    void bypassUncacheable(HttpServerRequest request, CacheRequest cacheRequest, String refusal) {
        cacheRequest.countIfWithheld(refusal);
        bypass(request, cacheRequest.cacheRule(), "miss" + CacheStatus.detail(refusal));
    }

    /** To a request that says only-if-cached. */
    void notCached(HttpServerRequest request) {
        refuse.accept(
                request,
                new Problem(
                        "not-cached",
                        "Not cached",
                        504,
                        "the request has only-if-cached, and no usable response is stored"));
    }

    /** The cache has failed: what is done then, its policy says. */
    void unavailable(HttpServerRequest request, CacheRule cacheRule, Throwable failure) {
        if (isGone(request)) {
            return;
        }
        if (!(failure instanceof RedisUnavailableException)) {
            LOG.error("a request bypasses the cache because the cache failed", failure);
        } else if (cacheRule.failsWithoutRedis()) {
            String detail = "the cache \"" + cacheRule.name()
                    + "\" is unreachable, and its policy is configured to fail requests in that case";
            ProblemDocument problem = new ProblemDocument("cache-unavailable", "Cache unavailable", 503, detail);
            refuse.accept(request, new Problem(problem.withRetryAfter(1)));
            return;
        }
        bypass(request, cacheRule, MissedRequest.REDIS_UNAVAILABLE);
    }
}
