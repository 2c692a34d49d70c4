package io.redtier.sidecar.cache;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.problem.ProblemDocument;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.redtier.sidecar.http.Problem;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.httpproxy.ProxyInterceptor;
import java.util.function.BiConsumer;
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

    /** Answers with the stored response; false if it may not be used. */
    boolean serve(HttpServerRequest request, CacheRequest cacheRequest, CacheMatch cacheMatch) {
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
                && Freshness.mayServeWhileRevalidating(
                        stored, cacheRule.policy(), cacheRequest.requestCacheControl(), now);
        if (!fresh && !withoutRedis && !stale) {
            return false;
        }
        if (!cacheContext.bodyMemoryBudget().tryReserve(stored.body().length)) {
            bypass(request, cacheRule, "bypass; detail=memory");
            return true;
        }
        if (stale || cacheMatch.found().refreshDue()) {
            backgroundRevalidation.start(request, cacheRequest, cacheMatch);
        }
        cacheRule.steps().used(cacheMatch.found());
        String status = CacheStatus.hit(Freshness.remaining(stored, cacheRule.policy(), now));
        CachedResponseWriter.send(request, stored, cacheRule.hidesTags(), status, now, cacheContext.bodyMemoryBudget());
        return true;
    }

    /** @param why see {@link CacheStatus#forward} */
    void bypass(HttpServerRequest request, CacheRule cacheRule, String why) {
        if (!isGone(request)) {
            cacheRule.steps().bypassed();
            forward.accept(request, CacheInterceptor.bypass(CacheStatus.forward(why)));
        }
    }

    /** @param refusal why such a response is not cached; empty if unknown */
    void bypassUncacheable(HttpServerRequest request, CacheRequest cacheRequest, String refusal) {
        if (cacheRequest.isWithheld(refusal)) {
            cacheRequest.cacheRule().steps().withheld();
        }
        bypass(request, cacheRequest.cacheRule(), refusal.isEmpty() ? "miss" : "miss; detail=" + refusal);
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
        if (failure instanceof BodyMemoryBudget.FullException) {
            bypass(request, cacheRule, "bypass; detail=memory");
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
        bypass(request, cacheRule, "bypass; detail=redis-unavailable");
    }
}
